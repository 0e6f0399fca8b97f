"""In-memory cache of public pages, keyed by URL and language. A new territory revision invalidates its pages.

A view opts in with `mark_public` or `mark_blank_form`. `PageCache` wraps Django and serves cached pages and 304s.
It checks the revision at most every 50 ms. Signed-in users and visitors with a pending flash message bypass the cache.
While the database is down, `fallback` serves the last version of a page.
"""

from boucle.foundation.core.page_cache.blank_forms import mark_blank_form
from boucle.foundation.core.page_cache.cache_control import mark_private, mark_public, mark_public_if_anonymous
from boucle.foundation.core.page_cache.middleware import Application, PageCache, register_revision_getter
from boucle.foundation.core.page_cache.pages import VISITS_COUNTER

__all__ = [
    "VISITS_COUNTER",
    "Application",
    "PageCache",
    "mark_blank_form",
    "mark_private",
    "mark_public",
    "mark_public_if_anonymous",
    "register_revision_getter",
]
