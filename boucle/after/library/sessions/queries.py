"""A territory's sessions, the notes of a live one, and whom to contact about a lead."""

from datetime import date
from typing import Any

from django.db.models import QuerySet
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.after.library import queries
from boucle.after.library.enums import ArticleType, DraftStage
from boucle.after.library.models import Article, Draft
from boucle.foundation.actors.models import Actor
from boucle.foundation.actors.queries import lookups as actors_lookups
from boucle.foundation.actors.queries import suggestions
from boucle.foundation.territories.models import Territory
from boucle.foundation.territories.queries import match_within

COLUMNS = {
    "question": gettext_lazy("Questions for researchers"),
    "lead": gettext_lazy("Leads"),
    "fieldwork": gettext_lazy("Fieldwork"),
    "reference": gettext_lazy("Shared resources"),
}


def list_live_sessions(place: Territory) -> list[tuple[Draft, date]]:
    found = Draft.objects.filter(match_within([place.pk]), is_live=True).exclude(stage=DraftStage.DONE)
    return sorted(((draft, get_day(draft)) for draft in found), key=lambda each: each[1])


def select_published_sessions(place: Territory) -> QuerySet[Article]:
    """Leave out whole reports, which only gather sessions."""
    here = queries.select_public_articles().filter(match_within([place.pk], "contribution__territory"))
    return here.filter(type=ArticleType.SESSION).exclude(parts__type=ArticleType.SESSION).order_by("-held_on", "pk")


def get_session(draft: Draft) -> dict[str, Any]:
    session: dict[str, Any] = draft.found["sessions"][0]
    return session


def get_day(draft: Draft) -> date:
    return date.fromisoformat(get_session(draft)["date"])


def list_columns(draft: Draft) -> list[tuple[Any, list[dict[str, Any]]]]:
    """Return the notes by type, newest first."""
    session = get_session(draft)
    names = {each["key"]: each["name"] for each in session["speakers"]}
    notes = [
        {**each, "detail": " · ".join(filter(None, (each.get("topic"), each["part"], names.get(each["by"]))))}
        for each in reversed(session["pieces"])
    ]
    return [(label, [each for each in notes if each["variety"] == type_]) for type_, label in COLUMNS.items()]


def list_contacts(article: Article) -> list[tuple[Actor, str]]:
    """Return who can be reached about a lead or fieldwork, and why, the closest to it first."""
    row = article.contribution
    session = article.session
    found = [(each.profile, _("Proposed it")) for each in queries.list_speakers(article)]
    if session is not None and session.contribution.is_public:
        found += [(each.profile, _("Spoke in the session")) for each in queries.list_speakers(session)]
        organiser = queries.find_organiser(session) or (
            queries.find_organiser(session.session) if session.session else None
        )
        found.append((organiser, _("Organised the session")))
    found += [
        (each, _("Has related skills"))
        for each in suggestions.list_experts(f"{row.title} {row.text}", row.territory_id)
    ]
    reasons: dict[Actor, str] = {}
    for profile, reason in found:
        if profile is not None:
            reasons.setdefault(profile, reason)
    return [(profile, reason) for profile, reason in reasons.items() if actors_lookups.find_actor_email(profile)]
