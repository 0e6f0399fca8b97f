"""The buttons of the queue and of a signal's page."""

from collections.abc import Callable

from django.http import Http404, HttpRequest, HttpResponseBase, QueryDict
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.http import require_POST

from boucle.during.watch.models import Message, Signal
from boucle.during.watch.signals import belonging, calling, sorting
from boucle.during.watch.signals.queue import read_filters
from boucle.during.watch.signals.views import find_signal, read_page
from boucle.during.watch.views import Inside, enter_room, for_members
from boucle.foundation.lifecycle.rules import NotPossible
from boucle.foundation.lifecycle.views import attempts


@require_POST
@for_members
def sort_signal(request: HttpRequest, number: int, signal: int) -> HttpResponseBase:
    """Somebody says what it is, in the place of the first reading; from the queue, back to the same rows."""
    inside = enter_room(request, number)
    found, typed = find_signal(request, inside, signal), request.POST
    changes = {
        name: typed[name] for name in ("reading", "topic", "urgency", "title", "place", "point") if name in typed
    }
    is_done = attempts.act(
        request,
        "" if "back" in typed else _("It is noted."),
        lambda: (
            sorting.sort_signal(signal=found, user=inside.user, changes=changes)
            if changes
            else sorting.mark_signal_read(signal=found, user=inside.user)
        ),
    )
    if "back" not in typed:
        return redirect("watch:signal", number, signal)
    back = QueryDict(typed["back"])
    query = read_filters(back).write_address(page=read_page(back))
    return redirect(f"{reverse('watch:signals', args=[number])}?{query}{f'#s{signal}' if is_done else ''}")


@require_POST
@for_members
def press(request: HttpRequest, number: int, signal: int) -> HttpResponseBase:
    """One of `PRESSES`, then the signal as it stands."""
    inside = enter_room(request, number)
    found, act = find_signal(request, inside, signal), PRESSES.get(request.POST.get("do", ""))
    if act is None:
        raise Http404
    shown = [found]

    def do() -> None:
        shown.append(act(request, inside, found) or found)

    attempts.act(request, _("It is noted."), do)
    return redirect("watch:signal", number, shown[-1].pk)


def read_number(request: HttpRequest, name: str) -> int:
    typed = request.POST.get(name, "")
    return int(typed) if typed.isdecimal() and len(typed) < 16 else 0


def find_message(request: HttpRequest, signal: Signal) -> Message:
    message = signal.messages.filter(pk=read_number(request, "message")).first()
    if message is None:
        raise NotPossible(_("This message is not in this signal any more."))
    message.signal, message.room = signal, signal.room
    return message


def join_other(request: HttpRequest, inside: Inside, signal: Signal) -> Signal:
    other = inside.room.signals.filter(pk=read_number(request, "other")).first()
    if other is None:
        raise NotPossible(_("Choose another signal of this room."))
    return belonging.join_signals(signal=signal, other=other, user=inside.user)


def log_said(request: HttpRequest, inside: Inside, signal: Signal) -> None:
    calling.log_message(message=find_message(request, signal), user=inside.user, role=inside.role)


PRESSES: dict[str, Callable[[HttpRequest, Inside, Signal], Signal | None]] = {
    "end": lambda request, inside, signal: sorting.end_signal(
        signal=signal, user=inside.user, role=inside.role, outcome=request.POST.get("outcome", "")
    ),
    "reopen": lambda request, inside, signal: sorting.reopen_signal(signal=signal, user=inside.user),
    "task": lambda request, inside, signal: sorting.give_task(
        signal=signal,
        user=inside.user,
        role=inside.role,
        title=request.POST.get("title", ""),
        to=request.POST.get("to", ""),
    ),
    "join": join_other,
    "take_out": lambda request, inside, signal: belonging.take_message_out(
        message=find_message(request, signal), user=inside.user
    ),
    "log": log_said,
}
