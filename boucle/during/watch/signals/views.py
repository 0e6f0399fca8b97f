"""The queue of a room, the page of one signal, and the form of whoever has somebody on the telephone."""

from typing import Any

from django.contrib import messages
from django.http import Http404, HttpRequest, HttpResponse, HttpResponseBase, QueryDict
from django.shortcuts import redirect, render
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods, require_safe

from boucle.during.watch.enums import BRIEF_READINGS, Origin, Reading, Rung, Topic, Urgency
from boucle.during.watch.models import Message, Signal
from boucle.during.watch.signals import calling, queue, similar, sorting
from boucle.during.watch.signals.calling import CallForm
from boucle.during.watch.views import Inside, enter_room, for_members, render_room
from boucle.foundation.core import clock
from boucle.foundation.lifecycle import actions as lifecycle
from boucle.foundation.lifecycle.views import attempts
from boucle.foundation.tasks import rules as tasks


@require_safe
@for_members
def show_queue(request: HttpRequest, number: int) -> HttpResponseBase:
    """What waits. Each choice of filters is an address; `part`: what an open page reads again."""
    inside = enter_room(request, number)
    context = read_queue(request, inside)
    if "part" in request.GET:
        return render(request, "watch/signals/waiting.html", {"room": inside.room, **context})
    return render_room(request, inside, "watch/signals/queue.html", context)


def read_queue(request: HttpRequest, inside: Inside) -> dict[str, Any]:
    filters = queue.read_filters(request.GET)
    last_message = queue.get_last_message_id(inside.room)
    waiting = queue.list_waiting(inside.room, inside.user, filters, read_page(request.GET))
    address = filters.write_address()
    return {
        "queue": waiting,
        "last_message": last_message,
        "max_unread": queue.MAX_UNREAD_IN_ROW,
        "filters": filters,
        "address": address,
        "tabs_of_readings": [
            (value, label, waiting.counts.get(value, 0), filters.write_address(reading=value))
            for value, label in Reading.choices
        ],
        "all_count": sum(waiting.counts.values()),
        "all_address": filters.write_address(reading=""),
        "unheld_address": filters.write_address(held="nobody"),
        "brief": BRIEF_READINGS.items(),
        "choices": list_filters(filters),
        "now": clock.now(),
    }


def read_page(query: QueryDict) -> int:
    typed = query.get("page", "")
    return int(typed) if typed.isdecimal() and len(typed) < 6 else 1


def list_filters(filters: queue.Filters) -> list[tuple[str, str, list[tuple[Any, Any]], str]]:
    """Of the form above the queue: name, label, values, what is chosen."""
    return [
        ("urgency", _("Urgency"), list(Urgency.choices)[::-1], filters.urgency),
        ("topic", _("About"), list(Topic.choices), filters.topic),
        ("rung", _("Is it true?"), list(Rung.choices), filters.rung),
        ("origin", _("Who says it"), list(Origin.choices), filters.origin),
        ("held", _("Who checks it"), list(queue.HELD.items()), filters.held),
    ]


def find_signal(request: HttpRequest, inside: Inside, signal: int) -> Signal:
    """Raises Http404 for none of this room."""
    found = inside.room.signals.select_related("holder", "merged_into").filter(pk=signal).first()
    if found is None:
        raise Http404
    found.room = inside.room
    seen = request.POST.get("last_message", "")
    found.last_seen_message = int(seen) if seen.isdecimal() and len(seen) < 16 else None
    return found


@require_safe
@for_members
def show_signal(request: HttpRequest, number: int, signal: int) -> HttpResponseBase:
    """What was said, by whom, and what is known of it. One that was joined to another leads there."""
    inside = enter_room(request, number)
    last_message = queue.get_last_message_id(inside.room)
    found = find_signal(request, inside, signal)
    if found.merged_into is not None:
        return redirect("watch:signal", number, found.merged_into.pk)
    said = queue.list_said(found)
    if "who" in request.GET:
        lifecycle.note_reading(contacts=[each for line in said for each in line.contacts], reader=inside.user)
    context = {
        "signal": found,
        "said": said,
        "last_message": last_message,
        "more": found.messages_count - len(said),
        "shows_who": "who" in request.GET,
        "has_contacts": any(line.contacts for line in said),
        "lines": list(found.entries.order_by("-number")[:10]),
        "point": sorting.write_signal_point(found),
        "tasks": list(found.tasks.all()),
        "can_give": tasks.can_make(inside.room.situation.territory_id, inside.user),
        "close": similar.list_similar(found),
        "brief": BRIEF_READINGS.items(),
        "topics": Topic.choices,
        "urgencies": list(Urgency.choices)[::-1],
    }
    return render_room(request, inside, "watch/signals/signal.html", context)


@require_safe
@for_members
def show_photo(request: HttpRequest, number: int, message: int) -> HttpResponse:
    """Of a message: for those of the room alone."""
    inside = enter_room(request, number)
    rows = Message.objects.filter(room=inside.room, pk=message)
    own, observed = rows.values_list("photo", "contribution__observation__photo").first() or (None, None)
    photo = own or observed
    if not photo:
        raise Http404
    return HttpResponse(bytes(photo), content_type="image/webp")


@require_http_methods(["GET", "HEAD", "POST"])
@for_members
def note_call(request: HttpRequest, number: int) -> HttpResponseBase:
    """Typed while somebody speaks. Then the form is empty again, for the next call."""
    inside = enter_room(request, number)
    form = CallForm(attempts.typed(request))
    made: list[Message] = []

    def write() -> None:
        made.append(
            calling.note_call(
                room=inside.room,
                user=inside.user,
                typed=form.cleaned_data,
                role=inside.role,
                is_logged="log" in request.POST,
            )
        )

    if attempts.attempt(form, write):
        signal = Signal.objects.get(pk=made[0].signal_id)
        messages.success(request, say_noted(signal))
        return redirect("watch:call", number)
    latest = inside.room.messages.filter(origin__in=(Origin.PHONE, Origin.FIELD)).select_related("signal")
    context = {"form": form, "latest": latest.defer("photo").order_by("-id")[:5]}
    return render_room(request, inside, "watch/signals/call.html", context, status=attempts.status_of(form))


def say_noted(signal: Signal) -> str:
    """What the agent can tell the caller at once."""
    if signal.urgency == Urgency.HIGH:
        return _("Saved as an emergency, at the top of the queue. If a life is in danger, call 112 now.")
    if signal.messages_count < 2:
        return _("It is noted: nobody had said it yet.")
    return _("It is noted. Others say it too: “%(title)s” (%(rung)s).") % {
        "title": signal.title,
        "rung": signal.get_rung_display(),
    }
