"""Call public data views directly, without Django's middleware."""

import re
from collections.abc import Callable
from typing import NamedTuple

from django.core.handlers.wsgi import WSGIRequest
from django.db import DatabaseError, connection
from django.http import HttpResponse
from django.http.response import HttpResponseBase
from django.utils import translation

from boucle.foundation.core.page_cache import cache_control, pages
from boucle.foundation.core.page_cache.keys import CacheKey

SECURITY_HEADERS = (
    ("X-Content-Type-Options", "nosniff"),
    ("Referrer-Policy", "same-origin"),
    ("X-Frame-Options", "DENY"),
)


class FastRoute(NamedTuple):
    """A public data URL that needs no session, CSRF token or messages."""

    path: re.Pattern[str]  # groups become view arguments
    parameter: str  # query parameter, such as `format=json`
    view: Callable[..., HttpResponseBase]


routes: list[FastRoute] = []


def register_fast_route(path: str, parameter: str, view: Callable[..., HttpResponseBase]) -> None:
    """Serve a view without Django's middleware, which halves the response time of a list.

    The view is used if the URL's path matches the regular expression `path` and the query string contains `parameter`.
    If the view fails, or does not mark its response as public, the request is run again through Django.
    """
    routes.append(FastRoute(re.compile(path), parameter, view))


def try_fast_path(environ: pages.Environ, key: CacheKey) -> pages.CachedPage | None:
    path, query = environ.get("PATH_INFO", ""), environ.get("QUERY_STRING", "")
    for route in routes:
        match = route.path.fullmatch(path) if route.parameter in query else None
        if match is None:
            continue
        try:
            request = WSGIRequest(environ)
            request.get_host()  # enforces ALLOWED_HOSTS
            with translation.override(key.language):
                response = route.view(request, **match.groupdict())
        except DatabaseError:
            connection.close()
            return None
        except Exception:  # Django then handles the request, hits the same error and reports it
            return None
        if not isinstance(response, HttpResponse) or _is_personal(request, response):
            return None
        headers = [*response.items(), *SECURITY_HEADERS]
        return (
            pages.build_page(headers, response.content)
            if cache_control.is_cacheable(str(response.status_code), headers)
            else None
        )
    return None


def _is_personal(request: WSGIRequest, response: HttpResponse) -> bool:
    return bool(response.cookies) or "CSRF_COOKIE" in request.META
