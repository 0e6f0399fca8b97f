"""Suggest actors to meet, with reasons: by theme within the département, and by keyword on the whole site.

The database shortlists candidates by approximate score; the engine then scores them exactly.
"""

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from itertools import count

from django.db.models import Case, Exists, F, IntegerField, OuterRef, Q, Sum, Value, When
from django.utils.translation import gettext as _

from boucle.foundation.actors import engine
from boucle.foundation.actors.engine import KNOWN_POINTS, OFFERED_POINTS, SHARED_POINTS, Profile, ReasonType
from boucle.foundation.actors.enums import RESEARCH_ROLES, Side
from boucle.foundation.actors.models import Actor, Keyword, Subject
from boucle.foundation.actors.queries import lookups, requests
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.situations.enums import PUBLIC_NATURES
from boucle.foundation.situations.models import Theme
from boucle.foundation.territories.enums import Level
from boucle.foundation.territories.models import Within

SHORTLIST_SIZE = 200  # actors scored exactly for their themes
MIN_EXPERT_POINTS = 2  # one ordinary word in common with an article is chance
KEYWORD_SHORTLIST_SIZE, LOOKUP_SIZE = 100, 300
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
        Suggestion(actors[match.id], _format_reasons(match, actor, actors[match.id], names))
        for match in selected
        if match.id in actors
    ]


def list_experts(subject: str, territory_id: int) -> list[Actor]:
    """Return the public actors whose skills or offers best match a text."""
    answers = Q(side__in=(Side.KNOWS, Side.OFFERS), key__in=list(engine.extract_keywords(subject)))
    points = _score_keywords(answers, frozenset(_get_ancestor_levels(territory_id)), MAX_SUGGESTIONS)
    actors = lookups.list_public_actors().in_bulk([pk for pk in points if points[pk] >= MIN_EXPERT_POINTS])
    return [actors[pk] for pk in points if pk in actors]


def _list_matches(actor: Actor, limit: int) -> list[engine.Match]:
    around = _get_ancestor_levels(actor.contribution.territory_id)
    close = frozenset(pk for pk, level in around.items() if level in NEAR_LEVELS)
    profile = _load_profiles([actor.pk], close).get(actor.pk)
    if profile is None:
        return []
    answers = Q(side__in=(Side.KNOWS, Side.OFFERS), key__in=profile.sought_keywords)
    answers |= Q(side=Side.SEEKS, key__in=profile.known_keywords | profile.offered_keywords)
    by_keyword = _score_keywords(answers, close, KEYWORD_SHORTLIST_SIZE)
    by_theme = _list_candidate_ids(profile, list(around) or [profile.place])
    others = _load_profiles(list({*by_theme, *by_keyword}), close, answers)
    return engine.rank_matches(profile, others.values(), limit)


def _get_ancestor_levels(territory_id: int) -> dict[int, str]:
    rows = Within.objects.filter(inside=territory_id, outside__level__in=SEARCH_LEVELS)
    return dict(rows.values_list("outside", "outside__level"))


def _score_keywords(answers: Q, close: frozenset[int], limit: int) -> dict[int, int]:
    """Return the points of the best public actors, by id. Neighbours win ties."""
    # Grouping by the bare column makes SQLite scan every keyword in actor order, instead of using the index of keys.
    scores = Keyword.objects.filter(answers).annotate(owner=F("actor_id") + Value(0)).values_list("owner")
    weight = Case(When(key__lt=0, then=engine.TERM_POINTS), default=engine.WORD_POINTS)
    ranked = scores.annotate(points=Sum(weight)).order_by("-points", "owner")
    near = Exists(Within.objects.filter(inside=OuterRef("territory"), outside__in=close))
    found: list[tuple[int, bool, int]] = []
    # Joining every keyword to its contribution would cost more than the scoring: only the best are looked up.
    for start in count(0, LOOKUP_SIZE):
        points = dict(ranked[start : start + LOOKUP_SIZE])
        rows = Contribution.objects.filter(pk__in=list(points), state=State.PUBLISHED, nature__in=PUBLIC_NATURES)
        found += [
            (-points[pk], not is_near, pk) for pk, is_near in rows.annotate(is_near=near).values_list("pk", "is_near")
        ]
        if len(found) >= limit or len(points) < LOOKUP_SIZE:
            break
    return {pk: -score for score, _is_far, pk in sorted(found)[:limit]}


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
        .values("actor_id")
        .annotate(points=Sum(_build_points_expression(profile)))
        .order_by("-points", "actor_id")
    )
    return list(subjects.values_list("actor_id", flat=True)[:SHORTLIST_SIZE])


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


def _load_profiles(ids: Sequence[int], close: frozenset[int], *wanted: Q) -> dict[int, Profile]:
    """Load profiles in two queries, with only the `wanted` keywords. Actors in a `close` territory are neighbours."""
    themes: defaultdict[tuple[int, str], set[int]] = defaultdict(set)
    keywords: defaultdict[tuple[int, str], set[int]] = defaultdict(set)
    where: dict[int, tuple[str, int, bool]] = {}
    near = Exists(Within.objects.filter(inside=OuterRef("contribution__territory"), outside__in=close))
    rows = Actor.objects.filter(pk__in=ids).order_by().annotate(is_near=near)
    for pk, role, place, is_near, side, theme in rows.values_list(
        "pk", "role", "contribution__territory", "is_near", "subjects__side", "subjects__theme"
    ):
        themes[pk, side].add(theme)
        where[pk] = (role, place, is_near)
    for pk, side, key in Keyword.objects.filter(*wanted, actor__in=ids).order_by().values_list("actor", "side", "key"):
        keywords[pk, side].add(key)
    return {
        pk: Profile(
            pk,
            knows=frozenset(themes[pk, Side.KNOWS]),
            seeks=frozenset(themes[pk, Side.SEEKS]),
            offers=frozenset(themes[pk, Side.OFFERS]),
            place=place,
            nearby_territories=close if is_near else frozenset(),
            is_research=role in RESEARCH_ROLES,
            known_keywords=frozenset(keywords[pk, Side.KNOWS]),
            sought_keywords=frozenset(keywords[pk, Side.SEEKS]),
            offered_keywords=frozenset(keywords[pk, Side.OFFERS]),
        )
        for pk, (role, place, is_near) in where.items()
    }


def _get_theme_names(matches: Iterable[engine.Match]) -> dict[int, str]:
    ids = {theme for match in matches for reason in match.reasons for theme in reason.themes}
    return {theme.pk: theme.name for theme in Theme.objects.filter(pk__in=ids)} if ids else {}


def _format_reasons(match: engine.Match, actor: Actor, other: Actor, names: Mapping[int, str]) -> list[str]:
    lines: list[str] = []
    for reason in match.reasons:
        own = getattr(other, QUOTED_SIDES[reason.type].value) if reason.type in QUOTED_SIDES else ""
        is_new = bool(own) and not any(own in line for line in lines)
        lines.append(
            _format_reason(reason, other, _list_subjects(reason, actor, names))
            + (" " + _("Their message: “%(words)s”") % {"words": own} if is_new else "")
        )
    return lines


def _list_subjects(reason: engine.Reason, actor: Actor, names: Mapping[int, str]) -> list[str]:
    """Name a reason's themes, then its keywords in the reader's own words."""
    own = {ReasonType.YOU_OFFER: actor.offers, ReasonType.YOU_KNOW: actor.knows}.get(reason.type, actor.seeks)
    labels = engine.extract_keywords(own) if reason.keywords else {}
    return [*(names[theme] for theme in reason.themes), *(labels[key] for key in labels if key in reason.keywords)]


def _format_reason(reason: engine.Reason, other: Actor, subjects: Sequence[str]) -> str:
    values = {
        "themes": ", ".join(_("“%(words)s”") % {"words": subject} for subject in subjects),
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
    match = engine.compute_match(both[actor.pk], both[other.pk]) if len(both) == 2 else None
    return _format_reasons(match, actor, other, _get_theme_names([match])) if match is not None else []
