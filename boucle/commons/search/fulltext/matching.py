"""Find the indexed contributions that contain every query word, and add partial matches if there are few.

Matches are read newest first, in blocks of 1,000. The sort order applies within each block. A *stem group* holds the
indexed variants of one query word. A match's `rank` is its last verification time, and its `tile` is its map position.
"""

import math
from collections.abc import Iterable, Sequence
from typing import NamedTuple

from boucle.commons.search import engine
from boucle.commons.search.enums import Sort
from boucle.commons.search.fulltext import excerpts, vocabulary
from boucle.commons.search.fulltext.vocabulary import get_backend
from boucle.commons.search.lists import conditions
from boucle.commons.search.lists.conditions import COUNT_LIMIT, FoundRow, fetch_rows
from boucle.commons.search.lists.filters import BaseFilter, Cursor, Filter
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.territories.enums import Level

MAX_PARTIAL_SCORED = 120  # only this many partial matches are scored, for speed
MAX_FULL_SCORED = 40  # how many full matches are scored: two pages of results
FIRST_PAGE_LIMIT = 300  # also the cap on a text search's count
MIN_FULL_MATCHES = 5  # with fewer, partial matches are shown too
FULL_MATCH_BONUS = 1 << 40  # ranks full matches before partial ones
MAX_FILTERED_ROWS = 5000  # only this many of the newest matches are tested against the kind's filters
MAX_SCANNED_DOCUMENTS = 20_000  # newest documents scanned for very common words
COLUMNS = "s.rank, s.tile"
MIN_PARTIAL_SCORE_RATIO = 0.35  # relative to the best partial match


class Match(NamedTuple):
    id: int
    rank: int
    tile: int


class Matches(NamedTuple):
    rows: list[FoundRow]  # unordered
    total: int  # up to COUNT_LIMIT + 1
    has_partial_matches: bool  # some rows match only part of the query
    groups: tuple[engine.StemGroup, ...]
    rest: int = 0  # if not 0, older matches may exist, with ids lower than this


class MatchBatch(NamedTuple):
    rows: list[Match]
    rest: int  # see `Matches.rest`


def find_matches(search_filter: BaseFilter, after: Cursor | None = None) -> Matches:
    """Return the rows that match the filter's text, up to COUNT_LIMIT + 1.

    For speed, the first page of a search by relevance reads only FIRST_PAGE_LIMIT + 1 rows. The page is the same either
    way, because only the newest MAX_FULL_SCORED rows are ranked by score.
    """
    is_first = after is None and search_filter.sort == Sort.RELEVANCE
    below = after.below if after else 0
    return match_groups(
        search_filter, get_query_groups(search_filter, after), FIRST_PAGE_LIMIT if is_first else COUNT_LIMIT, below
    )


def _filter_by_phrases(rows: list[Match], phrases: list[str]) -> list[Match]:
    """Keep the rows whose title or text contains every phrase.

    The index cannot check phrases, because it stores stems without their positions.
    """
    texts = Contribution.objects.filter(pk__in=[row.id for row in rows]).values_list("pk", "title", "text")
    ids = {pk for pk, title, text in texts.order_by() if excerpts.has_phrases(f"{title} {text}", phrases)}
    return [row for row in rows if row.id in ids]


def get_query_groups(search_filter: BaseFilter, after: Cursor | None) -> tuple[engine.StemGroup, ...]:
    """Return the query's stem groups. Later pages reuse those stored in the cursor, so that scores do not change."""
    return after.groups if after and after.groups else vocabulary.expand_query(search_filter.q)


def match_groups(
    search_filter: BaseFilter, groups: tuple[engine.StemGroup, ...], limit: int = COUNT_LIMIT, below: int = 0
) -> Matches:
    """Return up to `limit` + 1 of the newest matches of the stem groups. If `below` is set, read only lower ids."""
    words = [group for group in groups if group]
    phrases = excerpts.list_phrases(search_filter.q)
    limit = COUNT_LIMIT if phrases else limit
    full, rest = (
        _fetch_matches(search_filter, words, limit + 1, below)
        if words and len(words) == len(groups)
        else MatchBatch([], 0)
    )
    if phrases:
        full = _filter_by_phrases(full, phrases)
    is_few = len(full) < MIN_FULL_MATCHES and not rest and not below
    # A question often quotes a term that its answer words otherwise, so only a wholly quoted query is strict.
    allows_partial = len(groups) > 1 and not (phrases and excerpts.is_wholly_quoted(search_filter.q))
    partial = find_partial_matches(search_filter, words, full) if is_few and allows_partial else []
    rows = _add_sort_keys(search_filter, groups, full, partial, max_scored=0 if below else MAX_FULL_SCORED)
    total = COUNT_LIMIT + 1 if below and not phrases else len(rows)
    return Matches(rows, total, len(rows) > len(full), groups, rest)


def locate_matches(search_filter: Filter) -> tuple[list[Match], bool]:
    """Return the newest text matches with their map tiles, and whether older matches were left out."""
    matches = find_matches(search_filter.changed(sort=Sort.FRESHNESS))
    ids = [row.id for row in matches.rows]
    placeholders = ",".join(["%s"] * len(ids))
    sql = f"SELECT contribution_id, rank, tile FROM search_document WHERE contribution_id IN ({placeholders})"
    return [Match(*row) for row in fetch_rows(sql, ids)] if ids else [], matches.rest != 0


def list_newest_matches(search_filter: BaseFilter, groups: Sequence[engine.StemGroup], limit: int) -> list[Match]:
    return _fetch_matches(search_filter, groups, limit).rows


def _fetch_matches(
    search_filter: BaseFilter, groups: Sequence[engine.StemGroup], limit: int, below: int = 0
) -> MatchBatch:
    backend = get_backend()
    where = conditions.Conditions().add(
        backend.CONDITION, backend.build_query(groups, *list_scope_tokens(search_filter))
    )
    where = where.join(conditions.match_age_and_area(search_filter))
    is_text_only = len(where.pieces) == 1 and search_filter.sort == Sort.RELEVANCE and not search_filter.extras
    if is_text_only and backend.NEWEST_DOCUMENTS and search_filter.search_territory.level == Level.COUNTRY:
        newest = _scan_newest_documents(groups, where, limit, below)
        if len(newest) > limit:
            return MatchBatch(newest[:limit], newest[limit - 1].id)
    if below:
        where.add(backend.OLDER, below)
    columns, tables = ("0, 0", backend.FROM_INDEX_ONLY) if is_text_only else (COLUMNS, backend.FROM)
    max_rows = MAX_FILTERED_ROWS if search_filter.extras else limit
    sql = f"SELECT {backend.ID}, {columns} FROM {tables} WHERE {where.sql}"
    sql += f" ORDER BY {backend.NEWEST_FIRST} LIMIT {max_rows + 1}"
    if search_filter.extras:
        inner = sql.replace(backend.ID, "s.contribution_id", 1)
        sql, where.parameters = conditions.add_extras_column(
            search_filter, inner, where.parameters, f"s.contribution_id, {COLUMNS}"
        )
    rows = fetch_rows(sql, where.parameters)
    if search_filter.extras:  # the outer query may not keep the inner order
        rows.sort(key=lambda row: -int(row[0]))
    examined = rows[:max_rows]
    accepts = conditions.build_circle_test(search_filter)
    matching_rows = [Match(*row[:3]) for row in examined if (not search_filter.extras or row[3]) and accepts(row[2])]
    if len(matching_rows) > limit:
        return MatchBatch(matching_rows[:limit], matching_rows[limit - 1].id)
    return MatchBatch(matching_rows, examined[-1][0] if len(rows) > max_rows else 0)


def _scan_newest_documents(
    groups: Sequence[engine.StemGroup], where: conditions.Conditions, limit: int, below: int
) -> list[Match]:
    """Search only the newest documents, as a shortcut for very common words.

    PostgreSQL would otherwise read every match before sorting, and there may be hundreds of thousands. Return [] if the
    words are too rare to give enough matches this way.
    """
    share = math.prod(min(1.0, sum(engine.estimate_document_frequency(word) for word in group)) for group in groups)
    number = round(2 * limit / share)
    if number > MAX_SCANNED_DOCUMENTS:
        return []
    backend = get_backend()
    sql = f"SELECT s.contribution_id, 0, 0 FROM {backend.NEWEST_DOCUMENTS} WHERE {where.sql} ORDER BY 1 DESC LIMIT %s"
    return [Match(*row) for row in fetch_rows(sql, [below or conditions.MAX_KEY, number, *where.parameters, limit + 1])]


def list_scope_tokens(search_filter: BaseFilter) -> tuple[list[list[str]], list[str]]:
    """Return (token groups, stem suffixes), which restrict a full-text query to the filter's territory and theme.

    Tokens are pseudo-words stored with each document. A match must have one token of each group. Stems are also indexed
    with a suffix for their region and department, so a search of such an area needs no territory token.
    """
    territory, theme = conditions.get_territory_and_theme(search_filter)
    themes = [[engine.format_theme_token(theme)]] if theme else []
    area_id = (
        vocabulary.find_enclosing_area(search_filter.search_territory)
        if all(map(engine.is_public_lane, search_filter.lanes))
        else None
    )
    place = (
        [] if area_id == territory else [[engine.format_scope_token(lane, territory) for lane in search_filter.lanes]]
    )
    return place + themes, [
        engine.format_regional_suffix(lane, area_id) for lane in search_filter.lanes
    ] if area_id else [""]


def find_partial_matches(
    search_filter: BaseFilter, groups: Sequence[engine.StemGroup], full: Iterable[Match]
) -> list[Match]:
    """Return the rows that match only part of the query. The two rarest words are tried together, then each alone."""
    matches: dict[int, Match] = {}
    rarest_pair = [groups[:2]] if len(groups) > 2 else []
    for subset in [*rarest_pair, *([group] for group in groups)]:
        if len(matches) < MAX_PARTIAL_SCORED:
            matches |= {match.id: match for match in list_newest_matches(search_filter, subset, MAX_PARTIAL_SCORED)}
    already = {match.id for match in full}
    return [match for id_, match in matches.items() if id_ not in already]


def _add_sort_keys(
    search_filter: BaseFilter,
    groups: Sequence[engine.StemGroup],
    full: Sequence[Match],
    partial: Sequence[Match],
    *,
    max_scored: int = MAX_FULL_SCORED,
) -> list[FoundRow]:
    """Give each match its sort key, and drop weak partial matches."""
    newest = full[:max_scored] if search_filter.sort == Sort.RELEVANCE else []
    scores = score_documents(groups, [match.id for match in [*newest, *partial]])
    min_score = MIN_PARTIAL_SCORE_RATIO * max((scores[match.id] for match in partial), default=0)
    matches = [*full, *(match for match in partial if scores[match.id] >= min_score)]
    if search_filter.sort == Sort.FRESHNESS:
        return [FoundRow(match.rank, match.id) for match in matches]
    if search_filter.sort == Sort.DISTANCE and search_filter.point:
        return [FoundRow(-engine.tile_distance_dm(search_filter.point, match.tile), match.id) for match in matches]
    full_ids = {match.id for match in full}
    return [
        FoundRow(scores.get(match.id, 0) + FULL_MATCH_BONUS * (match.id in full_ids), match.id) for match in matches
    ]


def score_documents(groups: Sequence[engine.StemGroup], ids: Sequence[int]) -> dict[int, int]:
    if not ids:
        return {}
    placeholders = ",".join(["%s"] * len(ids))
    sql = f"SELECT contribution_id, title, body, names FROM search_document WHERE contribution_id IN ({placeholders})"
    return {id_: engine.compute_bm25(groups, title, body, names) for id_, title, body, names in fetch_rows(sql, ids)}
