"""Where a page's reader stands: an open territory and its situation, which the frame of every page shows."""

from typing import Any, cast

from django.http import Http404, HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import render

from boucle.foundation.core import ready
from boucle.foundation.situations import queries
from boucle.foundation.situations.enums import PUBLIC_NATURES
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories import queries as territories
from boucle.foundation.territories.models import Territory

PUBLIC_FRAME, WORK_FRAME = "site/base.html", "site/work.html"


class Standing(HttpRequest):
    """A request whose frame knows where it is."""

    territory: Territory | None
    situation: Situation | None
    home: Territory | None  # the open territory where the frame's links lead; looked for when no view said it


def open_territory(slug: str) -> Territory:
    """Raises Http404 for one that is not open."""
    place = territories.by_slug(slug)
    if place is None or not place.is_open:
        raise Http404
    return place


def find_covered_territory(slug: str) -> Territory | None:
    """A territory that is open, or lies in an open one: its residents guess its address."""
    place = territories.by_slug(slug)
    return place if place is not None and territories.open_around(place).is_open else None


def stand(request: HttpRequest, place: Territory | None, situation: Situation | None) -> None:
    """Tells the frame of the page where it is; None: outside any territory."""
    framed = cast(Standing, request)
    framed.territory, framed.situation = place, situation


def dress(request: HttpRequest, place: Territory) -> Territory:
    """The same for the closest open territory around a place, and what happens there now."""
    here = territories.open_around(place)
    stand(request, here, queries.current(here))
    cast(Standing, request).home = here if here.is_open else None
    return here


def enter_territory(request: HttpRequest, slug: str) -> Territory:
    """The open territory of an address, which frames the page. Raises Http404 for one that is not open."""
    return dress(request, open_territory(slug))


def share_page(request: HttpRequest, response: HttpResponse) -> HttpResponseBase:
    """Kept as long as the territory that it stands in does not move, see ready.shared."""
    return ready.shared(request, response, find_place(request))


def is_trial(nature: str) -> bool:
    """Of an exercise or a test: what the public does not live."""
    return nature not in PUBLIC_NATURES


def render_page(request: HttpRequest, template: str, context: dict[str, Any], *, status: int = 200) -> HttpResponse:
    """On the work side for whoever is signed in: their duties and what was just done stand above."""
    frame = WORK_FRAME if request.user.is_authenticated else PUBLIC_FRAME
    return render(request, template, {"frame": frame, **context}, status=status)


def find_place(request: HttpRequest) -> Territory:
    """Of a request that stands somewhere."""
    territory = cast(Standing, request).territory
    assert territory is not None
    return territory
