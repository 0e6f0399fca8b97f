"""Indexed prefix search on both databases."""

from django.db import connection
from django.db.models import Q


def match_prefix(field: str, prefix: str) -> Q:
    """Match the rows whose `field` starts with `prefix`, using an index. The field holds lower-case text or a code.

    SQLite gets a range condition, because its LIKE ignores the index. PostgreSQL gets LIKE, because its sort order
    depends on the locale and a range would be wrong.
    """
    if connection.vendor == "sqlite":
        return Q(**{f"{field}__gte": prefix, f"{field}__lt": prefix + "\U0010ffff"})
    return Q(**{f"{field}__startswith": prefix})
