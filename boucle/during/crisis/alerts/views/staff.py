"""Staff views of a room's alerts: entrance, list, form, detail, approval and download."""

from typing import Any

from django.http import Http404, HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.before.plans.entries.presets import PresetMessage
from boucle.during.crisis.alerts import (
    approvers,
    display,
    evacuations,
    exports,
    initial_data,
    named_shelters,
    queries,
)
from boucle.during.crisis.alerts.actions import publication
from boucle.during.crisis.alerts.engine import phrases
from boucle.during.crisis.alerts.forms import AlertForm, ApprovalForm
from boucle.during.crisis.alerts.subscribers import queries as subscribers_queries
from boucle.during.crisis.enums import CapMessageType, ZoneKind
from boucle.during.crisis.instructions import responses
from boucle.during.crisis.maps import follow_up
from boucle.during.crisis.maps.impact import Impact
from boucle.during.crisis.models import PublicAlert
from boucle.during.crisis.queries import is_exercise
from boucle.during.crisis.signals.notices import contradictions
from boucle.during.crisis.views import RoomContext, build_page_context, render_room, room_view
from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.core import downloads, form_pages
from boucle.foundation.core.params import parse_int
from boucle.foundation.core.shortcuts import or_404


@room_view("GET")
def choose_instruction(request: HttpRequest, ctx: RoomContext) -> HttpResponseBase:
    """Ask whether residents must leave, stay in or only be informed, and offer the plans' prepared messages."""
    messages = [
        (key, message, initial_data.detect_order_kind(message))
        for key, message in initial_data.list_preset_messages(ctx.room)
    ]
    return render_room(request, ctx, "crisis/alerts/inform.html", {"preset_messages": messages})


@room_view("GET")
def alert_list(request: HttpRequest, ctx: RoomContext) -> HttpResponseBase:
    """List a room's alerts: in force, drafts and ended."""
    alerts = queries.list_room_alerts(ctx.room)
    for alert in alerts:
        alert.room = ctx.room
    context = {
        "in_force": [alert for alert in alerts if queries.is_shown(alert)],
        "from_others": queries.select_from_other_crises(ctx.room),
        "drafts": [alert for alert in alerts if alert.sent_at is None],
        "over": [alert for alert in alerts if alert.sent_at and not queries.is_shown(alert)],
    }
    return render_room(request, ctx, "crisis/alerts/alerts.html", context)


def show_new_form(request: HttpRequest, ctx: RoomContext, follows: PublicAlert | None, *, is_end: bool) -> HttpResponse:
    key = request.GET.get("ready", "")
    message = initial_data.find_preset_message(ctx.room, key)
    if message and _needs_order_form(request, message):
        return redirect(f"{reverse('crisis:give_order', args=[ctx.room.pk])}?ready={key}")
    return _form_page(
        request,
        ctx,
        initial=_build_initial(request, ctx, follows, message, is_end=is_end),
        follows=follows,
        message_type=publication.get_message_type(follows, is_end=is_end),
        save=lambda data: publication.create_alert(
            room=ctx.room, user=ctx.user, draft=data["draft"], follows=follows, is_end=is_end
        ),
    )


def show_edit_form(request: HttpRequest, ctx: RoomContext, alert: PublicAlert) -> HttpResponse:
    return _form_page(
        request,
        ctx,
        initial=initial_data.build_edit_initial(alert),
        follows=alert.follows,
        message_type=alert.type,
        save=lambda data: publication.update_alert(alert=alert, user=ctx.user, draft=data["draft"], seen=data["seen"]),
    )


@room_view("GET")
def alert_detail(request: HttpRequest, ctx: RoomContext, alert_id: int) -> HttpResponseBase:
    """Show an alert with its texts to paste and, for a draft, its approvers."""
    alert = get_alert_or_404(ctx, alert_id)
    publication.foresee_end(alert)
    context = {
        "alert": alert,
        "area": display.format_area(alert),
        "versions": display.build_previews(alert),
        "is_in_force": queries.is_in_force(alert),
        "is_printable": queries.is_printable(alert),
        "is_overtaken": queries.is_overtaken_end(alert),
        "is_mine": alert.written_by_id == ctx.user.pk,
        "alerting": ctx.room.situation.territory.national.alerting,
        "denials": {} if alert.sent_at else contradictions.list_alert_denials(alert),
        "overlapping": queries.list_overlapping(alert) if not alert.sent_at or queries.is_shown(alert) else {},
        "order": queries.find_order(alert) if alert.zone_id or alert.sent_at else None,
        "seen": alert.written_at.isoformat(),
        "can_edit_instructions": accounts_rules.can_coordinate(ctx.user, ctx.room.situation.territory_id),
    }
    if alert.sent_at is None:
        context["approvers"] = approvers.list_approvers(ctx.room, uid=alert.uid, writer_id=alert.written_by_id)
        context["unavailable_shelters"] = named_shelters.list_unavailable(alert)
    context |= subscribers_queries.describe_sending(alert)
    return render_room(request, ctx, "crisis/alerts/alert.html", context)


@room_view("POST")
def decide_alert(request: HttpRequest, ctx: RoomContext, alert_id: int) -> HttpResponseBase:
    """Approve or discard a draft alert."""
    alert = get_alert_or_404(ctx, alert_id)
    if "discard" in request.POST:
        is_discarded = form_pages.run_with_message(
            request, _("Draft deleted."), lambda: publication.discard_alert(alert=alert, user=ctx.user)
        )
        return (
            redirect("crisis:alerts", ctx.room.pk) if is_discarded else redirect("crisis:alert", ctx.room.pk, alert.pk)
        )
    form = ApprovalForm(request.POST)
    if not form.is_valid():
        raise Http404

    def approve() -> None:
        publication.approve_alert(
            alert=alert,
            user=ctx.user,
            role=ctx.role,
            accepted_shelter_ids=form.cleaned_data["shelter"],
            seen=form.cleaned_data["seen"],
            override_reason=form.cleaned_data["override_reason"],
        )

    published = _("Published on this site. This page shows who is being reached. Boucle sounds no siren.")
    form_pages.run_with_message(
        request, _("Approved. Exercise: nothing is published.") if is_exercise(ctx.room) else published, approve
    )
    return redirect("crisis:alert", ctx.room.pk, alert.pk)


@room_view("GET")
def download_alert(request: HttpRequest, ctx: RoomContext, alert_id: int) -> HttpResponseBase:
    """Download a sent alert as CAP. An exercise is marked as such in every text."""
    alert = get_alert_or_404(ctx, alert_id)
    if alert.sent_at is None:
        raise Http404
    response = HttpResponse(exports.render_cap(alert), content_type=exports.CAP_CONTENT_TYPE)
    return downloads.as_file(response, f"{alert.status.lower()}-{alert.uid}.xml")


def get_alert_or_404(ctx: RoomContext, number: int) -> PublicAlert:
    alert = or_404(queries.find_alert(ctx.room, number))
    alert.room = ctx.room
    return alert


def get_followed_alert(request: HttpRequest, ctx: RoomContext) -> PublicAlert | None:
    number = request.GET.get("after", "")
    return get_alert_or_404(ctx, parse_int(number, 0)) if number else None


def _needs_order_form(request: HttpRequest, message: PresetMessage) -> bool:
    """A prepared evacuation needs an area and a shelter, unless its author has chosen the whole commune."""
    is_evacuation = initial_data.detect_order_kind(message) == ZoneKind.EVACUATED
    return is_evacuation and request.method != "POST" and "kind" not in request.GET


def _build_initial(
    request: HttpRequest, ctx: RoomContext, follows: PublicAlert | None, message: PresetMessage | None, *, is_end: bool
) -> dict[str, Any]:
    if follows is not None and is_end:
        return initial_data.build_cancel_initial(follows)
    if follows is not None:
        return initial_data.with_open_shelters(ctx.room, initial_data.build_update_initial(follows))
    initial = initial_data.build_new_initial(ctx.room, message)
    if response := responses.BY_KIND.get(request.GET.get("kind", "")):
        initial["ready"] = phrases.list_order_steps(initial["event"], response)
    if zone := ctx.room.zones.filter(pk=parse_int(request.GET.get("zone"), 0)).first():
        initial |= follow_up.build_alert_initial(Impact(zone, ctx.user))
    return initial_data.with_open_shelters(ctx.room, initial)


def _form_page(
    request: HttpRequest,
    ctx: RoomContext,
    *,
    initial: dict[str, Any],
    follows: PublicAlert | None,
    message_type: str,
    **options: Any,
) -> HttpResponse:
    titles: dict[str, str] = {
        CapMessageType.CANCEL: _("Lift the alert"),
        CapMessageType.UPDATE: _("Update or renew an alert"),
    }
    evacuated = evacuations.list_evacuated(ctx.room, follows=follows)
    return form_pages.form_page(
        request,
        AlertForm,
        title=titles.get(message_type, _("Write an alert")),
        form_options={"initial": initial, "place": ctx.room.situation.territory, "evacuated": evacuated},
        next_url=lambda alert: reverse("crisis:alert", args=[ctx.room.pk, alert.pk]),
        template="crisis/alerts/form.html",
        follows=follows,
        **options,
        **build_page_context(ctx),
    )
