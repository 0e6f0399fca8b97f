"""Cache the blank forms and blank receipts that thousands of residents need at once after an alert."""

import re
import uuid
from collections.abc import Callable
from functools import wraps
from typing import Any

from django.core.cache import caches
from django.core.cache.utils import make_template_fragment_key
from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.middleware.csrf import get_token
from django.utils.translation import get_language

from boucle.foundation.core.page_cache.keys import build_cache_key
from boucle.foundation.guard.forms import sign_timestamp
from boucle.foundation.situations.views import layout
from boucle.foundation.territories import queries as territories_queries

CACHE_SECONDS = 5
TOKEN_NAMES = {"csrfmiddlewaretoken", "key", "stamp"}
TOKEN_FIELD = re.compile(rf'(<input type="hidden" name="({"|".join(TOKEN_NAMES)})" value=")[^"]*')

View = Callable[[HttpRequest, str], HttpResponseBase]


def cache_blank_form(view: View) -> View:
    """Decorate a territory's `HelpRequestForm` view, so that anonymous visitors share one rendering of the page.

    Each visitor still gets a new CSRF token, idempotency key and timestamp.
    """

    @wraps(view)
    def wrapper(request: HttpRequest, slug: str) -> HttpResponseBase:
        page_key = None if request.GET else build_cache_key(request.META)
        place = territories_queries.find_by_slug(slug) if page_key else None
        if place is None:
            return view(request, slug)
        home, cache = territories_queries.find_nearest_open(place), caches["template_fragments"]
        key = make_template_fragment_key("blank_form", [page_key, get_language(), home.pk, home.revision])
        if html := cache.get(key):
            return HttpResponse(_renew_tokens(html, request))
        response = view(request, slug)
        html = response.text if isinstance(response, HttpResponse) and response.status_code == 200 else ""
        # If two visitors got the same idempotency key, the second call for help could pass for a repeat.
        if {found[2] for found in TOKEN_FIELD.finditer(html)} == TOKEN_NAMES:
            cache.set(key, html, CACHE_SECONDS)
        return response

    return wrapper


def get_blank_receipt(request: HttpRequest, context: dict[str, Any], render: Callable[[], str]) -> str:
    """Return the page that `render` makes from `context`, shared between anonymous visitors with an equal context."""
    page_key = None if request.GET else build_cache_key({**request.META, "REQUEST_METHOD": "GET"})
    if page_key is None:
        return render()
    home = layout.get_request_territory(request)
    key = make_template_fragment_key("blank_receipt", [page_key, get_language(), home.pk, home.revision, context])
    return str(caches["template_fragments"].get_or_set(key, render, CACHE_SECONDS))


def _renew_tokens(html: str, request: HttpRequest) -> str:
    tokens = {"csrfmiddlewaretoken": get_token(request), "key": str(uuid.uuid4()), "stamp": sign_timestamp()}
    return TOKEN_FIELD.sub(lambda found: found[1] + tokens[found[2]], html)
