"""Cached blank forms: one rendering for everybody, with each visitor's own tokens and CSRF cookie.

Thousands of residents open them at once after an alert, and somebody who cannot open one cannot declare a danger.
"""

import re
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from http.cookies import SimpleCookie
from typing import Any

from django.conf import settings
from django.core.handlers.wsgi import WSGIRequest
from django.http import HttpRequest, HttpResponse
from django.middleware.csrf import CsrfViewMiddleware, get_token

from boucle.foundation.core.page_cache import cache_control
from boucle.foundation.core.page_cache.cache_control import HasRevision, Headers

TOKEN_MAKER = "boucle.token_maker"  # in the environ of a request whose response is a blank form
CSRF_FIELD = "csrfmiddlewaretoken"
HIDDEN_FIELD = re.compile(r'(<input type="hidden" name="(\w+)" value=")([^"]*)')

MakeTokens = Callable[[], Mapping[str, str]]

_csrf = CsrfViewMiddleware(lambda _request: HttpResponse())


@dataclass(frozen=True)
class BlankForm:
    make_tokens: MakeTokens
    cookie_attributes: str

    def fill(self, body: bytes, environ: dict[str, Any]) -> tuple[bytes, str]:
        """Return the page for this visitor, and their CSRF cookie. This reads no database."""
        request = WSGIRequest(environ)
        _csrf.process_request(request)
        tokens = {CSRF_FIELD: get_token(request), **self.make_tokens()}
        html = HIDDEN_FIELD.sub(lambda field: field[1] + tokens.get(field[2], field[3]), body.decode())
        return html.encode(), f"{settings.CSRF_COOKIE_NAME}={environ['CSRF_COOKIE']};{self.cookie_attributes}"


def mark_blank_form(request: HttpRequest, response: HttpResponse, territory: HasRevision, tokens: MakeTokens) -> None:
    """Mark a form that depends only on its URL. `tokens` returns new values for its hidden fields, by name."""
    hidden = {field[2] for field in HIDDEN_FIELD.finditer(response.text)}
    # If two visitors got the same idempotency key, the second call for help could pass for a repeat.
    if hidden >= {CSRF_FIELD, *tokens()}:
        request.META[TOKEN_MAKER] = tokens
        cache_control.mark_revision(response, territory)


def find_blank_form(environ: dict[str, Any], headers: Headers) -> BlankForm | None:
    """Describe a response that was marked as a blank form, unless it sets another cookie than the CSRF one."""
    cookies = [value for name, value in headers if name.lower() == "set-cookie"]
    names = [name for cookie in cookies for name in SimpleCookie(cookie)]
    if TOKEN_MAKER not in environ or names != [settings.CSRF_COOKIE_NAME]:
        return None
    return BlankForm(environ[TOKEN_MAKER], cookies[0].partition(";")[2])
