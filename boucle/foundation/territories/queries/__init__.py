"""Reads of territories: `queries.find`, `queries.commune_at`, `queries.ancestors` and the others below."""

from boucle.foundation.territories.queries.drawings import has_outline, members_box, outline_box, outline_paths
from boucle.foundation.territories.queries.finding import Candidate, Found, find
from boucle.foundation.territories.queries.keeping import forget, keep_by_revision
from boucle.foundation.territories.queries.nesting import (
    ancestors,
    by_code,
    by_slug,
    children,
    descendants_ids,
    is_within,
    lies_around,
    lies_in,
    members,
    open_around,
    open_territories,
    postal_codes,
)
from boucle.foundation.territories.queries.pointing import commune_at, contains

__all__ = [
    "Candidate",
    "Found",
    "ancestors",
    "by_code",
    "by_slug",
    "children",
    "commune_at",
    "contains",
    "descendants_ids",
    "find",
    "forget",
    "has_outline",
    "is_within",
    "keep_by_revision",
    "lies_around",
    "lies_in",
    "members",
    "members_box",
    "open_around",
    "open_territories",
    "outline_box",
    "outline_paths",
    "postal_codes",
]
