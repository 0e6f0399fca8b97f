"""Language switcher."""

from django.conf import settings
from django.http import Http404, HttpRequest, HttpResponse, HttpResponseRedirect
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_safe

from boucle.foundation.core import languages
from boucle.foundation.core.shortcuts import clean_next_url

SECONDS_IN_YEAR = 31_536_000


@require_safe
@never_cache
def set_language(request: HttpRequest, code: str) -> HttpResponse:
    """Store the language in a cookie and redirect back."""
    if code not in languages.NAMES:
        raise Http404
    response = HttpResponseRedirect(clean_next_url(request, request.GET.get("next", "/"), "/"))
    response.set_cookie(
        settings.LANGUAGE_COOKIE_NAME,
        code,
        max_age=SECONDS_IN_YEAR,
        secure=settings.LANGUAGE_COOKIE_SECURE,
        httponly=True,
        samesite="Lax",
    )
    return response
