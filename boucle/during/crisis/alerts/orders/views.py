"""The pages that give, change and end an order. Each leads to the approval of its alert."""

from dataclasses import replace
from typing import Any

from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods

from boucle.during.crisis.alerts import initial_data, queries
from boucle.during.crisis.alerts.actions import publication
from boucle.during.crisis.alerts.engine import phrases
from boucle.during.crisis.alerts.orders import proposals
from boucle.during.crisis.alerts.orders.forms import NO_SHELTER, RESPONSES, OrderForm, ReturnForm
from boucle.during.crisis.enums import ORDER_KINDS
from boucle.during.crisis.maps.queries import select_ready_areas
from boucle.during.crisis.models import PublicAlert, Zone
from boucle.during.crisis.views import RoomContext, build_page_context, get_room_context, room_view
from boucle.during.crisis.zones import actions as zones_actions
from boucle.during.crisis.zones import follow_up
from boucle.during.crisis.zones.impact import Impact
from boucle.foundation.lifecycle.views import form_actions

FORM_METHODS = ["GET", "HEAD", "POST"]


@require_http_methods(FORM_METHODS)
@room_view
def give_order(request: HttpRequest, number: int) -> HttpResponseBase:
    """Order an area to evacuate or to shelter in place.

    `?kind=<kind>` preselects which, and `?ready=<key>` starts from a plan's preset message.
    """
    ctx = get_room_context(request, number)
    message = initial_data.find_preset_message(ctx.room, request.GET.get("ready", ""))
    initial = initial_data.build_new_initial(ctx.room, message)
    if request.GET.get("kind") in RESPONSES:
        initial["kind"] = request.GET["kind"]
    prepared = list(select_ready_areas(ctx.room.situation.territory).values_list("pk", flat=True)[:2])
    if len(prepared) == 1:
        initial["hazard_zone"] = prepared[0]
    return _order_page(
        request,
        ctx,
        initial=initial,
        save=lambda data: publication.create_alert(room=ctx.room, user=ctx.user, draft=data["draft"]),
        can_cover_commune=True,
    )


@require_http_methods(FORM_METHODS)
@room_view
def change_order(request: HttpRequest, number: int, zone_id: int) -> HttpResponseBase:
    """Widen an order, change its shelter or renew its alert. An order that has no alert gets one."""
    ctx = get_room_context(request, number)
    zone = _get_order_or_404(ctx, zone_id)
    if zone.ended_at is not None:
        return redirect("crisis:zone", number, zone.pk)
    return show_change_form(request, ctx, zone, queries.find_order_alert(zone))


def show_change_form(request: HttpRequest, ctx: RoomContext, zone: Zone, follows: PublicAlert | None) -> HttpResponse:
    if follows is None:
        initial = (
            initial_data.build_blank_initial(ctx.room) | follow_up.build_alert_initial(Impact(zone)) | {"ready": []}
        )
    else:
        shelter = proposals.Proposal(zone.kind, zone.shelter_id)
        initial = _build_initial(initial_data.build_update_initial(follows), shelter)
    return _order_page(
        request,
        ctx,
        zone=zone,
        follows=follows,
        initial=initial,
        save=lambda data: publication.create_alert(room=ctx.room, user=ctx.user, draft=data["draft"], follows=follows),
    )


def edit_order(
    request: HttpRequest, ctx: RoomContext, alert: PublicAlert, proposal: proposals.Proposal
) -> HttpResponse:
    return _order_page(
        request,
        ctx,
        zone=alert.zone if alert.follows else None,
        follows=alert.follows,
        initial=_build_initial(initial_data.build_edit_initial(alert), proposal),
        save=lambda data: publication.update_alert(alert=alert, user=ctx.user, draft=data["draft"], seen=data["seen"]),
    )


def _build_initial(initial: dict[str, Any], proposal: proposals.Proposal) -> dict[str, Any]:
    """The form adds the order's instruction and its shelter itself, so they are taken out of the alert's steps."""
    shelter = NO_SHELTER
    if proposal.refuge_id:
        shelter = f"refuge-{proposal.refuge_id}"
    elif proposal.shelter_id:
        shelter = f"shelter-{proposal.shelter_id}"
    steps = phrases.list_order_steps(initial["event"], RESPONSES[proposal.kind])
    ready = [each for each in initial["ready"] if each not in steps]
    return initial_data.without_shelters(initial) | {"kind": proposal.kind, "shelter": shelter, "ready": ready}


def _order_page(
    request: HttpRequest, ctx: RoomContext, *, initial: dict[str, Any], zone: Zone | None = None, **options: Any
) -> HttpResponse:
    return form_actions.form_page(
        request,
        OrderForm,
        title=_("Widen or change the order") if zone else _("Evacuate or shelter in place"),
        form_options={"initial": initial, "room": ctx.room, "zone": zone},
        next_url=lambda alert: reverse("crisis:alert", args=[ctx.room.pk, alert.pk]),
        template="crisis/alerts/order_form.html",
        **options,
        **build_page_context(ctx),
    )


@require_http_methods(FORM_METHODS)
@room_view
def end_order(request: HttpRequest, number: int, zone_id: int) -> HttpResponseBase:
    """Show who is not accounted for, then end an order, for all its area or for some of its streets."""
    ctx = get_room_context(request, number)
    zone = _get_order_or_404(ctx, zone_id)
    if zone.ended_at is not None:
        return redirect("crisis:zone", number, zone.pk)
    follows = queries.find_order_alert(zone)
    form = ReturnForm(form_actions.get_post_data(request), zone=zone, can_split=follows is not None)

    def save(data: dict[str, Any]) -> str:
        if follows is None:
            zones_actions.end_zone(zone=zone, user=ctx.user, role=ctx.role)
            return reverse("crisis:people", args=[number])
        draft = replace(publication.build_cancel_draft(follows, form.list_kept_streets()), uid=data["form_key"])
        alert = publication.create_alert(room=ctx.room, user=ctx.user, draft=draft, follows=follows, is_end=True)
        return reverse("crisis:alert", args=[number, alert.pk])

    return form_actions.form_page(
        request,
        form,
        title=_("Order the return home") if zone.is_evacuation else _("Lift the order"),
        save=save,
        next_url=str,
        template="crisis/alerts/return_form.html",
        zone=zone,
        follows=follows,
        **build_page_context(ctx),
    )


def _get_order_or_404(ctx: RoomContext, zone_id: int) -> Zone:
    return get_object_or_404(ctx.room.zones, pk=zone_id, kind__in=ORDER_KINDS)
