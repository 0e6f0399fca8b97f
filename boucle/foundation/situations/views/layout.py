"""View helpers for the page layout: its territory and situation, its tabs and its base template."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any, cast

from django.http import Http404, HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import render

from boucle.foundation.core import page_cache
from boucle.foundation.core.shortcuts import or_404
from boucle.foundation.situations import queries
from boucle.foundation.situations.enums import PUBLIC_NATURES
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.models import Territory

PUBLIC_LAYOUT, STAFF_LAYOUT = "site/base.html", "site/work.html"


class PageRequest(HttpRequest):
    territory: Territory | None
    situation: Situation | None
    locality: Territory | None  # what the page is about, such as a commune of the territory; it selects the banner
    home: Territory | None  # the territory that the layout's links lead to; looked up if no view set it


@dataclass(frozen=True)
class PageTab:
    label: Any  # lazy translation
    url: str
    is_current: bool


def build_tabs(request: HttpRequest, links: Sequence[tuple[Any, str]], default: str = "") -> list[PageTab]:
    """Turn (label, URL) pairs into tabs. The current tab is the one whose URL is the longest prefix of the path."""
    current = max((url for _label, url in links if request.path.startswith(url)), key=len, default=default)
    return [PageTab(label, url, url == current) for label, url in links]


def get_open_territory_or_404(slug: str) -> Territory:
    """Return the territory with this slug, provided that it is open, which means that it has its own site."""
    place = territories_queries.find_by_slug(slug)
    if place is None or not place.is_open:
        raise Http404
    return place


def find_covered_territory(slug: str) -> Territory | None:
    """Find a territory by slug, provided that it is open or lies inside an open territory."""
    place = territories_queries.find_by_slug(slug)
    return place if place is not None and territories_queries.find_nearest_open(place).is_open else None


def set_page_context(
    request: HttpRequest, place: Territory | None, situation: Situation | None, *, locality: Territory | None = None
) -> None:
    page_request = cast(PageRequest, request)
    page_request.territory, page_request.situation, page_request.locality = place, situation, locality or place


def set_nearest_page_context(request: HttpRequest, place: Territory) -> Territory:
    """Set the page's territory to the nearest open territory that contains `place`, and return that territory."""
    nearest = territories_queries.find_nearest_open(place)
    set_page_context(request, nearest, queries.get_current_situation(nearest), locality=place)
    cast(PageRequest, request).home = nearest if nearest.is_open else None
    return nearest


def enter_territory(request: HttpRequest, slug: str) -> Territory:
    """Return the open territory with this slug, or raise Http404. Also set it as the page's territory."""
    return set_nearest_page_context(request, get_open_territory_or_404(slug))


def cache_if_anonymous(request: HttpRequest, response: HttpResponse) -> HttpResponseBase:
    """Cache the response for anonymous visitors until its territory's revision changes."""
    return page_cache.mark_public_if_anonymous(request, response, get_request_territory(request))


def is_exercise_or_test(nature: str) -> bool:
    return nature not in PUBLIC_NATURES


def render_page(request: HttpRequest, template: str, context: dict[str, Any], *, status: int = 200) -> HttpResponse:
    base_template = STAFF_LAYOUT if request.user.is_authenticated else PUBLIC_LAYOUT
    return render(request, template, {"base_template": base_template, **context}, status=status)


def get_request_territory(request: HttpRequest) -> Territory:
    # The page context must already be set.
    territory = cast(PageRequest, request).territory
    assert territory is not None
    return territory


def get_requested_situation(territory: Territory, slug: str) -> Situation | None:
    """Return the situation with this slug, or the current one if the slug is empty. Raise Http404 if unknown."""
    if not slug:
        return queries.get_current_situation(territory)
    return or_404(queries.find_by_slug(territory, slug) if "\x00" not in slug else None)
