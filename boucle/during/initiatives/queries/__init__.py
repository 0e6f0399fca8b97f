"""Reads of initiatives: content, formatted hours, filters and page data."""

from boucle.during.initiatives.queries.fields import get_search_text
from boucle.during.initiatives.queries.hours import OpenBadge, build_week_table, get_open_badge, get_open_state

__all__ = [
    "OpenBadge",
    "build_week_table",
    "get_open_badge",
    "get_open_state",
    "get_search_text",
]
