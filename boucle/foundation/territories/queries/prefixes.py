"""Indexed prefix search on both databases."""

from django.db import connection
from django.db.models import Q


def match_prefix(field: str, prefix: str) -> Q:
    """Match rows whose `field` (folded text or a code) starts with `prefix`.

    SQLite's LIKE ignores the index, so it gets a range. PostgreSQL's ordering depends on the locale, so a range would
    be wrong, and its LIKE has its own index.
    """
    if connection.vendor == "sqlite":
        return Q(**{f"{field}__gte": prefix, f"{field}__lt": prefix + "\U0010ffff"})
    return Q(**{f"{field}__startswith": prefix})
