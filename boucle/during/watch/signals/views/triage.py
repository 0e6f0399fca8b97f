"""POST views that triage a signal (a group of messages about one event), from the queue or from its own page."""

from collections.abc import Callable

from django import forms
from django.contrib import messages
from django.http import Http404, HttpRequest, HttpResponseBase, QueryDict
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.http import require_POST

from boucle.during.watch.models import Message, Signal
from boucle.during.watch.signals.actions import calls, membership, sms, triage
from boucle.during.watch.signals.queue import parse_filters
from boucle.during.watch.signals.views.pages import get_signal_or_404, parse_page_number
from boucle.during.watch.views import RoomContext, get_room_context, room_view
from boucle.foundation.core.params import get_post_int
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.lifecycle.views import form_actions


@require_POST
@room_view
def triage_signal(request: HttpRequest, number: int, signal: int) -> HttpResponseBase:
    """Correct a signal's automatic classification or mark it read, then return to the same place in the queue."""
    ctx = get_room_context(request, number)
    found, submitted = get_signal_or_404(request, ctx, signal), request.POST
    changes = {
        name: submitted[name]
        for name in ("reading", "topic", "urgency", "title", "place", "point")
        if name in submitted
    }
    is_done = form_actions.run_with_message(
        request,
        "" if "back" in submitted else _("Your changes are saved."),
        lambda: (
            triage.triage_signal(signal=found, user=ctx.user, changes=changes)
            if changes
            else triage.mark_signal_read(signal=found, user=ctx.user)
        ),
    )
    if "back" not in submitted:
        return redirect("watch:signal", number, signal)
    back = QueryDict(submitted["back"])
    query = parse_filters(back).to_query_string(page=parse_page_number(back))
    return redirect(f"{reverse('watch:signals', args=[number])}?{query}{f'#s{signal}' if is_done else ''}")


@require_POST
@room_view
def act_on_signal(request: HttpRequest, number: int, signal: int) -> HttpResponseBase:
    """End, reopen, merge or split a signal, assign a task or log a message. The POST field `do` selects the action."""
    ctx = get_room_context(request, number)
    found, handler = get_signal_or_404(request, ctx, signal), HANDLERS.get(request.POST.get("do", ""))
    if handler is None:
        raise Http404
    shown = [found]

    def do() -> None:
        shown.append(handler(request, ctx, found) or found)

    form_actions.run_with_message(request, _("Your changes are saved."), do)
    return redirect("watch:signal", number, shown[-1].pk)


def _get_posted_message(request: HttpRequest, signal: Signal) -> Message:
    message = signal.messages.filter(pk=get_post_int(request, "message")).first()
    if message is None:
        raise NotAllowedError(_("This message is not in this signal any more."))
    message.signal, message.room = signal, signal.room
    return message


def _merge_with_posted_signal(request: HttpRequest, ctx: RoomContext, signal: Signal) -> Signal:
    other = ctx.room.signals.filter(pk=get_post_int(request, "other")).first()
    if other is None:
        raise NotAllowedError(_("Choose another signal of this room."))
    return membership.merge_signals(signal=signal, other=other, user=ctx.user)


def _log_posted_message(request: HttpRequest, ctx: RoomContext, signal: Signal) -> None:
    calls.log_message(message=_get_posted_message(request, signal), user=ctx.user, role=ctx.role)


def _reply_to_posted_message(request: HttpRequest, ctx: RoomContext, signal: Signal) -> None:
    key = forms.UUIDField().clean(request.POST.get("key"))
    message = _get_posted_message(request, signal)
    sms.reply_to_sender(message=message, user=ctx.user, text=request.POST.get("text", ""), key=key)
    signal.last_seen_message = signal.last_seen_message or message.pk  # a later message stays unread
    triage.mark_signal_read(signal=signal, user=ctx.user)


def _assign_posted_task(request: HttpRequest, ctx: RoomContext, signal: Signal) -> None:
    if place := request.POST.get("place", "").strip():
        signal = triage.triage_signal(signal=signal, user=ctx.user, changes={"place": place})
    title, to = request.POST.get("title", ""), request.POST.get("to", "")
    triage.assign_task(signal=signal, user=ctx.user, role=ctx.role, title=title, to=to)
    if not signal.place:
        messages.warning(request, _("This task has no place. Add one to the signal: the team will be sent it."))


def _pass_to_emergency_services(request: HttpRequest, ctx: RoomContext, signal: Signal) -> None:
    at = forms.TimeField(required=False).clean(request.POST.get("at"))
    triage.pass_to_emergency_services(signal=signal, user=ctx.user, role=ctx.role, at=at)


HANDLERS: dict[str, Callable[[HttpRequest, RoomContext, Signal], Signal | None]] = {
    "end": lambda request, ctx, signal: triage.end_signal(
        signal=signal, user=ctx.user, role=ctx.role, outcome=request.POST.get("outcome", "")
    ),
    "reopen": lambda request, ctx, signal: triage.reopen_signal(signal=signal, user=ctx.user),
    "pass": _pass_to_emergency_services,
    "task": _assign_posted_task,
    "join": _merge_with_posted_signal,
    "take_out": lambda request, ctx, signal: membership.split_message(
        message=_get_posted_message(request, signal), user=ctx.user
    ),
    "reply": _reply_to_posted_message,
    "log": _log_posted_message,
}
