"""The page of whom an order has not reached."""

from typing import Any

from django.http import HttpRequest, HttpResponseBase
from django.shortcuts import get_object_or_404
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.during.crisis.enums import ORDER_KINDS
from boucle.during.crisis.models import Zone
from boucle.during.crisis.people.actions import street_sharing
from boucle.during.crisis.people.forms.reach import ShareStreetsForm
from boucle.during.crisis.people.reach import Reach, Result
from boucle.during.crisis.teams import queries as teams_queries
from boucle.during.crisis.views import RoomContext, build_room_renderer, room_view
from boucle.foundation.core import form_pages


@room_view("GET", "POST")
def show_reach(request: HttpRequest, ctx: RoomContext, zone_id: int) -> HttpResponseBase:
    """Show whom an order has reached, by channel and by street. POST shares the other streets between teams."""
    zone = get_object_or_404(ctx.room.zones, pk=zone_id, kind__in=ORDER_KINDS)
    names = [each.name for each in teams_queries.select_teams(ctx.room.situation)]
    return form_pages.form_page(
        request,
        ShareStreetsForm(form_pages.get_post_data(request), teams=names),
        save=lambda data: street_sharing.share_streets(zone=zone, user=ctx.user, **data),
        success=_("Streets given."),
        next_url=reverse("crisis:field_staff", args=[ctx.room.pk]),
        template="crisis/people/reach.html",
        renderer=build_room_renderer(ctx),
        get_context=lambda: _describe(zone),
    )


def _describe(zone: Zone) -> dict[str, Any]:
    reach = Reach(zone)
    owners = {street: team.name for team in teams_queries.select_teams(reach.situation) for street in team.streets}
    return {
        "zone": zone,
        "reach": reach,
        "results": Result.labels,
        "streets": [(each, owners.get(each.name, "")) for each in reach.streets],
        "can_share": zone.is_evacuation and not zone.ended_at and bool(street_sharing.list_unshared(reach)),
    }
