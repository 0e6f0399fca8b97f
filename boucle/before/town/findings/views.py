"""The page on which a town answers the suggestions from public data."""

from itertools import groupby

from django.contrib import messages
from django.db.models import Q
from django.http import HttpResponseBase
from django.shortcuts import redirect, render
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.before.town import views
from boucle.before.town.enums import FindingKind
from boucle.before.town.exposure import views as exposure_views
from boucle.before.town.findings import actions, display, engine, queries
from boucle.before.town.findings.queries import State
from boucle.commons.maps.queries import drawing
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.situations.enums import Hazard
from boucle.foundation.territories.enums import LoadStatus
from boucle.foundation.territories.models import DatasetLoad, Territory

MAX_LINES = 150  # the next ones appear once these are answered
HEADINGS = {
    FindingKind.FLOOD_ZONE: gettext_lazy("Flood zones"),
    FindingKind.PLAN: gettext_lazy("Risk prevention plans (PPR)"),
    **dict.fromkeys(engine.SERVICES, gettext_lazy("Town hall and emergency services")),
    **dict.fromkeys(queries.STAKE_TYPES, gettext_lazy("Sensitive sites")),
    FindingKind.HALL: gettext_lazy("Halls that could be shelters"),
}


def _build_lines(town: Territory) -> tuple[list[display.Line], list[display.Line]]:
    """Return the lines to answer, and those set aside."""
    lines = display.build_lines(town, queries.list_suggestions(town))
    aside = [each for each in lines if each.suggestion.state == State.ASIDE]
    return [each for each in lines if each.suggestion.state != State.ASIDE], aside


@member_view("GET", "POST")
def suggestion_list(request: MemberRequest, slug: str) -> HttpResponseBase:
    """Show what public data suggests, or save what was ticked."""
    town = views.get_town(request, slug)
    if request.method == "POST":
        return _save_choices(request, town)
    pending, aside = _build_lines(town)
    shown = pending[:MAX_LINES]
    loads = DatasetLoad.objects.filter(Q(commune=None) | Q(commune=town))
    context = {
        "place": town,
        "groups": [(title, list(own)) for title, own in groupby(shown, lambda each: HEADINGS[each.suggestion.kind])],
        "aside": aside[: 3 * MAX_LINES],
        "later_count": len(pending) - len(shown),
        "hazards": Hazard.list_local(),
        "has_map": any(each.mark for each in shown),
        "is_loading": loads.filter(status__in=(LoadStatus.QUEUED, LoadStatus.RUNNING)).exists(),
    }
    return render(request, "town/suggestions.html", context)


def _save_choices(request: MemberRequest, town: Territory) -> HttpResponseBase:
    shown = (each for each in " ".join(request.POST.getlist("shown")).split() if each.isdecimal() and len(each) < 19)
    choices = {int(each): request.POST.get(f"line{each}", "") for each in shown}
    count = actions.answer_suggestions(town=town, user=request.user, choices=choices)
    messages.success(request, _("Your choices are saved. Added or updated: %(count)d.") % {"count": count})
    return redirect("town:suggestions" if queries.list_pending(town) else "town:overview", town.slug)


@member_view("GET")
def map_image(request: MemberRequest, slug: str) -> HttpResponseBase:
    """Return the map of the suggestions as SVG."""
    town = views.get_town(request, slug)
    marked = [each for each in _build_lines(town)[0][:MAX_LINES] if each.mark]
    zones = [
        drawing.Area(each.facts["name"], "", each.suggestion.findings[0].geometry or {})
        for each in marked
        if each.mark.isalpha()
    ]
    places = [(each.facts["name"], "", tuple(each.facts["point"])) for each in marked if each.mark.isdecimal()]
    return exposure_views.send_map(drawing.draw_map(town, zones, places))
