"""Full-text search on SQLite. The stems of each `Document` go into a contentless FTS5 index."""

import itertools
from collections.abc import Sequence

from django.db.models import QuerySet

from boucle.commons.search import engine
from boucle.commons.search.models import Term

# Postings have no positions or columns: relevance is computed from the documents, see engine.compute_bm25. Tokens hold
# only letters, digits and underscores, and are quoted: no operator can be injected.
FROM = "search_words f CROSS JOIN search_document s ON s.contribution_id = -f.rowid"
FROM_INDEX_ONLY = "search_words f"  # for queries with no other condition
CONDITION = "f.search_words MATCH %s"
MAX_CODE_POINT = "\U0010ffff"
NEWEST_DOCUMENTS = ""  # not needed: FTS5 returns the newest matches first
ID = "-f.rowid"
NEWEST_FIRST = "f.rowid"  # rowids are negated ids: see migration 0003
OLDER = "f.rowid > -%s"


def build_query(groups: Sequence[engine.StemGroup], scopes: Sequence[Sequence[str]], suffixes: Sequence[str]) -> str:
    """Build an FTS5 query that requires every query word and every scope.

    Each of `groups` lists the stems of one query word. Each of `scopes` lists tokens for a territory or a theme. One
    item of each list must match. Each stem is tried with each of the regional `suffixes`.
    """
    alternatives = [[word.stem + suffix for suffix in suffixes for word in group] for group in groups]
    return " AND ".join(_build_any_of(words) for words in [*scopes, *alternatives])


def build_two_of_query(
    groups: Sequence[engine.StemGroup], scopes: Sequence[Sequence[str]], suffixes: Sequence[str]
) -> str:
    """Build an FTS5 query like `build_query`, but require only two of the query words."""
    pairs = (build_query(pair, (), suffixes) for pair in itertools.combinations(groups, 2))
    alternatives = " OR ".join(f"({pair})" for pair in pairs)
    return " AND ".join([*(_build_any_of(words) for words in scopes), f"({alternatives})"])


def _build_any_of(words: Sequence[str]) -> str:
    quoted = [f'"{word}"' for word in words]
    return quoted[0] if len(quoted) == 1 else f"({' OR '.join(quoted)})"


def filter_by_prefix(terms: QuerySet[Term], prefix: str) -> QuerySet[Term]:
    """Filter terms by prefix with a range, because LIKE would not use the index."""
    return terms.filter(word__gte=prefix, word__lt=prefix + MAX_CODE_POINT)
