"""Detect likely duplicates of a draft, and related contributions of any kind."""

from collections import Counter
from dataclasses import dataclass
from typing import Any

from django.utils.translation import gettext as _

from boucle.commons.search import engine
from boucle.commons.search.enums import Sort
from boucle.commons.search.fulltext import matching, related, vocabulary
from boucle.commons.search.fulltext.vocabulary import get_backend
from boucle.commons.search.global_search import results
from boucle.commons.search.global_search.filters import GlobalFilter
from boucle.commons.search.lists import parser, projection
from boucle.commons.search.lists.conditions import fetch_rows
from boucle.commons.search.lists.filters import Filter
from boucle.commons.search.lists.projection import ListRow, Point
from boucle.foundation.core import tiles
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.situations.enums import PUBLIC_NATURES
from boucle.foundation.situations.models import Situation, Theme
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.models import Territory

MAX_SHOWN = 5
MAX_WAITING = 300  # newest pending contributions compared
SAME_PLACE_METRES = 200.0
SIMILAR_TITLE_SCORE, SAME_TITLE_SCORE = 0.45, 0.8  # Dice coefficient of the titles' stems
SIMILAR_TEXT_SCORE = 0.35
MAX_KEY_STEMS = 6  # the query lists every pair of stems, and six stems make fifteen pairs
MAX_CANDIDATES = 60
MAX_RELATED = 4
MIN_SHARED_WEIGHT = 0.35  # a related text must share at least this much of the key stems' total weight
OWN_DOCUMENT_SQL = (
    "SELECT title, body, (SELECT max(contribution_id) FROM search_document)"
    " FROM search_document WHERE contribution_id = %s"
)


@dataclass(frozen=True)
class Similar:
    """A possible duplicate. `row` is a ListRow if the duplicate is public, and a Contribution otherwise."""

    row: ListRow | Contribution
    why: str
    distance_m: int | None
    is_public: bool
    similarity: float  # from 0 to 1


@dataclass(frozen=True)
class DraftStems:
    title: list[str]
    text: list[str]
    point: Point | None
    theme: Theme | None


def list_similar(
    title: str,
    text: str,
    territory: Territory,
    theme: Theme | None = None,
    point: Point | None = None,
    exclude: int | None = None,
    *,
    kind: str = "",
    situation: Situation | None = None,
    include_waiting: bool = False,
    limit: int = MAX_SHOWN,
) -> list[Similar]:
    """Return the territory's likely duplicates, most similar first.

    `include_waiting` adds pending contributions, which only referents may see.
    """
    draft = DraftStems(_list_stems(title), _list_stems(text), point, theme)
    search_filter = Filter(territory, kind=kind or parser.get_default_kind(), situation=_find_exercise(situation))
    candidates = [
        _compare_draft(draft, row, row.contribution, is_public=True)
        for row in _list_public_candidates(search_filter, title, text)
    ]
    if include_waiting:
        candidates += [
            _compare_draft(draft, contribution, contribution, is_public=False)
            for contribution in _list_waiting(territory, search_filter.kind, search_filter.situation)
        ]
    matches = [
        candidate for candidate in candidates if candidate is not None and _get_contribution_id(candidate) != exclude
    ]
    return sorted(matches, key=lambda candidate: (-candidate.similarity, _get_contribution_id(candidate)))[:limit]


def _find_exercise(situation: Situation | None) -> Situation | None:
    """Return the situation if it is an exercise or a test, else None."""
    return situation if situation is not None and situation.nature not in PUBLIC_NATURES else None


def _get_contribution_id(candidate: Similar) -> int:
    return candidate.row.id if isinstance(candidate.row, ListRow) else candidate.row.pk


def _list_stems(value: str) -> list[str]:
    return engine.stem_text(value).split()


def _list_public_candidates(search_filter: Filter, title: str, text: str) -> list[ListRow]:
    groups = [group for group in vocabulary.expand_query(f"{title} {text}") if group]
    best = search_filter.changed(sort=Sort.RELEVANCE)
    matches = matching.find_partial_matches(best, groups, ()) if groups else []
    scores = matching.score_documents(groups, [match.id for match in matches])
    ids = sorted(scores, key=lambda id_: (-scores[id_], id_))[: 4 * MAX_SHOWN]
    return projection.get_projection(search_filter.kind).rows(ids)


def _list_waiting(territory: Territory, kind: str, exercise: Situation | None) -> list[Contribution]:
    contributions = Contribution.objects.filter(
        kind=kind, state__in=[State.PROPOSED, State.RETURNED], erased_at__isnull=True
    )
    here = contributions.filter(territory__in=territories_queries.list_descendant_ids(territory))
    here = here.filter(situation=exercise) if exercise else here.filter(nature__in=PUBLIC_NATURES)
    return list(here.select_related("territory", "theme").order_by("-id")[:MAX_WAITING])


def _compare_draft(draft: DraftStems, row: Any, contribution: Contribution, *, is_public: bool) -> Similar | None:
    title = engine.dice_coefficient(draft.title, _list_stems(contribution.title))
    text = engine.dice_coefficient(draft.text, _list_stems(contribution.text))
    metres = _measure_distance_m(draft.point, contribution)
    is_here = metres is not None and metres <= SAME_PLACE_METRES
    same_theme = draft.theme is not None and draft.theme.pk == contribution.theme_id
    reasons = (
        (title >= SAME_TITLE_SCORE, _("Nearly the same title")),
        (is_here and (title >= SIMILAR_TITLE_SCORE / 2 or same_theme), _("At the same place, about the same thing")),
        (title >= SIMILAR_TITLE_SCORE, _("Similar title")),
        (text >= SIMILAR_TEXT_SCORE, _("Similar text")),
    )
    why = next((reason for applies, reason in reasons if applies), None)
    if why is None:
        return None
    similarity = min(1.0, 0.6 * title + 0.25 * text + 0.1 * is_here + 0.05 * same_theme)
    return Similar(row, why, metres, is_public, similarity)


def _measure_distance_m(point: Point | None, contribution: Contribution) -> int | None:
    if point is None or contribution.lat is None or contribution.lon is None:
        return None
    return round(tiles.distance_metres(*point, contribution.lat, contribution.lon))


def list_related_results(
    contribution: Contribution, place: Territory, *, excluded_kind: str = "", limit: int = MAX_RELATED
) -> list[results.SearchResult]:
    """Return the public contributions in `place` that are most similar to `contribution`.

    Contributions of the kind `excluded_kind` are left out. Return [] if `contribution` belongs to an exercise or is not
    indexed.
    """
    if contribution.nature not in PUBLIC_NATURES:
        return []
    rows = fetch_rows(OWN_DOCUMENT_SQL, [contribution.pk])
    if not rows:
        return []
    title, body, total = rows[0]
    groups, total_weight = related.select_key_stems(
        Counter(f"{title} {body}".split()), total, include_unique_stems=False
    )
    search_filter = GlobalFilter(place, excluded_kind=excluded_kind)
    document_stems = [
        document for document in _load_candidates(search_filter, groups) if document.id != contribution.pk
    ]
    return results.list_results(
        related.rank_documents(groups, MIN_SHARED_WEIGHT * total_weight, document_stems)[:limit]
    )


def _load_candidates(search_filter: GlobalFilter, groups: tuple[engine.StemGroup, ...]) -> list[related.DocumentStems]:
    if len(groups) < 2:
        return []
    backend = get_backend()
    match_query = backend.build_two_of_query(groups[:MAX_KEY_STEMS], *matching.list_scope_tokens(search_filter))
    sql = (
        f"SELECT {backend.ID}, s.title, s.body FROM {backend.FROM} WHERE {backend.CONDITION}"
        f" ORDER BY {backend.NEWEST_FIRST} LIMIT {MAX_CANDIDATES}"
    )
    return [related.DocumentStems(*row) for row in fetch_rows(sql, [match_query])]
