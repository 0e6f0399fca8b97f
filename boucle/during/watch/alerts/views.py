"""The alerts of a room: their list, the form, and one alert on its way from its writer to the public."""

from datetime import datetime
from typing import Any

from django.http import Http404, HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import redirect
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from boucle.during.watch.alerts import actions, approvers, beginnings, files, lists, sayings
from boucle.during.watch.alerts.forms import AlertForm
from boucle.during.watch.models import PublicAlert
from boucle.during.watch.queries import is_exercise
from boucle.during.watch.views import Inside, enter_room, for_members, render_room
from boucle.foundation.core import downloads
from boucle.foundation.lifecycle.views import attempts

FORM = ["GET", "HEAD", "POST"]


@require_safe
@for_members
def show_alerts(request: HttpRequest, number: int) -> HttpResponseBase:
    inside = enter_room(request, number)
    alerts = lists.list_room_alerts(inside.room)
    for alert in alerts:
        alert.room = inside.room
    context = {
        "in_force": [alert for alert in alerts if lists.is_in_force(alert)],
        "drafts": [alert for alert in alerts if alert.sent_at is None],
        "over": [alert for alert in alerts if alert.sent_at and not lists.is_in_force(alert)],
        "messages_ready": beginnings.list_messages(inside.room),
    }
    return render_room(request, inside, "watch/alerts/alerts.html", context)


@require_http_methods(FORM)
@for_members
def write_alert(request: HttpRequest, number: int) -> HttpResponseBase:
    """`?ready=` begins from a message of a plan; `?after=` updates an alert, with `end` it ends it."""
    inside = enter_room(request, number)
    follows = find_followed(request, inside)
    is_end = "end" in request.GET
    form = make_form(request, inside, find_beginning(request, inside, follows, is_end=is_end))
    kept: list[PublicAlert] = []

    def write() -> None:
        draft = form.read_draft()
        kept.append(
            actions.write_alert(room=inside.room, user=inside.user, draft=draft, follows=follows, is_end=is_end)
        )

    if attempts.attempt(form, write):
        return redirect("watch:alert", inside.room.pk, kept[0].pk)
    return render_form(request, inside, form, follows=follows, type=actions.find_type(follows, is_end=is_end))


@require_http_methods(FORM)
@for_members
def change_alert(request: HttpRequest, number: int, alert_id: int) -> HttpResponseBase:
    inside = enter_room(request, number)
    alert = find_alert(inside, alert_id)
    if alert.sent_at is not None:
        return redirect("watch:alert", inside.room.pk, alert.pk)
    form = make_form(request, inside, beginnings.read_alert(alert))

    def write() -> None:
        actions.change_alert(alert=alert, user=inside.user, draft=form.read_draft(), seen=form.read_seen())

    if attempts.attempt(form, write):
        return redirect("watch:alert", inside.room.pk, alert.pk)
    return render_form(request, inside, form, alert=alert, follows=alert.follows, type=alert.type)


@require_safe
@for_members
def show_alert(request: HttpRequest, number: int, alert_id: int) -> HttpResponseBase:
    inside = enter_room(request, number)
    alert = find_alert(inside, alert_id)
    context = {
        "alert": alert,
        "area": sayings.say_area(alert),
        "sayings": sayings.say_alert(alert),
        "is_in_force": lists.is_in_force(alert),
        "is_mine": alert.written_by_id == inside.user.pk,
        "country": inside.room.situation.territory.country,
        "seen": alert.written_at.isoformat(),
    }
    if alert.sent_at is None:
        context["approvers"] = approvers.list_approvers(inside.room, uid=alert.uid, writer_id=alert.written_by_id)
    return render_room(request, inside, "watch/alerts/alert.html", context)


@require_POST
@for_members
def decide_alert(request: HttpRequest, number: int, alert_id: int) -> HttpResponseBase:
    """Approves a draft, or throws it away."""
    inside = enter_room(request, number)
    alert = find_alert(inside, alert_id)
    if "discard" in request.POST:
        done = attempts.act(
            request, _("It is thrown away."), lambda: actions.discard_alert(alert=alert, user=inside.user)
        )
        return redirect("watch:alerts", inside.room.pk) if done else redirect("watch:alert", inside.room.pk, alert.pk)
    try:
        seen = datetime.fromisoformat(request.POST.get("seen", ""))
    except ValueError as error:
        raise Http404 from error

    def approve() -> None:
        reason = request.POST.get("override_reason", "")
        actions.approve_alert(alert=alert, user=inside.user, role=inside.role, seen=seen, override_reason=reason)

    published = _("Published on this site. Boucle sends no SMS and sounds no siren: use the texts below for those.")
    attempts.act(
        request, _("Approved. Exercise: nothing is published.") if is_exercise(inside.room) else published, approve
    )
    return redirect("watch:alert", inside.room.pk, alert.pk)


@require_safe
@for_members
def download_alert(request: HttpRequest, number: int, alert_id: int) -> HttpResponseBase:
    """The file of an alert that was sent; that of an exercise says so in each of its texts."""
    alert = find_alert(enter_room(request, number), alert_id)
    if alert.sent_at is None:
        raise Http404
    answer = HttpResponse(files.make_cap(alert), content_type=files.CAP)
    return downloads.as_file(answer, f"{alert.status.lower()}-{alert.uid}.xml")


def find_alert(inside: Inside, number: int) -> PublicAlert:
    """Raises Http404 for none in this room."""
    alert = lists.find_alert(inside.room, number)
    if alert is None:
        raise Http404
    alert.room = inside.room
    return alert


def find_followed(request: HttpRequest, inside: Inside) -> PublicAlert | None:
    number = request.GET.get("after", "")
    if not number:
        return None
    if not number.isascii() or not number.isdigit() or len(number) > 15:
        raise Http404
    return find_alert(inside, int(number))


def find_beginning(
    request: HttpRequest, inside: Inside, follows: PublicAlert | None, *, is_end: bool
) -> dict[str, Any]:
    if follows is not None:
        return beginnings.begin_end(follows) if is_end else beginnings.begin_update(follows)
    messages = dict(beginnings.list_messages(inside.room)) if request.GET.get("ready") else {}
    message = messages.get(request.GET.get("ready", ""))
    return beginnings.begin_from_message(inside.room, message) if message else beginnings.begin_alert(inside.room)


def make_form(request: HttpRequest, inside: Inside, initial: dict[str, Any]) -> AlertForm:
    return AlertForm(attempts.typed(request), initial=initial, place=inside.room.situation.territory)


def render_form(request: HttpRequest, inside: Inside, form: AlertForm, **known: Any) -> HttpResponse:
    return render_room(
        request, inside, "watch/alerts/form.html", {"form": form, **known}, status=attempts.status_of(form)
    )
