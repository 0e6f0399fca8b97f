"""Share what thousands of residents need at once after an alert: blank forms and blank receipts."""

import uuid
from collections.abc import Callable
from functools import wraps
from typing import Any

from django.http import HttpRequest, HttpResponse, HttpResponseBase

from boucle.foundation.core import page_cache
from boucle.foundation.core.page_cache.keys import build_cache_key
from boucle.foundation.guard.forms import sign_timestamp
from boucle.foundation.situations.views import layout
from boucle.foundation.territories.queries import revision_cache

View = Callable[[HttpRequest, str], HttpResponseBase]


def cache_blank_form(view: View) -> View:
    """Decorate a territory's `HelpRequestForm` view, so that anonymous visitors share one rendering of the page."""

    @wraps(view)
    def wrapper(request: HttpRequest, slug: str) -> HttpResponseBase:
        response = view(request, slug)
        if isinstance(response, HttpResponse) and build_cache_key(request.META):
            page_cache.mark_blank_form(request, response, layout.get_request_territory(request), _make_tokens)
        return response

    return wrapper


def get_blank_receipt(request: HttpRequest, context: dict[str, Any], render: Callable[[], str]) -> str:
    """Return the page that `render` makes from `context`, shared between anonymous visitors with an equal context."""
    page_key = build_cache_key({**request.META, "REQUEST_METHOD": "GET"})
    if page_key is None:
        return render()
    return revision_cache.get_or_compute(layout.get_request_territory(request), (page_key, repr(context)), render)


def _make_tokens() -> dict[str, str]:
    return {"key": str(uuid.uuid4()), "stamp": sign_timestamp()}
