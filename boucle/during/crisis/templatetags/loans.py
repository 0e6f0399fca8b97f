"""Cards of what the communes of a group offer, ask for and lend each other."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from typing import Any

from django import template
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import ngettext, pgettext

from boucle.before.town.models import Refuge
from boucle.during.crisis import rules
from boucle.during.crisis.enums import RequestStepKind as Kind
from boucle.during.crisis.enums import ZoneKind
from boucle.during.crisis.maps.impact import Impact
from boucle.during.crisis.models import ResourceRequest, Room, Zone
from boucle.during.crisis.models.neighbour_sites import PLACES
from boucle.during.crisis.neighbour_sites import offers, queries
from boucle.during.crisis.queries import find_lending_group, is_exercise
from boucle.during.crisis.shelters import queries as shelters_queries
from boucle.foundation.core import formatting
from boucle.foundation.situations.enums import PUBLIC_NATURES
from boucle.foundation.territories.enums import GroupAccess, Level
from boucle.foundation.territories.models import Territory

MAX_NEAREST = 6
TONES: dict[str, str] = {Kind.ASKED: "warning", Kind.ACCEPTED: "success", Kind.REFUSED: "warning"}

register = template.Library()


@dataclass(frozen=True, kw_only=True)
class Line:
    title: str
    detail: str = ""
    status: str = ""
    tone: str = ""
    icon: str = "house"
    href: str = ""
    action: str = ""
    action_url: str = ""


@register.inclusion_tag("crisis/neighbour_sites/offers.html", takes_context=True)
def room_offers(context: template.Context, room: Room, request_type: str) -> dict[str, Any]:
    """List what a room may ask for. `variety` is "places" or "means"."""
    territory = room.situation.territory
    is_for_places = request_type == PLACES
    group = None if room.situation.is_closed else find_lending_group(territory)
    if group is None:
        return {}
    listed = offers.list_offers(territory, is_played=is_exercise(room), is_for_places=is_for_places)
    can_ask = rules.can_publish(room, context["user"])
    return {
        "room": room,
        "title": _("Shelters offered in the group") if is_for_places else _("Offered in the group"),
        "icon": "house" if is_for_places else "truck",
        "nearest": listed[:MAX_NEAREST],
        "others": listed[MAX_NEAREST:],
        "evacuated": list_evacuated_offers(listed, is_exercise(room)),
        "can_ask": can_ask,
        "can_ask_group": can_ask and group != territory,
        "suffix": f"?variety={PLACES}" if is_for_places else "",
    }


@register.simple_tag
def list_evacuated_offers(listed: Sequence[offers.Offer], is_played: bool) -> list[Refuge]:
    """Return the refuges that lie under an order to leave: a real one, or that of a running exercise."""
    refuges = [each.record for each in listed if isinstance(each.record, Refuge)]
    towns = {each.town_id for each in refuges}
    zones = Zone.objects.filter(kind=ZoneKind.EVACUATED, ended_at=None)
    zones = zones.filter(room__situation__territory__inward__inside__outward__outside__in=towns).distinct()
    if is_played:
        zones = zones.filter(room__situation__closed_at=None).exclude(room__situation__nature__in=PUBLIC_NATURES)
    else:
        zones = zones.filter(room__situation__nature__in=PUBLIC_NATURES)
    impacts = [Impact(zone) for zone in zones.select_related("room__situation__territory")]
    return [refuge for refuge in refuges if any(each.judge(refuge.location) for each in impacts)]


@register.inclusion_tag("crisis/neighbour_sites/loans.html")
def room_loans(room: Room, request_type: str) -> dict[str, Any]:
    """List a room's open requests, and the answers that it has yet to read. `variety` is "places" or "means"."""
    requests = queries.select_requests(room.situation.territory, room).filter(queries.IS_OPEN | queries.NEEDS_READING)
    url = reverse("crisis:room_neighbour_sites", args=[room.pk])
    lines = [
        replace(_build_line(each, f"{each.name} ({each.quantity})"), detail=_describe_party(each), href=url)
        for each in requests
        if each.is_for_places == (request_type == PLACES)
    ]
    return {"title": _("Requests and loans"), "lines": lines}


def _describe_party(request: ResourceRequest) -> str:
    label = _("For %(place)s") if request.is_incoming else _("From %(place)s")
    return label % {"place": request.party.name}


def _build_line(request: ResourceRequest, title: str) -> Line:
    status = request.get_state_display()
    if request.state == Kind.ASKED:
        status = _("No answer since %(time)s") % {"time": formatting.format_compact_datetime(request.created_at)}
    icon = "house" if request.is_for_places else "truck"
    return Line(title=title, status=status, tone=TONES.get(request.state, ""), icon=icon)


@register.inclusion_tag("crisis/neighbour_sites/loans.html")
def hosted_shelters(territory: Territory, is_played: bool | None = None) -> dict[str, Any]:
    """List the shelters that a territory runs for another's crisis. By default, those of exercises too."""
    hosted = shelters_queries.select_hosted(territory).filter(shelters_queries.IS_IN_USE)
    lines = [
        Line(
            title=each.name,
            detail=f"{each.room.situation.territory.name} · {shelters_queries.format_occupancy(each)}",
            status=_("EXERCISE") if is_exercise(each.room) else "",
            href=reverse("crisis:hosted_shelter", args=[territory.slug, each.pk]),
        )
        for each in hosted
        if is_played in (None, is_exercise(each.room))
    ]
    return {"title": _("Shelters that you run for others"), "lines": lines}


@register.inclusion_tag("crisis/neighbour_sites/loans.html", takes_context=True)
def group_requests(context: template.Context, group: Territory, is_played: bool = False) -> dict[str, Any]:
    """List the requests of a group's communes: real ones, or those of exercises. No note is shown."""
    requests = [] if group.level == Level.COMMUNE else list(queries.select_group_requests(group, is_played=is_played))
    if not requests:
        return {}
    can_decide = rules.can_manage(group, context["user"])
    pool = offers.list_pool(group, is_played=is_played) if any(map(queries.is_unassigned, requests)) else []
    lines = [_build_group_line(each, group, pool) for each in requests]
    return {
        "title": _("Requests of the communes"),
        "lines": lines if can_decide else [replace(each, action="") for each in lines],
    }


def _build_group_line(request: ResourceRequest, group: Territory, pool: list[offers.Offer]) -> Line:
    borrower = request.partner
    lender = request.territory
    assert borrower is not None
    may_read = request.record is not None or borrower.group_access >= GroupAccess.NAMES  # else it was typed
    what = request.name if may_read else _describe_variety(request)
    title = _("%(what)s (%(count)d) for %(place)s") % {"what": what, "count": request.quantity, "place": borrower.name}
    line = replace(_build_line(request, title), detail=_("From %(place)s") % {"place": lender.name})
    if queries.is_unassigned(request) and lender == group:
        url = reverse("crisis:assign_request", args=[group.slug, request.pk])
        detail = _describe_pool([each for each in offers.rank(pool, borrower) if each.variety == request.variety])
        return replace(line, detail=detail, action=pgettext("request", "Assign"), action_url=url)
    if request.state == Kind.ASKED and (lender == group or lender.group_access == GroupAccess.ACT):
        return replace(line, action=pgettext("request", "Answer"), action_url=queries.build_url(request))
    return line


def _describe_variety(request: ResourceRequest) -> str:
    """A pump's category alone would read as a request for water."""
    variety = request.get_variety_display()
    return (
        variety.capitalize()
        if request.is_for_places
        else _("A resource of the category “%(name)s”") % {"name": variety}
    )


def _describe_pool(ranked: list[offers.Offer]) -> str:
    count = sum(each.free or 0 for each in ranked)
    if not count:
        return _("Quantity not known") if any(each.free is None for each in ranked) else _("none available")
    available = ngettext("%(count)s available", "%(count)s available", count) % {"count": count}
    return " · ".join(filter(None, [available, formatting.format_distance(ranked[0].metres)]))
