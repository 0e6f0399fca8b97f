"""Record a session as it happens, and link a published one to profiles.

A live session is a `Draft` of one session, so it is private, masked and published like an imported report.
"""

from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from dataclasses import asdict
from datetime import date
from typing import Any
from uuid import UUID

from django.db import transaction
from django.utils.translation import gettext as _

from boucle.after.library import actions
from boucle.after.library.engine import report_people, report_pieces
from boucle.after.library.models import Article, Draft
from boucle.after.library.reports import actions as reports_actions
from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.models import User
from boucle.foundation.actors.models import Actor
from boucle.foundation.core import clock, text
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle.rules import NotAllowedError, Principal
from boucle.foundation.territories import actions as territories_actions
from boucle.foundation.territories.models import Territory

Row = dict[str, Any]
MAX_LINK_LENGTH = 1000  # of `Article.link`


@transaction.atomic
def create_session(*, territory: Territory, user: User, key: UUID, **details: Any) -> Draft:
    """A second call with the same `key` returns the first session. `details` are those of `update_session`."""
    accounts_rules.check_coordinate(user, territory.pk)
    found = {"key": key.hex, "preface": "", "sessions": [{"key": key.hex, "speakers": [], "pieces": []}]}
    values = {"territory": territory, "user": user, "is_live": True, "found": found}
    draft, is_new = Draft.objects.get_or_create(
        form_key=key, defaults={**values, "created_at": clock.now(), "keep_until": clock.today()}
    )
    return update_session(draft=draft, user=user, **details) if is_new else draft


def update_session(
    *,
    draft: Draft,
    user: User,
    title: str,
    day: date,
    topic: str = "",
    introduction: str = "",
    licence: str = "",
    organiser: Actor | None = None,
) -> Draft:
    with _edit(draft, user) as (locked, session):
        locked.title = title
        session.update(title=title, topic=topic, date=day.isoformat(), introduction=introduction)
        # `name` is published unmasked as the source, so it cannot be the title, which may name somebody.
        locked.found.update(title=title, name="", licence=licence, organiser=_get_reference(organiser))
    return locked


def save_speaker(
    *, draft: Draft, user: User, key: UUID, name: str, role: str, agreed: bool, profile: Actor | None = None
) -> None:
    with _edit(draft, user) as (_locked, session):
        if any(text.fold(each["name"]) == text.fold(name) and each["key"] != key.hex for each in session["speakers"]):
            raise NotAllowedError(_("%(name)s is already among the speakers.") % {"name": name})
        row = {"key": key.hex, "name": name, "role": role, "agreed": agreed, "profile": _get_reference(profile)}
        _put(session["speakers"], row)


def save_note(
    *, draft: Draft, user: User, key: UUID, variety: str, note: str, part: str = "", by: str = "", topic: str = ""
) -> None:
    """Add a note, or replace the one that has this `key`. `by` is a speaker's key; no `topic` means the session's."""
    piece = report_pieces.build_note(variety, part, note)
    if any(len(link) > MAX_LINK_LENGTH for link in piece.links):
        raise NotAllowedError(_("This link is too long: use a shorter one."))
    with _edit(draft, user) as (_locked, session):
        _put(session["pieces"], {**asdict(piece), "key": key.hex, "note": note, "by": by, "topic": topic})


def remove_row(*, draft: Draft, user: User, key: str) -> None:
    """Remove a speaker or a note. A speaker whom the text names without consent stays, so that the name is masked."""
    with _edit(draft, user) as (_locked, session):
        names = [each["name"] for each in session["speakers"] if each["key"] == key and not each["agreed"]]
        texts = [
            session["title"],
            session["introduction"],
            session.get("topic", ""),
            *(each.get(name, "") for each in session["pieces"] for name in ("text", "part", "topic")),
        ]
        if any(report_people.mask_names(each, names, "") != each for each in texts):
            raise NotAllowedError(_("The notes name this person: remove their name from the notes first."))
        for name in ("speakers", "pieces"):
            session[name] = [each for each in session[name] if each["key"] != key]


@transaction.atomic
def link_profiles(
    *, session: Article, user: User, by_position: Mapping[int, Actor | None], organiser: Actor | None
) -> None:
    """Set the profiles of a published session's named speakers, as a new revision."""
    accounts_rules.check_coordinate(user, session.contribution.territory_id)
    if session.contribution.has_waiting_revision:
        raise NotAllowedError(_("A correction of this session is awaiting review: decide on it first."))
    speakers = [{name: each[name] for name in each if name != "profile"} for each in session.speakers]
    for position, profile in by_position.items():
        if profile is not None and speakers[position].get("name"):
            speakers[position]["profile"] = _get_reference(profile)
    by = Principal(user=user)
    revised = lifecycle_actions.revise(contribution=session.contribution, content={"speakers": speakers}, by=by)
    if revised.has_waiting_revision:
        lifecycle_actions.publish(contribution=revised, by=by)
    actions.set_organiser(revised, _get_reference(organiser))


@transaction.atomic
def set_topics(*, article: Article, user: User, topics: Mapping[Article, str]) -> None:
    """Give research themes to a session and its parts, or to an article of no session."""
    accounts_rules.check_coordinate(user, article.contribution.territory_id)
    for each, topic in topics.items():
        Article.objects.filter(pk=each.pk).update(topic=topic)
    territories_actions.bump_revision(territory_id=article.contribution.territory_id)


@contextmanager
def _edit(draft: Draft, user: User) -> Iterator[tuple[Draft, Row]]:
    """Change the draft under its lock, since several people may take notes at once."""
    with transaction.atomic():
        locked = reports_actions.lock_draft(draft, user)
        session = locked.found["sessions"][0]
        yield locked, session
        locked.total = 1 + len(session["pieces"])
        locked.keep_until = max(clock.today(), date.fromisoformat(session["date"])) + reports_actions.RETENTION
        locked.save(update_fields=["title", "found", "total", "keep_until"])


def _put(rows: list[Row], row: Row) -> None:
    at = next((index for index, each in enumerate(rows) if each["key"] == row["key"]), len(rows))
    rows[at : at + 1] = [row]


def _get_reference(profile: Actor | None) -> str:
    return profile.contribution.reference if profile else ""
