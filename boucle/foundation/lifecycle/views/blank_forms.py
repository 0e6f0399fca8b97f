"""Cache what thousands of residents need at once after an alert: blank forms, blank receipts and their context."""

import re
import threading
import uuid
from collections.abc import Callable
from functools import wraps
from typing import Any

from django.core.cache import caches
from django.core.cache.utils import make_template_fragment_key
from django.db.models import Model
from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.middleware.csrf import get_token
from django.utils.translation import get_language

from boucle.foundation.core import fast_select
from boucle.foundation.core.page_cache.keys import build_cache_key
from boucle.foundation.core.page_cache.pages import IS_RUSH
from boucle.foundation.guard.forms import sign_timestamp
from boucle.foundation.situations.views import layout
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.models import Territory

CACHE_SECONDS = 30  # a change in the territory ends it at once, except in a rush
BLANK_FORM = "boucle.blank_form"  # in the environ: the page, which the server may give to other anonymous visitors
TOKEN_NAMES = {"csrfmiddlewaretoken", "key", "stamp"}
TOKEN_FIELD = re.compile(rf'(<input type="hidden" name="({"|".join(TOKEN_NAMES)})" value=")[^"]*')

View = Callable[[HttpRequest, str], HttpResponseBase]


def cache_blank_form(view: View) -> View:
    """Decorate a territory's `HelpRequestForm` view, so that anonymous visitors share one rendering of the page.

    Each visitor still gets a new CSRF token, idempotency key and timestamp.
    """

    rendering = threading.Lock()  # or each thread would render the page when it expires

    @wraps(view)
    def wrapper(request: HttpRequest, slug: str) -> HttpResponseBase:
        page_key = None if request.GET else build_cache_key(request.META)
        place = territories_queries.find_by_slug(slug) if page_key else None
        if place is None:
            return view(request, slug)
        home = territories_queries.find_nearest_open(place)
        key = make_template_fragment_key("blank_form", [page_key, get_language(), home.pk])
        if html := _find_page(request, key, home):
            return _share(html, request)
        with rendering:
            if html := _find_page(request, key, home):
                return _share(html, request)
            response = view(request, slug)
            html = response.text if isinstance(response, HttpResponse) and response.status_code == 200 else ""
            # If two visitors got the same idempotency key, the second call for help could pass for a repeat.
            if {found[2] for found in TOKEN_FIELD.finditer(html)} == TOKEN_NAMES:
                request.META[BLANK_FORM] = _keep_page(key, home, html)
            return response

    return wrapper


def share_reads(*models: type[Model]) -> Callable[[View], View]:
    """Decorate a territory's view with `read_once`. In a rush, requests share rows until the territory changes."""

    def decorate(view: View) -> View:
        @wraps(view)
        @fast_select.read_once(Territory)
        def wrapper(request: HttpRequest, slug: str) -> HttpResponseBase:
            place = territories_queries.find_by_slug(slug) if request.META.get(IS_RUSH) else None
            with fast_select.read_once(
                *models, version=(place.pk, place.revision) if place and place.is_open else None
            ):
                return view(request, slug)

        return wrapper

    return decorate


def get_blank_receipt(request: HttpRequest, context: dict[str, Any], render: Callable[[], str]) -> str:
    """Return the page that `render` makes from `context`, shared between anonymous visitors with an equal context."""
    page_key = None if request.GET else build_cache_key({**request.META, "REQUEST_METHOD": "GET"})
    if page_key is None:
        return render()
    home = layout.get_request_territory(request)
    key = make_template_fragment_key("blank_receipt", [page_key, get_language(), home.pk, context])
    return _find_page(request, key, home) or _keep_page(key, home, render())


def _find_page(request: HttpRequest, key: str, home: Territory) -> str:
    revision, html = caches["template_fragments"].get(key, (0, ""))
    return str(html) if revision == home.revision or request.META.get(IS_RUSH) else ""


def _keep_page(key: str, home: Territory, html: str) -> str:
    caches["template_fragments"].set(key, (home.revision, html), CACHE_SECONDS)
    return html


def _share(html: str, request: HttpRequest) -> HttpResponse:
    request.META[BLANK_FORM] = html
    return HttpResponse(renew_tokens(html, request))


def renew_tokens(html: str, request: HttpRequest) -> str:
    tokens = {"csrfmiddlewaretoken": get_token(request), "key": str(uuid.uuid4()), "stamp": sign_timestamp()}
    return TOKEN_FIELD.sub(lambda found: found[1] + tokens[found[2]], html)
