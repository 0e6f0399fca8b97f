"""Send a team to a case. Its signal carries the task, so that the emergency stays one open item."""

from django.db import transaction
from django.db.models import QuerySet

from boucle.during.cases import engine, queries
from boucle.during.cases.models import Case
from boucle.during.crisis import actions, rules
from boucle.during.crisis.enums import MessageCategory, Origin, Urgency
from boucle.during.crisis.models import Message, Room, Signal
from boucle.during.crisis.signals import queue
from boucle.during.crisis.signals.actions import attention, triage
from boucle.during.mutual_aid.actions import claim_need
from boucle.during.mutual_aid.models import Need
from boucle.during.mutual_aid.queries.needs import select_open_needs
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.core.columns import fit
from boucle.foundation.core.languages import site_gettext
from boucle.foundation.tasks.models import Task


@transaction.atomic
def send_team(
    *, case: Case, room: Room, user: User, title: str, to: str, read_request: Need | None = None, last_read: int = 0
) -> Task:
    """Give a task to the team or role `to`.

    `last_read` is the id of the newest message that the member's page showed: later ones stay unread.
    `read_request` is the request for help from whose page the team is sent. The team then gets its text.
    """
    rules.check_operate(room, user)
    room = actions.lock_room(room)
    if read_request is not None:
        claim_need(need=read_request, user=read_request.owner or user)
    signals = _select_own_signals(case, room)
    asking = signals.filter(queue.URGENT).first() or signals.filter(reading=MessageCategory.REQUEST).first()
    signal = asking or _create_signal(case, room, user)
    if not signal.place:
        Signal.objects.filter(pk=signal.pk).update(place=fit(Signal, "place", case.full_address))
    signal.last_seen_message = last_read
    return triage.assign_task(signal=signal, user=user, title=title, to=to)


def _select_own_signals(case: Case, room: Room) -> QuerySet[Signal]:
    """One that is also about a neighbour would lead the team to either door, and pass for help sent to both."""
    is_about = queries.match_group(case, "case__")
    own = Message.objects.filter(is_about).values("signal")
    shared = Message.objects.filter(~is_about, case__isnull=False, signal__in=own).values("signal")
    return room.signals.filter(queue.OPEN, pk__in=own).exclude(pk__in=shared).order_by("pk")


def _create_signal(case: Case, room: Room, user: User) -> Signal:
    """It names nobody, because the log quotes it. An urgent request remains the emergency's own item."""
    requests = select_open_needs().filter(queries.match_group(case, "case__"), urgent_since__isnull=False)
    is_urgent = case.status in engine.EMERGENCIES and not requests.exists()
    text = site_gettext("Entry no. %(number)s") % {"number": case.pk} + f" · {case.get_status_display()}"
    now = clock.now()
    place = {"place": fit(Signal, "place", case.full_address), "lat": case.lat, "lon": case.lon}
    signal = Signal.objects.create(
        room=room,
        title=text,
        reading=MessageCategory.REQUEST,
        urgency=Urgency.HIGH if is_urgent else Urgency.LOW,
        is_sorted=True,
        first_at=now,
        last_at=now,
        messages_count=1,
        source_count=1,
        attention_at=now + attention.ANSWER_WITHIN,
        **place,
    )
    dates = {"said_at": now, "received_at": now}
    about = {"case": case, "external_id": f"case:{case.pk}:{signal.pk}"}  # the debrief reads the id after the purge
    signal.messages.create(room=room, origin=Origin.LOG, text=text, entered_by=user, **about, **dates, **place)
    return signal
