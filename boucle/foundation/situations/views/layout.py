"""View helpers for the page layout: its territory and situation, its tabs and its base template."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any, cast

from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import render

from boucle.foundation.core import languages, page_cache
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


@dataclass(frozen=True)
class PageTab:
    label: Any  # lazy translation
    url: str
    is_current: bool


def build_tabs(request: HttpRequest, links: Sequence[tuple[Any, str]], default: str = "") -> list[PageTab]:
    """Turn (label, URL) pairs into tabs. The current tab is the one whose URL is the longest prefix of the path."""
    current = max((url for _label, url in links if request.path.startswith(url)), key=len, default=default)
    return [PageTab(label, url, url == current) for label, url in links]


def find_served_territory(slug: str) -> Territory | None:
    place = territories_queries.find_by_slug(slug)
    return place if place is not None and territories_queries.is_served(place) else None


def find_visitor_commune(request: HttpRequest) -> Territory | None:
    """Return the commune from whose pages a visitor reached one that the whole group shares, such as a listing."""
    return find_served_territory(request.GET.get("commune", ""))


def get_served_territory_or_404(slug: str) -> Territory:
    return or_404(find_served_territory(slug))


def get_group_or_404(slug: str) -> Territory:
    """Return the territory whose pooled lists are shown under this slug. See `enter_group`."""
    return territories_queries.find_group(get_served_territory_or_404(slug))


def set_page_context(
    request: HttpRequest, place: Territory | None, situation: Situation | None, *, locality: Territory | None = None
) -> None:
    page_request = cast(PageRequest, request)
    page_request.territory = place
    page_request.situation = situation
    page_request.locality = about = locality or place
    if about is not None:
        set_page_language(request, about)


def set_page_language(request: HttpRequest, place: Territory) -> None:
    """Use the words of this place's country, and its language unless the visitor has chosen. For files too."""
    languages.update_page(request, country=place.national, commune_language=place.own_language)


def set_page_territory(request: HttpRequest, place: Territory) -> None:
    """Give the page the name, the links and the current situation of `place`."""
    set_page_context(request, place, queries.get_current_situation(place))


def set_page_situation(request: HttpRequest, situation: Situation | None) -> None:
    """Replace the page's current situation with one that the visitor chose, if any."""
    if situation is not None:
        cast(PageRequest, request).situation = situation


def enter_territory(request: HttpRequest, slug: str) -> Territory:
    """Return the served territory with this slug, or raise Http404. Also set it as the page's territory."""
    place = get_served_territory_or_404(slug)
    set_page_territory(request, place)
    return place


def enter_group(request: HttpRequest, slug: str) -> Territory:
    """Like `enter_territory`, for what the communes of a group pool, such as their library. Return the group.

    The page stays that of the commune, so its template builds links from `territory`.
    """
    return territories_queries.find_group(enter_territory(request, slug))


def cache_if_anonymous(request: HttpRequest, response: HttpResponse) -> HttpResponseBase:
    """Cache the response for anonymous visitors until anything changes in the group of the page's territory."""
    group = territories_queries.find_group(get_request_territory(request))
    return page_cache.mark_public_if_anonymous(request, response, group)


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
