"""Cache keys of public pages."""

from typing import Any, NamedTuple

from django.conf import settings
from django.http.cookie import parse_cookie

from boucle.foundation.core import languages

MAX_URL_LENGTH = 2000
PERSONAL_COOKIES = frozenset({settings.SESSION_COOKIE_NAME, "messages"})


class CacheKey(NamedTuple):
    scheme: str
    host: str
    forwarded: str  # the X-Forwarded-Proto header
    path: str
    query: str  # sorted parameters
    language: languages.Preference
    accepted: str  # the Accept header
    fragment: str  # htmx headers


def build_cache_key(environ: dict[str, Any]) -> CacheKey | None:
    """Return the request's cache key, or None if it must bypass the cache."""
    if environ["REQUEST_METHOD"] not in {"GET", "HEAD"} or "HTTP_AUTHORIZATION" in environ:
        return None
    cookies = environ.get("HTTP_COOKIE", "")
    cookie_language = ""
    if cookies:
        parsed = parse_cookie(cookies)
        if not PERSONAL_COOKIES.isdisjoint(parsed):
            return None
        cookie_language = parsed.get(settings.LANGUAGE_COOKIE_NAME, "")
    path = environ.get("PATH_INFO", "")
    query = environ.get("QUERY_STRING", "")
    if len(path) + len(query) > MAX_URL_LENGTH:
        return None
    return CacheKey(
        environ.get("wsgi.url_scheme", ""),
        environ.get("HTTP_HOST", ""),
        environ.get("HTTP_X_FORWARDED_PROTO", ""),
        path,
        "&".join(sorted(query.split("&"))) if "&" in query else query,
        languages.negotiate(cookie_language, environ.get("HTTP_ACCEPT_LANGUAGE", "")),
        environ.get("HTTP_ACCEPT", "")[:200],
        environ.get("HTTP_HX_REQUEST", "") + environ.get("HTTP_HX_TARGET", "")[:40],
    )
