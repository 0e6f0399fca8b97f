"""Expand query words into indexed stems: exact, by prefix, or with one typo."""

from collections.abc import Iterable, Sequence
from types import ModuleType

from django.db import connection

from boucle.commons.search import engine
from boucle.commons.search.fulltext import postgresql, sqlite
from boucle.commons.search.lists.conditions import fetch_rows
from boucle.commons.search.models import Neighbour, Term
from boucle.foundation.territories.enums import Level
from boucle.foundation.territories.models import Territory
from boucle.foundation.territories.queries import cache_by_revision

LARGE_LEVELS = (Level.DEPARTMENT, Level.REGION)  # levels that get suffixed stems, smallest first
NARROWER_LEVELS = frozenset({Level.EPCI, Level.BASIN, Level.COMMUNE})
# An intercommunality can span several departments or regions. Find an area that contains all of its communes.
ENCLOSING_SQL = """
    SELECT large.id, large.level FROM territories_within here
    JOIN territories_within outward ON outward.inside_id = here.inside_id
    JOIN territories_territory large ON large.id = outward.outside_id AND large.level IN (%s, %s)
    WHERE here.outside_id = %s
    GROUP BY large.id, large.level
    HAVING count(*) = (SELECT count(*) FROM territories_within WHERE outside_id = %s)
"""
MAX_VARIANTS = 6  # per query word
MIN_PREFIX_LENGTH = 3
PREFIX_WEIGHT, TYPO_WEIGHT = 700, 600  # thousandths of an exact match's weight


def get_backend() -> ModuleType:
    return sqlite if connection.vendor == "sqlite" else postgresql


def expand_query(query: str) -> tuple[engine.StemGroup, ...]:
    """Return the weighted stems of each query word, rarest word first. A word with no match gets an empty tuple."""
    words = engine.tokenize_query(query)
    word_stems = [engine.stem_variants(word) for word in words]
    counts = get_document_frequencies(stem for stems in word_stems for stem in stems)
    total_documents = estimate_document_count()
    groups = []
    for stems in word_stems:
        known = {stem: counts[stem] for stem in stems if counts.get(stem)}
        variants = [(stem, number, 1000) for stem, number in known.items()] or _guess_stems(stems)
        weighted = [
            engine.WeightedStem(stem, engine.compute_idf(number, total_documents) * share)
            for stem, number, share in variants
        ]
        groups.append((sum(number for _, number, _ in variants), tuple(weighted)))
    return tuple(group for _, group in sorted(groups, key=lambda pair: pair[0]))


def expand_alert_query(query: str) -> list[list[str]]:
    """Return the stems that a saved search should match for each query word, rarest word first.

    A word that is not in the index yet keeps its own stems, and also gets its prefix and typo matches.
    """
    words = [engine.stem_variants(word) for word in engine.tokenize_query(query)]
    counts = get_document_frequencies(stem for stems in words for stem in stems)
    found = []
    for stems in filter(None, words):
        number = sum(counts.get(stem, 0) for stem in stems)
        others = () if number else [(stem, frequency) for stem, frequency, _ in _guess_stems(stems)]
        found.append((number + sum(frequency for _, frequency in others), [*stems, *(stem for stem, _ in others)]))
    return [list(dict.fromkeys(variants)) for _, variants in sorted(found, key=lambda pair: pair[0])]


def estimate_document_count() -> int:
    """Estimate the number of indexed documents; only the order of magnitude matters."""
    (last,) = fetch_rows("SELECT max(contribution_id) FROM search_document", [])[0]
    return last or 1


def get_document_frequencies(stems: Iterable[str]) -> dict[str, int]:
    # Raw SQL, because this runs on every search.
    wanted = sorted(set(stems))
    placeholders = ",".join(["%s"] * len(wanted))
    sql = f"SELECT word, documents FROM search_term WHERE word IN ({placeholders}) AND documents > 0"
    return dict(fetch_rows(sql, wanted)) if wanted else {}


def _guess_stems(stems: Sequence[str]) -> list[tuple[str, int, int]]:
    """Return the indexed terms that start with these stems. If there are none, return those one typo away.

    Each is returned as (term, document count, weight in thousandths of an exact match).
    """
    for find, share in ((_find_prefix_matches, PREFIX_WEIGHT), (_find_typo_matches, TYPO_WEIGHT)):
        found = {word: number for stem in stems for word, number in find(stem)}
        if found:
            best = sorted(found.items(), key=lambda pair: (-pair[1], pair[0]))[:MAX_VARIANTS]
            return [(word, number, share) for word, number in best]
    return []


def _find_prefix_matches(stem: str) -> list[tuple[str, int]]:
    if len(stem) < MIN_PREFIX_LENGTH:
        return []
    rows = get_backend().filter_by_prefix(Term.objects.filter(documents__gt=0), stem)
    return list(rows.order_by("-documents", "word").values_list("word", "documents")[:MAX_VARIANTS])


def _find_typo_matches(stem: str) -> list[tuple[str, int]]:
    keys = engine.list_deletions(stem)
    if not keys:
        return []
    near = Neighbour.objects.filter(key__in=[*keys, stem]).values_list("word", flat=True)
    candidates = {word for word in {*near, *keys} if engine.is_one_typo_away(word, stem)}
    return list(Term.objects.filter(word__in=candidates, documents__gt=0).values_list("word", "documents"))


def find_enclosing_area(place: Territory) -> int | None:
    """Return the id of the department or region that is or contains `place`, or None."""
    if place.level in LARGE_LEVELS:
        return place.pk
    return _load_enclosing_area(place) if place.level in NARROWER_LEVELS else None


@cache_by_revision
def _load_enclosing_area(place: Territory) -> int | None:
    """Return the id of the department that contains the territory or, failing that, of its region."""
    found = {level: id_ for id_, level in fetch_rows(ENCLOSING_SQL, [*LARGE_LEVELS, place.pk, place.pk])}
    return next((found[level] for level in LARGE_LEVELS if level in found), None)
