"""The operational map, and the page of a zone with its impact."""

from typing import Any

from django.contrib import messages
from django.http import Http404, HttpRequest, HttpResponse, HttpResponseBase, JsonResponse
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.during.crisis import queries
from boucle.during.crisis.enums import ZoneKind
from boucle.during.crisis.maps import actions, cascade, follow_up, house_dots, places
from boucle.during.crisis.maps import queries as maps_queries
from boucle.during.crisis.maps.forms import OutageForm, TaskRoleForm, ZoneForm
from boucle.during.crisis.maps.impact import Impact
from boucle.during.crisis.models import Room, Zone
from boucle.during.crisis.teams import queries as teams_queries
from boucle.during.crisis.views import RoomContext, build_room_renderer, room_view
from boucle.during.mutual_aid.calls.views import CampaignForm
from boucle.during.mutual_aid.register import actions as register_actions
from boucle.foundation.core import form_pages, tiles
from boucle.foundation.tasks.models import Task

MAX_FAILURES = 50
MAX_COUNTED_ZONES = 5  # beside the map, because each reads the register


@room_view("GET", "POST")
def operational_map(request: HttpRequest, ctx: RoomContext) -> HttpResponseBase:
    """Show a crisis's map, or record a closed road, a zone or a service that is down."""
    room, territory, data = ctx.room, ctx.room.situation.territory, form_pages.get_post_data(request)
    is_outage = "outage-service" in request.POST
    form = ZoneForm(None if is_outage else data, territory=territory, known=maps_queries.list_known_streets(room))
    outage_form = OutageForm(data if is_outage else None, territory=territory, user=ctx.user)
    posted = outage_form if is_outage else form

    def save(_data: dict[str, Any]) -> Zone:
        zone = actions.create_zone(
            room=room, user=ctx.user, draft=posted.build_draft(), is_public="publish" in request.POST, role=ctx.role
        )
        for warning in form.warnings:
            messages.warning(request, warning)
        return zone

    def get_context() -> dict[str, Any]:
        shown = places.list_places(room, queries.list_unmet_needs(room, ctx.user))
        unlocated = places.list_unlocated(room)
        return {
            "form": form,
            "outage_form": outage_form,
            "zones": _list_zones(room),
            "places": shown,
            "unlocated": unlocated,
            "unlocated_count": sum(each.count for each in unlocated),
            "map": places.build_map(territory, shown, places.list_published_coordinates(room)),
            "shapes": places.list_shapes(shown),
            "outline": reverse("maps:outline", args=[territory.slug]),
        }

    return form_pages.form_page(
        request,
        posted,
        save=save,
        next_url=lambda zone: _redirect_after_creation(request, zone),
        template="crisis/zones/map.html",
        renderer=build_room_renderer(ctx),
        get_context=get_context,
    )


def _list_zones(room: Room) -> list[tuple[Zone, list[str]]]:
    """Return the zones in force, latest first, with who is inside."""
    zones = room.zones.filter(ended_at=None).select_related("notice__contribution").order_by("-pk")
    inhabited = [each for each in zones if each.kind not in (ZoneKind.ROAD, ZoneKind.OUTAGE)][:MAX_COUNTED_ZONES]
    return [(each, _describe_inside(Impact(each)) if each in inhabited else []) for each in zones]


def _describe_inside(impact: Impact) -> list[str]:
    lines = []
    for label, group in ((_("Vulnerable people"), impact.people), (_("Sensitive sites"), impact.sites)):
        text = _("%(label)s: %(count)d, and %(doubts)d not located") if group.unlocated else _("%(label)s: %(count)d")
        if group.inside or group.unlocated:
            lines.append(text % {"label": label, "count": len(group.inside), "doubts": len(group.unlocated)})
    return lines


def _redirect_after_creation(request: HttpRequest, zone: Zone) -> HttpResponse:
    if request.GET.get("back") != "overview":
        return redirect("crisis:zone", zone.room_id, zone.pk)
    text = _("Notice published: “%(title)s”.") if zone.notice_id else _("Recorded, but not published: “%(title)s”.")
    messages.success(request, text % {"title": zone.title})
    return redirect("crisis:board", zone.room_id)


@room_view("GET")
def street_lines(request: HttpRequest, ctx: RoomContext) -> HttpResponseBase:
    """Return the streets of the address base in `box` (south, west, north, east), for a map without a basemap."""
    territory = ctx.room.situation.territory
    try:
        south, west, north, east = map(float, request.GET.get("box", "").split(","))
    except ValueError as error:
        raise Http404 from error
    streets = house_dots.list_streets(territory, tiles.Box(south, west, north, east))
    return JsonResponse({"streets": [street._asdict() for street in streets]})


@room_view("GET", "POST")
def zone_detail(request: HttpRequest, ctx: RoomContext, zone_id: int) -> HttpResponseBase:
    """Show who and what a zone affects, or create the suggested tasks."""
    impact = Impact(get_object_or_404(ctx.room.zones, pk=zone_id), ctx.user)
    form = TaskRoleForm(form_pages.get_post_data(request), initial={"role": ctx.role or _("Crisis team")})

    def get_context() -> dict[str, Any]:
        context: dict[str, Any] = {"zone": impact.zone}
        if impact.zone.ended_at is None:
            context |= _build_impact_context(ctx, impact)
        return context

    return form_pages.form_page(
        request,
        form,
        save=lambda data: actions.create_tasks(impact=impact, user=ctx.user, assignee=data["role"], role=ctx.role),
        success=_("The tasks are created. Check that each has somebody to do it."),
        next_url=reverse("crisis:tasks", args=[ctx.room.pk]),
        template="crisis/zones/zone.html",
        renderer=build_room_renderer(ctx),
        get_context=get_context,
    )


def _build_impact_context(ctx: RoomContext, impact: Impact) -> dict[str, Any]:
    if not queries.is_exercise(ctx.room):
        register_actions.log_view(people=impact.people.inside + impact.people.unlocated, user=ctx.user)
    drafts = follow_up.list_task_drafts(impact, "")
    existing_keys = set(
        Task.objects.filter(form_key__in=[each.form_key for each in drafts]).values_list("form_key", flat=True)
    )
    return {
        "impact": impact,
        "is_outage": impact.zone.kind == ZoneKind.OUTAGE,
        "address_count": impact.addresses.total() if impact.addresses is not None else None,
        "failures": impact.cascade.failures[:MAX_FAILURES],
        "horizon": cascade.HORIZON_HOURS,
        "drafts": [draft for draft in drafts if draft.form_key not in existing_keys],
        "roles": teams_queries.list_roles(ctx.room),
        "can_be_published": actions.can_be_published(impact.zone),
        "map": places.build_zone_map(impact.zone),
    }


@room_view("POST")
def act_on_zone(request: HttpRequest, ctx: RoomContext, zone_id: int) -> HttpResponseBase:
    """Publish a zone, end it, or start welfare calls to its registered people."""
    zone = get_object_or_404(ctx.room.zones, pk=zone_id)
    url = reverse("crisis:zone", args=[ctx.room.pk, zone.pk])

    def act() -> str:
        if "end" in request.POST:
            actions.end_zone(zone=zone, user=ctx.user, role=ctx.role)
            messages.success(request, _("Ended: “%(title)s”.") % {"title": zone.title})
            return reverse("crisis:people" if zone.kind == ZoneKind.EVACUATED else "crisis:map", args=[ctx.room.pk])
        if "publish" in request.POST:
            actions.publish_zone(zone=zone, user=ctx.user, role=ctx.role)
        elif "call" in request.POST:
            script = str(CampaignForm.base_fields["script"].initial)
            with_unlocated = "unlocated" in request.POST
            campaign = actions.start_calls(
                impact=Impact(zone), user=ctx.user, script=script, with_unlocated=with_unlocated
            )
            if campaign.situation_id != ctx.room.pk:  # they were all waiting in another crisis's calls
                return reverse("mutual_aid:campaign", args=[campaign.pk])
            return reverse("crisis:people", args=[ctx.room.pk])
        return url

    saved = form_pages.run_with_message(request, "", act)
    return redirect(saved.result if saved else url)
