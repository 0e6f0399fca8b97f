"""What people say of a signal: what it is, and that nothing is left to do about it."""

from collections.abc import Mapping

from django.db import transaction
from django.utils.translation import gettext as _

from boucle.during.watch.checking.locking import lock_signal
from boucle.during.watch.enums import Reading, Topic, Urgency
from boucle.during.watch.log import lines
from boucle.during.watch.log.lines import LineDraft
from boucle.during.watch.models import Signal
from boucle.during.watch.reading import first
from boucle.during.watch.signals import attention, dispatch
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.core import text as texts
from boucle.foundation.lifecycle.rules import NotPossible
from boucle.foundation.live import actions as live
from boucle.foundation.territories.engine import points

LISTS = {"reading": Reading.values, "topic": Topic.values, "urgency": [str(value) for value in Urgency.values]}
LONGEST = {"title": 160, "place": 200}


@transaction.atomic
def sort_signal(*, signal: Signal, user: User, changes: Mapping[str, str]) -> Signal:
    """`changes`: any of reading, topic, urgency, title, place and point."""
    locked = lock_signal(signal, user)
    former_urgency, was_open, former_place = locked.urgency, locked.is_open, locked.place
    for name, values in LISTS.items():
        if name in changes:
            if changes[name] not in values:
                raise NotPossible(_("Choose words of the lists."))
            setattr(locked, name, int(changes[name]) if name == "urgency" else changes[name])
    move_point(locked, changes)
    for name, longest in LONGEST.items():
        if name in changes:
            setattr(locked, name, texts.clean_line(changes[name])[:longest] or getattr(locked, name))
    # Correcting a title or a place does not endorse the classifier's "nothing to do".
    locked.is_sorted = locked.is_sorted or "reading" in changes or locked.reading != Reading.NOISE
    if locked.urgency < former_urgency or (was_open and not locked.is_open):
        attention.check_all_seen(locked)
        if former_urgency == Urgency.HIGH:
            text = _("No longer treated as an emergency: “%(title)s”.") % {"title": locked.title}
            lines.write_line(room=locked.room, draft=LineDraft(text, signal=locked), user=user)
    elif locked.urgency == Urgency.HIGH > former_urgency and locked.reading == Reading.NOISE:
        locked.reading = Reading.REQUEST
    locked.save(update_fields=[*LISTS, *LONGEST, "lat", "lon", "is_sorted"])
    dispatch.correct_place(signal=locked, former=former_place)
    attention.mark_read(locked)
    if locked.urgency == Urgency.HIGH > former_urgency:
        locked.attention_at = clock.now()
        locked.save(update_fields=["attention_at"])
    live.tell_channel(locked.room.channel, what="signal", id=locked.pk, count=0)
    return locked


@transaction.atomic
def mark_signal_read(*, signal: Signal, user: User) -> None:
    locked = lock_signal(signal, user)
    attention.mark_read(locked)
    live.tell_channel(locked.room.channel, what="signal", id=locked.pk, count=0)


def move_point(signal: Signal, changes: Mapping[str, str]) -> None:
    """To the point that was shown; else a place that is corrected takes its own point, or has none."""
    typed, place = changes.get("point", "").strip(), texts.clean_line(changes.get("place", ""))
    point = points.read_point(typed)
    if typed and point is None:
        raise NotPossible(_("We do not find this place. Write its address with the commune, or a point."))
    if point and point != points.read_point(write_signal_point(signal)):
        signal.lat, signal.lon = point
    elif place and place != signal.place:
        named = first.find_typed_place(place, signal.room.situation.territory)
        signal.lat, signal.lon = (named.lat, named.lon) if named else (None, None)
    elif "point" in changes and not typed:
        signal.lat = signal.lon = None


def write_signal_point(signal: Signal) -> str:
    return "" if signal.lat is None else f"{signal.lat:.5f}, {signal.lon:.5f}"


@transaction.atomic
def give_task(*, signal: Signal, user: User, role: str = "", title: str, to: str) -> None:
    """Somebody is sent: the task stands on the map at the signal's place, and in the log. Given twice, it is one.

    Raises NotAllowed for whoever does not coordinate the territory."""
    locked = lock_signal(signal, user)
    title, to = texts.clean_line(title), texts.clean_line(to)
    if locked.tasks.filter(title=title, role=to, ended_at=None).exists():
        return
    task = dispatch.create_task(signal=locked, user=user, title=title, role=to)
    attention.mark_read(locked)
    said = _("Task given: %(title)s") % {"title": task.title}
    lines.write_line(room=locked.room, draft=LineDraft(said, recipient=task.role, signal=locked), user=user, role=role)


@transaction.atomic
def end_signal(*, signal: Signal, user: User, role: str = "", outcome: str = "") -> Signal:
    """Nothing is left to do: it leaves the queue, and the log says what was done."""
    locked = lock_signal(signal, user)
    if locked.ended_at is not None:
        return locked
    if locked.is_open and locked.urgency == Urgency.HIGH and not texts.clean_line(outcome):
        raise NotPossible(_("Say what was done before ending an emergency."))
    attention.check_all_seen(locked)
    attention.mark_read(locked)
    locked.ended_at, locked.outcome = clock.now(), texts.clean_line(outcome)[:300]
    locked.save(update_fields=["ended_at", "outcome"])
    words = _("Nothing is left to do about “%(title)s”.") % {"title": locked.title}
    draft = LineDraft(f"{words} {locked.outcome}".strip(), signal=locked)
    lines.write_line(room=locked.room, draft=draft, user=user, role=role)
    live.tell_channel(locked.room.channel, what="signal", id=locked.pk, count=0)
    return locked


@transaction.atomic
def reopen_signal(*, signal: Signal, user: User) -> Signal:
    """Something is left to do after all."""
    locked = lock_signal(signal, user)
    locked.ended_at = None
    locked.save(update_fields=["ended_at"])
    attention.mark_read(locked)
    live.tell_channel(locked.room.channel, what="signal", id=locked.pk, count=0)
    return locked
