"""Raw SQL for geocoding: the ORM takes longer to build these queries than the database to run them."""

import heapq
from collections.abc import Collection, Sequence
from functools import lru_cache
from typing import Any, NamedTuple

from django.db import connection

from boucle.foundation.territories.addresses import similarity, tokens
from boucle.foundation.territories.enums import Level
from boucle.foundation.territories.models import Territory

MAX_SCORED_STREETS = 40  # compared word by word
MAX_CANDIDATE_STREETS = 400  # ranked by commune only
MAX_SIMILAR_WORDS = 8  # per input word
SHORT_WORD_LENGTH = 5
MAX_CHARACTER = "\U0010ffff"


class StreetRow(NamedTuple):
    territory_id: int
    commune: str
    population: int | None
    postal_code: str
    locality: str
    names: str
    words: str
    lat: float
    lon: float
    numbers: str
    code: str  # of the commune

    @property
    def name(self) -> str:
        return self.names.partition("\n")[0]

    @property
    def key(self) -> str:
        return " ".join(tokens.drop_year(self.words.partition("\n")[0].split()))


def _fetch_all(statement: str, values: Sequence[Any]) -> list[Any]:
    with connection.cursor() as cursor:
        cursor.execute(statement, values)
        return list(cursor.fetchall())


def _build_placeholders(values: Collection[Any]) -> str:
    return ", ".join(["%s"] * len(values)) or "NULL"


def _build_within_condition(column: str, inside: Territory | None) -> tuple[str, list[Any]]:
    """Return SQL that keeps the rows inside a territory.

    It uses a correlated EXISTS on the few rows that the rest of the query finds. With `IN (subquery)`, the database
    would first list every commune of a region.
    """
    if inside is None:
        return "", []
    if inside.level == Level.COMMUNE:
        return f" AND {column} = %s", [inside.pk]
    within = f"SELECT 1 FROM territories_within w WHERE w.inside_id = {column} AND w.outside_id = %s"
    return f" AND EXISTS ({within})", [inside.pk]


def list_communes(
    folded: Collection[str], postal_codes: Collection[str], inside: Territory | None
) -> list[tuple[int, str, str]]:
    """Return (id, folded name, postal code) for each commune that has one of these names or codes."""
    if not folded and not postal_codes:
        return []
    condition, values = _build_within_condition("p.territory_id", inside)
    # With an empty `IN (NULL)` in the OR, SQLite reads every name of the country.
    columns = {"p.folded": folded, "p.postal_code": postal_codes}
    matches = " OR ".join(f"{column} IN ({_build_placeholders(each)})" for column, each in columns.items() if each)
    return _fetch_all(
        "SELECT p.territory_id, p.folded, p.postal_code FROM territories_postalname p"
        " JOIN territories_territory t ON t.id = p.territory_id"
        f" WHERE ({matches}) AND t.level = 'commune'{condition}",
        [*folded, *postal_codes, *values],
    )


def list_streets(
    keywords: Collection[str], *, inside: Territory | None = None, communes: Collection[int] = ()
) -> list[StreetRow]:
    """Return the streets that contain the most keywords. Search in `communes` if given, and otherwise in `inside`.

    If there are too many, prefer the streets whose commune's name also matches the keywords.
    """
    condition, values = _build_within_condition("u.territory_id", inside)
    if communes:
        condition = f" AND u.territory_id IN ({_build_placeholders(communes)})"
        values = list(communes)
    rows = _fetch_all(
        "SELECT best.street_id, best.shared, t.name, t.population FROM"
        " (SELECT u.street_id, u.territory_id, count(*) AS shared FROM territories_streetworduse u WHERE u.word_id IN"
        f" (SELECT id FROM territories_streetword WHERE word IN ({_build_placeholders(keywords)})){condition}"
        f" GROUP BY u.street_id, u.territory_id ORDER BY shared DESC, u.street_id LIMIT {MAX_CANDIDATE_STREETS}) best"
        " JOIN territories_territory t ON t.id = best.territory_id",
        [*keywords, *values],
    )
    if len(rows) > MAX_SCORED_STREETS:
        rows = _shortlist_streets(rows, [word for word in keywords if not word.isdigit()])
    return _fetch_streets([row[0] for row in rows])


def _shortlist_streets(rows: list[Any], entered: list[str]) -> list[Any]:
    all_matched = rows[0][1] >= len(entered)
    commune_scores: dict[str, float] = {}

    def rank(row: Any) -> tuple[float, int]:
        _, shared, commune, population = row
        if not all_matched and commune not in commune_scores:
            around = tokenize_commune(commune)
            commune_scores[commune] = sum(
                max([similarity.compute_word_similarity(word, known) for known in around]) for word in entered
            )
        return shared + commune_scores.get(commune, 0.0), population or 0

    return heapq.nlargest(MAX_SCORED_STREETS, rows, key=rank)


@lru_cache(maxsize=8192)
def tokenize_commune(commune: str) -> tuple[str, ...]:
    return tuple(tokens.tokenize_street(commune))


def _fetch_streets(ids: Collection[int]) -> list[StreetRow]:
    rows = _fetch_all(
        "SELECT s.territory_id, t.name, t.population, s.postal_code, s.locality, s.names, s.words, s.lat, s.lon,"
        " s.numbers, t.code FROM territories_street s JOIN territories_territory t ON t.id = s.territory_id"
        f" WHERE s.id IN ({_build_placeholders(ids)})",
        list(ids),
    )
    return [StreetRow(*row) for row in rows]


def select_known_words(words: Collection[str]) -> set[str]:
    """Return the subset of `words` that occur in a street name."""
    if not words:
        return set()
    query = f"SELECT word FROM territories_streetword WHERE word IN ({_build_placeholders(words)})"
    return {word for (word,) in _fetch_all(query, list(words))}


def list_similar_words(entered: Collection[str]) -> set[str]:
    """Return the indexed words that are a typo or two away from the entered ones."""
    prefixes = []
    for word in entered:
        half = len(word) // 2
        if len(word) < similarity.MIN_LENGTH_ONE_TYPO:
            prefixes.append(("word", word))
        else:  # look up both halves; a long word's middle letter is skipped, in case the typo is there
            end = word[half + (len(word) > SHORT_WORD_LENGTH) :]
            prefixes += [("word", word[:half]), ("backwards", end[::-1])]
    if not prefixes:
        return set()
    if connection.vendor == "sqlite":  # see `search.match_prefix`
        condition = " OR ".join(f"({column} >= %s AND {column} < %s)" for column, _ in prefixes)
        values = [value for _, start in prefixes for value in (start, start + MAX_CHARACTER)]
    else:
        condition = " OR ".join(f"{column} LIKE %s" for column, _ in prefixes)
        values = [f"{start}%" for _, start in prefixes]  # letters and digits only
    rows = _fetch_all(f"SELECT word FROM territories_streetword WHERE {condition}", values)
    similar: set[str] = set()
    for word in entered:
        scored = [(similarity.compute_word_similarity(word, known), known) for (known,) in rows]
        similar |= {known for _, known in heapq.nlargest(MAX_SIMILAR_WORDS, [pair for pair in scored if pair[0]])}
    return similar
