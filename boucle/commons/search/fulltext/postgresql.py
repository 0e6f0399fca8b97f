"""Full-text search on PostgreSQL. The stems of each `Document` are stored in a tsvector with a GIN index."""

import itertools
from collections.abc import Sequence

from django.db.models import QuerySet

from boucle.commons.search import engine
from boucle.commons.search.models import Term

# Tokens hold only letters, digits and underscores, and are quoted: no operator can be injected.
FROM = "search_document s"
FROM_INDEX_ONLY = "search_document s"  # for queries with no other condition
# The newest N documents below an id.
NEWEST_DOCUMENTS = "(SELECT * FROM search_document WHERE contribution_id < %s ORDER BY contribution_id DESC LIMIT %s) s"
ID = "s.contribution_id"
# `+ 0` stops the planner from scanning the primary key backwards, which would test every document.
NEWEST_FIRST = "s.contribution_id + 0 DESC"
OLDER = "s.contribution_id + 0 < %s"
CONDITION = "s.terms @@ %s::tsquery"


def build_query(groups: Sequence[engine.StemGroup], scopes: Sequence[Sequence[str]], suffixes: Sequence[str]) -> str:
    """Build a tsquery that requires every query word and every scope.

    Each of `groups` lists the stems of one query word. Each of `scopes` lists tokens for a territory or a theme. One
    item of each list must match. Each stem is tried with each of the regional `suffixes`.
    """
    alternatives = [[word.stem + suffix for suffix in suffixes for word in group] for group in groups]
    return " & ".join(_build_any_of(words) for words in [*scopes, *alternatives])


def build_two_of_query(
    groups: Sequence[engine.StemGroup], scopes: Sequence[Sequence[str]], suffixes: Sequence[str]
) -> str:
    """Build a tsquery like `build_query`, but require only two of the query words."""
    pairs = (build_query(pair, (), suffixes) for pair in itertools.combinations(groups, 2))
    alternatives = " | ".join(f"({pair})" for pair in pairs)
    return " & ".join([*(_build_any_of(words) for words in scopes), f"({alternatives})"])


def _build_any_of(words: Sequence[str]) -> str:
    quoted = [f"'{word}'" for word in words]
    return quoted[0] if len(quoted) == 1 else f"({' | '.join(quoted)})"


def filter_by_prefix(terms: QuerySet[Term], prefix: str) -> QuerySet[Term]:
    """Filter terms by prefix, using Django's pattern index, which works with any collation."""
    return terms.filter(word__startswith=prefix)
