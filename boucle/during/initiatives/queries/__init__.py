"""Reads of initiatives: content, formatted hours, filters and page data."""

from boucle.during.initiatives.queries.fields import get_search_text
from boucle.during.initiatives.queries.hours import build_week_table, get_open_badge

__all__ = ["build_week_table", "get_open_badge", "get_search_text"]
