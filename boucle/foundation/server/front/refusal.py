"""The page shown at once when too many requests are waiting. It needs no database, and keeps the visitor's form."""

from contextlib import suppress
from functools import cache
from typing import Any

from django.core.exceptions import BadRequest, SuspiciousOperation
from django.core.handlers.wsgi import WSGIRequest
from django.http.multipartparser import MultiPartParserError
from django.template.loader import render_to_string

from boucle.foundation.core import languages
from boucle.foundation.core.page_cache.cache_control import StartResponse

HEADERS = [
    ("Cache-Control", "no-store"),
    ("Content-Security-Policy", "default-src 'self'; form-action 'self'; frame-ancestors 'none'"),
    ("X-Content-Type-Options", "nosniff"),
]
MIN_PAUSE_SECONDS, MAX_PAUSE_SECONDS = 10, 120
MIN_SHOWN_WORDS = 3  # shorter values are choices and tokens


def render(environ: dict[str, Any], start: StartResponse, pause_seconds: int, *, can_read_form: bool) -> bytes:
    if "HTTP_OUTBOX_KEY" in environ:  # the outbox keeps its form, and sends it again after the pause
        return _respond(start, "application/json", b'{"pause": %d}' % pause_seconds, pause_seconds)
    request = WSGIRequest(environ)
    fields: list[tuple[str, Any]] = []
    if can_read_form:
        with suppress(BadRequest, SuspiciousOperation, MultiPartParserError):
            fields = [(name, each) for name, values in request.POST.lists() for each in values]
    if any("password" in name for name, _value in fields):
        fields = []
    language = languages.read_preference(request).resident
    is_form = request.method == "POST"
    if fields:
        texts = [value for _name, value in fields if len(value.split()) >= MIN_SHOWN_WORDS]
        body = _render_page(language, is_form=True, fields=fields, texts=texts, has_files=bool(request.FILES))
    else:
        body = _render_blank_page(language, is_form=is_form)
    request.close()
    return _respond(start, "text/html; charset=utf-8", body, pause_seconds)


def _respond(start: StartResponse, content_type: str, body: bytes, pause_seconds: int) -> bytes:
    own = [("Content-Type", content_type), ("Content-Length", str(len(body))), ("Retry-After", str(pause_seconds))]
    start("503 Service Unavailable", [*HEADERS, *own])
    return body


def _render_page(language: str, **context: Any) -> bytes:
    with languages.use_resident_language(language, languages.get_site_country()):
        return render_to_string("server/busy.html", context).encode()


_render_blank_page = cache(_render_page)  # or refusing would take the time that the queues need to empty
