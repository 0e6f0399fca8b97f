"""Give each page the visitor's language if it exists in it."""

from collections.abc import Callable
from typing import Any

from django.http import HttpRequest, HttpResponseBase
from django.utils.cache import patch_vary_headers

from boucle.foundation.core import languages
from boucle.site.languages.routes import RESIDENT_ROUTES


class LanguageMiddleware:
    """Replaces Django's LocaleMiddleware, for which every page exists in every language."""

    def __init__(self, get_response: Callable[[HttpRequest], HttpResponseBase]) -> None:
        self.get_response = get_response

    def __call__(self, request: HttpRequest) -> HttpResponseBase:
        languages.update_page(request)
        response = self.get_response(request)
        patch_vary_headers(response, ("Cookie", "Accept-Language"))  # the cookie holds the chosen language
        response.headers.setdefault("Content-Language", languages.get_language_code())
        return response

    def process_view(self, request: HttpRequest, *view: Any) -> None:
        assert request.resolver_match is not None
        languages.update_page(request, is_for_residents=request.resolver_match.view_name in RESIDENT_ROUTES)
