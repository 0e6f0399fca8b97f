"""The home of a territory, and the way to one."""

from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import render
from django.views.decorators.http import require_safe

from boucle.commons.search.counts import overview
from boucle.during.initiatives.queries import listing
from boucle.during.watch.checking.notices import listing as notices
from boucle.during.watch.sources import coverage
from boucle.foundation.core import ready
from boucle.foundation.situations import queries as situations
from boucle.foundation.situations.models import Situation
from boucle.foundation.situations.views import standing
from boucle.foundation.territories import queries as territories
from boucle.foundation.territories.models import Territory
from boucle.site import queries

LATEST = 3  # of the fiches, and of what was checked
LONGEST_SEARCH = 200


@require_safe
def show_way_in(request: HttpRequest) -> HttpResponse:
    """The only open territory; else the choice of one; else how to start."""
    opened = list(territories.open_territories())
    if not opened:
        return render(request, "site/start.html")
    if len(opened) == 1:
        return show_home(request, opened[0])
    return choose(request, opened)


@require_safe
def territory(request: HttpRequest, slug: str) -> HttpResponse:
    place = standing.find_covered_territory(slug)
    if place is None:
        raise Http404
    return show_home(request, place)


def choose(request: HttpRequest, opened: list[Territory]) -> HttpResponse:
    typed = request.GET.get("ou", "").strip()[:LONGEST_SEARCH]
    known = {"opened": opened, "typed": {"ou": typed}, "places": queries.find_open_places(typed) if typed else []}
    return render(request, "site/choose.html", known)


def show_home(request: HttpRequest, visited: Territory) -> HttpResponse:
    """`?situation=` shows another situation than the current one: an exercise is only reached in this way.

    A commune that is not open gets the home of the territory around it, with the situations that concern it."""
    place = territories.open_around(visited)
    going_on = situations.list_overlapping(visited)
    asked = request.GET.get("situation", "")
    situation = pick(place, asked) if asked or going_on else None
    standing.stand(request, place, situation)
    is_apart = situation is not None and standing.is_trial(situation.nature)
    context = {
        "shows_alerts": True,  # with what to do, below: the frame need not name them
        "menu_folder": "boucle.during",
        "figures": overview.count_everything(place, situation),
        "themes": overview.count_themes(place, situation),
        "latest": listing.number_rows(overview.list_latest(place, situation, limit=LATEST)),
        "checked": [] if is_apart else notices.list_latest(place, LATEST),
        "kept": situation.slug if situation and asked else "",
        "others": [] if is_apart else [each for each in going_on if each != situation],
        "accepts_reports": bool(going_on),
        "coverage": coverage.get_coverage(place),
    }
    return ready.public(render(request, "site/home.html", context), place)


def pick(place: Territory, asked: str) -> Situation | None:
    if not asked:
        return situations.current(place)
    situation = situations.by_slug(place, asked) if "\x00" not in asked else None
    if situation is None:
        raise Http404
    return situation
