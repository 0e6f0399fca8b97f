"""Copies of the blank forms for calling for help. A resident who cannot open one cannot declare a danger."""

import time
from dataclasses import dataclass, field
from http.cookies import SimpleCookie
from typing import Any

from django.conf import settings
from django.core.handlers.wsgi import WSGIRequest
from django.http import HttpResponse
from django.middleware.csrf import CsrfViewMiddleware

from boucle.foundation.core.page_cache.keys import CacheKey
from boucle.foundation.lifecycle.views.blank_forms import BLANK_FORM, renew_tokens
from boucle.foundation.server.front.bridge import Response

MAX_COPIES = 256

csrf = CsrfViewMiddleware(lambda _request: HttpResponse())


@dataclass(frozen=True)
class BlankForm:
    html: str
    headers: list[tuple[str, str]]
    cookie_attributes: str
    made_at: float = field(default_factory=time.monotonic)

    @property
    def age(self) -> float:
        return time.monotonic() - self.made_at

    def write(self, environ: dict[str, Any], response: Response) -> None:
        """Answer with the visitor's own tokens and CSRF cookie, without the database."""
        request = WSGIRequest(environ)
        csrf.process_request(request)
        body = renew_tokens(self.html, request).encode()
        cookie = f"{settings.CSRF_COOKIE_NAME}={environ['CSRF_COOKIE']};{self.cookie_attributes}"
        response.start("200 OK", [*self.headers, ("Set-Cookie", cookie), ("Content-Length", str(len(body)))])
        response.body += body


class BlankForms(dict[CacheKey, BlankForm]):
    def note(self, key: CacheKey, environ: dict[str, Any], response: Response) -> None:
        """Keep Django's answer if it is a blank form, and otherwise drop the copy, unless the server failed."""
        if response.status >= 500:
            return
        self.pop(key, None)
        cookies = [value for name, value in response.headers if name.lower() == "set-cookie"]
        if BLANK_FORM in environ and [list(SimpleCookie(each)) for each in cookies] == [[settings.CSRF_COOKIE_NAME]]:
            headers = [pair for pair in response.headers if pair[0].lower() not in ("set-cookie", "content-length")]
            self[key] = BlankForm(environ[BLANK_FORM], headers, cookies[0].partition(";")[2])
            if len(self) > MAX_COPIES:
                del self[next(iter(self))]
