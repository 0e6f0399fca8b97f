"""Suggest nearby actors to meet, with reasons.

The database shortlists candidates by approximate score; the engine then scores them exactly.
"""

from collections.abc import Iterable, Mapping, Sequence, Set
from dataclasses import dataclass

from django.db.models import Case, IntegerField, Q, Sum, Value, When
from django.utils.translation import gettext as _

from boucle.foundation.actors.engine import matching
from boucle.foundation.actors.engine.matching import KNOWN_POINTS, OFFERED_POINTS, SHARED_POINTS, Profile, ReasonType
from boucle.foundation.actors.enums import RESEARCH_ROLES, Side
from boucle.foundation.actors.models import Actor, Subject
from boucle.foundation.actors.queries import lookups, requests
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.situations.enums import PUBLIC_NATURES
from boucle.foundation.situations.models import Theme
from boucle.foundation.territories.enums import Level
from boucle.foundation.territories.models import Within

SHORTLIST_SIZE = 200  # actors scored exactly
MAX_SUGGESTIONS = 5
NEAR_LEVELS = (Level.COMMUNE, Level.EPCI, Level.BASIN)
SEARCH_LEVELS = (*NEAR_LEVELS, Level.DEPARTMENT)
QUOTED_SIDES = {
    ReasonType.THEY_OFFER: Side.OFFERS,
    ReasonType.THEY_KNOW: Side.KNOWS,
    ReasonType.YOU_OFFER: Side.SEEKS,
    ReasonType.YOU_KNOW: Side.SEEKS,
}


@dataclass(frozen=True)
class Suggestion:
    actor: Actor
    reasons: list[str]


def list_suggestions(actor: Actor, limit: int = MAX_SUGGESTIONS) -> list[Suggestion]:
    matches = _list_matches(actor, SHORTLIST_SIZE)
    known = requests.list_contacted_ids(actor, [match.id for match in matches])
    selected = [match for match in matches if match.id not in known][:limit]
    actors = lookups.list_public_actors().in_bulk([match.id for match in selected])
    names = _get_theme_names(selected)
    return [
        Suggestion(actors[match.id], _format_reasons(match, actors[match.id], names))
        for match in selected
        if match.id in actors
    ]


def _list_matches(actor: Actor, limit: int) -> list[matching.Match]:
    around = _get_ancestor_levels(actor.contribution.territory_id)
    close = frozenset(pk for pk, level in around.items() if level in NEAR_LEVELS)
    profile = _load_profiles([actor.pk], close).get(actor.pk)
    if profile is None or not profile.themes:
        return []
    others = _load_profiles(_list_candidate_ids(profile, list(around) or [profile.place]), close)
    return matching.rank_matches(profile, others.values(), limit)


def _get_ancestor_levels(territory_id: int) -> dict[int, str]:
    rows = Within.objects.filter(inside=territory_id, outside__level__in=SEARCH_LEVELS)
    return dict(rows.values_list("outside", "outside__level"))


def _list_candidate_ids(profile: Profile, around: Sequence[int]) -> list[int]:
    subjects = (
        Subject.objects.filter(
            theme__in=profile.themes,
            actor__contribution__state=State.PUBLISHED,
            actor__contribution__nature__in=PUBLIC_NATURES,
            actor__contribution__territory__in=Within.objects.filter(outside__in=around).values("inside"),
        )
        .exclude(actor=profile.id)
        .order_by()
        .values("actor")
        .annotate(points=Sum(_build_points_expression(profile)))
        .order_by("-points", "actor")
    )
    return list(subjects.values_list("actor", flat=True)[:SHORTLIST_SIZE])


def _build_points_expression(profile: Profile) -> Case:
    """Build the SQL expression that scores one Subject row against the profile.

    The score is approximate: unlike the engine, it may count a theme twice.
    """
    return Case(
        When(
            Q(side=Side.OFFERS, theme__in=profile.seeks) | Q(side=Side.SEEKS, theme__in=profile.offers),
            then=Value(OFFERED_POINTS),
        ),
        When(
            Q(side=Side.KNOWS, theme__in=profile.seeks) | Q(side=Side.SEEKS, theme__in=profile.knows),
            then=Value(KNOWN_POINTS),
        ),
        default=Value(SHARED_POINTS),
        output_field=IntegerField(),
    )


def _load_profiles(ids: Sequence[int], close: frozenset[int]) -> dict[int, Profile]:
    """Load the actors' profiles in two queries. Actors in one of the `close` territories count as neighbours."""
    themes_by_side: dict[int, dict[Side, set[int]]] = {}
    where: dict[int, tuple[str, int]] = {}
    subjects = Subject.objects.filter(actor__in=ids).order_by()
    for pk, side, theme, role, place in subjects.values_list(
        "actor", "side", "theme", "actor__role", "actor__contribution__territory"
    ):
        themes_by_side.setdefault(pk, {side: set() for side in Side})[Side(side)].add(theme)
        where[pk] = (role, place)
    near = set(
        Within.objects.filter(
            inside__in=list({place for _role, place in where.values()}), outside__in=close
        ).values_list("inside", flat=True)
    )
    return {
        pk: _build_profile(pk, *where[pk], themes_by_side[pk], close if where[pk][1] in near else frozenset())
        for pk in themes_by_side
    }


def _build_profile(
    pk: int, role: str, place: int, themes_by_side: Mapping[Side, Set[int]], nearby_territories: frozenset[int]
) -> Profile:
    sides = {side.value: frozenset(themes) for side, themes in themes_by_side.items()}
    return Profile(pk, **sides, place=place, nearby_territories=nearby_territories, is_research=role in RESEARCH_ROLES)


def _get_theme_names(matches: Iterable[matching.Match]) -> dict[int, str]:
    ids = {theme for match in matches for reason in match.reasons for theme in reason.themes}
    return {theme.pk: theme.name for theme in Theme.objects.filter(pk__in=ids)} if ids else {}


def _format_reasons(match: matching.Match, other: Actor, names: Mapping[int, str]) -> list[str]:
    lines: list[str] = []
    for reason in match.reasons:
        own = getattr(other, QUOTED_SIDES[reason.type].value) if reason.type in QUOTED_SIDES else ""
        is_new = bool(own) and not any(own in line for line in lines)
        lines.append(
            _format_reason(reason, other, names)
            + (" " + _("Their message: “%(words)s”") % {"words": own} if is_new else "")
        )
    return lines


def _format_reason(reason: matching.Reason, other: Actor, names: Mapping[int, str]) -> str:
    values = {
        "themes": ", ".join(_("“%(words)s”") % {"words": names[theme]} for theme in reason.themes),
        "name": other.contribution.title,
        "place": other.contribution.territory.name,
    }
    known = {
        ReasonType.THEY_OFFER: _("You seek: %(themes)s. %(name)s offers it."),
        ReasonType.THEY_KNOW: _("You seek: %(themes)s. %(name)s knows about it."),
        ReasonType.YOU_OFFER: _("%(name)s is looking for what you offer: %(themes)s."),
        ReasonType.YOU_KNOW: _("%(name)s is looking for your expertise: %(themes)s."),
        ReasonType.SHARED: _("You both work on: %(themes)s."),
        ReasonType.BRIDGE: _("One of you researches, the other practises: you see the same thing from two sides."),
        ReasonType.SAME_PLACE: _("You are both in %(place)s."),
        ReasonType.NEAR: _("%(name)s is close by, in %(place)s."),
    }
    return known[reason.type] % values


def explain_match(actor: Actor, other: Actor) -> list[str]:
    around = _get_ancestor_levels(actor.contribution.territory_id)
    both = _load_profiles([actor.pk, other.pk], frozenset(pk for pk, level in around.items() if level in NEAR_LEVELS))
    match = matching.compute_match(both[actor.pk], both[other.pk]) if len(both) == 2 else None
    return _format_reasons(match, other, _get_theme_names([match])) if match is not None else []
