"""Which messages belong to a signal: people join two signals, take a message out; what was reported is taken back."""

from collections.abc import Iterable

from django.db import transaction
from django.utils.translation import gettext as _

from boucle.during.watch import actions
from boucle.during.watch.checking import rules as checking
from boucle.during.watch.checking.locking import lock_signal
from boucle.during.watch.enums import Reading, Rung, Urgency
from boucle.during.watch.models import LikenessKey, Message, Notice, Room, Signal
from boucle.during.watch.reading import first
from boucle.during.watch.signals import attention, dispatch, knowing, voices
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.lifecycle.rules import NotPossible
from boucle.foundation.live import actions as live

READ_AGAIN = 200  # messages of a signal whose words find the next ones


@transaction.atomic
def join_signals(*, signal: Signal, other: Signal, user: User) -> Signal:
    """Everything said of `other` is said of `signal` from now on; the other way round when only `other` is decided.

    Raises NotPossible when one is confirmed and the other denied, or when a colleague checks the one that goes."""
    kept, gone = lock_signal(signal, user), lock_signal(other, user)
    if kept.pk == gone.pk or kept.room_id != gone.room_id:
        raise NotPossible(_("Choose another signal of this room."))
    if gone.rung in checking.DECIDED and kept.rung not in checking.DECIDED:
        kept, gone = gone, kept
    if gone.rung in checking.DECIDED and gone.rung != kept.rung:
        raise NotPossible(_("One is confirmed and the other denied: take one of these decisions back first."))
    checking.check_free(gone, user)
    _carry_attention(kept, gone)
    gone.messages.update(signal=kept)
    Notice.objects.filter(signal=gone).update(signal=kept)
    gone.merged.update(merged_into=kept)
    gone.merged_into, gone.holder, gone.held_until = kept, None, None
    gone.messages_count = gone.voices = 0
    gone.save()
    LikenessKey.objects.filter(signal=gone).delete()
    kept.urgency = max(kept.urgency, gone.urgency)
    kept.first_at, kept.last_at = min(kept.first_at, gone.first_at), max(kept.last_at, gone.last_at)
    if gone.ended_at is None:
        kept.ended_at = None
    kept.tasks.add(*gone.tasks.all())
    kept.place = kept.place or gone.place
    if kept.lat is None:
        kept.lat, kept.lon = gone.lat, gone.lon
    kept.save()
    settle_signals([kept])
    return kept


def _carry_attention(kept: Signal, gone: Signal) -> None:
    """Merging never dismisses what was still unread or urgent."""
    if not gone.is_open:
        return
    kept.attention_at = min(filter(None, [kept.attention_at, gone.attention_at]), default=None)
    if Urgency.HIGH in (kept.urgency, gone.urgency):  # what is merged has not been announced as this emergency
        kept.attention_at = clock.now()
    if gone.unread_since or gone.urgency == Urgency.HIGH:
        if kept.reading == Reading.NOISE:
            kept.reading, kept.is_sorted = gone.reading, gone.is_sorted
        if kept.rung == Rung.DENIED:
            attention.reopen_denied(kept)


@transaction.atomic
def take_message_out(*, message: Message, user: User) -> Signal:
    """It says something else: it becomes a signal of its own, with those that repeat it. Raises NotPossible when
    nothing else is left in the signal."""
    signal = lock_signal(message.signal, user)
    leaving = Message.objects.filter(signal=signal, pk=message.pk) | Message.objects.filter(
        signal=signal, copies=message
    )
    moved = list(leaving.values_list("pk", flat=True))
    if not moved or len(moved) == signal.messages.count():
        raise NotPossible(_("Nothing else is said in this signal: there is nothing to take it out of."))
    return _split_off(signal, message, moved)


def _split_off(signal: Signal, message: Message, moved: list[int]) -> Signal:
    hours = list(Message.objects.filter(pk__in=moved).values_list("said_at", flat=True))
    own = Signal.objects.create(
        room=signal.room,
        title=knowing.write_title(message.text),
        topic=signal.topic,
        reading=signal.reading,
        urgency=signal.urgency,
        place=message.place,
        lat=message.lat,
        lon=message.lon,
        first_at=min(hours),
        last_at=max(hours),
        attention_at=clock.now(),
    )
    Message.objects.filter(pk__in=moved).update(signal=own)
    Message.objects.filter(pk=message.pk).update(copies=None)
    signal.messages.filter(copies=message).update(copies=None)
    settle_signals([signal, own], former_words=message.text)
    return own


@transaction.atomic
def delete_messages(messages: Iterable[Message]) -> None:
    """Those of one contribution, which was taken back. A signal of which nothing is left is over."""
    for message in messages:
        room = actions.lock_room(Room(pk=message.room_id))
        signal = Signal.objects.select_for_update(of=("self",)).get(pk=message.signal_id)
        signal.room = room
        message.delete()
        settle_signals([signal], former_words=message.text)


@transaction.atomic
def correct_message(
    *, message: Message, text: str, place: str, lat: float | None, lon: float | None, is_urgent: bool = False
) -> None:
    """Whoever said it says it in other words."""
    room = actions.lock_room(Room(pk=message.room_id))
    signal = Signal.objects.select_for_update(of=("self",)).get(pk=message.signal_id)
    signal.room = room
    former, former_place, has_moved, message.text = message.text, signal.place, message.place != place[:200], text
    message.place, message.lat, message.lon = place[:200], lat, lon
    message.save(update_fields=["text", "place", "lat", "lon"])
    if has_moved and signal.messages_count > 1:  # it was grouped by its former address
        signal = _split_off(signal, message, [message.pk])
    if signal.messages_count == 1:
        signal.place, signal.lat, signal.lon = message.place, lat, lon
    settle_signals([signal], former_words=former)
    dispatch.correct_place(signal=signal, former=former_place)
    suggested = first.read_texts([text])[0]
    attention.flag_message(message, signal, suggested.as_emergency() if is_urgent else suggested)


def settle_signals(signals: list[Signal], *, former_words: str = "") -> None:
    """After their messages changed: title, counts, and the words by which the next messages find them.
    `former_words`: of a message that is not theirs any more; a title that repeats them is written anew,
    with its place."""
    for signal in signals:
        voices.mark_copies(signal.messages.all())
        said = list(signal.messages.filter(copies=None).order_by("id").defer("photo")[:READ_AGAIN])
        if not said:
            signal.title, signal.place, signal.lat, signal.lon = _("Taken back by whoever reported it"), "", None, None
            signal.ended_at = signal.ended_at or clock.now()
        elif former_words and signal.title == knowing.write_title(former_words):
            signal.title = knowing.write_title(said[0].text)
            signal.place, signal.lat, signal.lon = said[0].place, said[0].lat, said[0].lon
        signal.save(update_fields=["title", "place", "lat", "lon", "ended_at"])
        attention.refresh_unread(signal)
        LikenessKey.objects.filter(signal=signal).delete()
        senses = [knowing.read_message(message) for message in said]
        knowing.write_keys(signal.room, ((signal, sense) for sense in senses))
        live.tell_channel(signal.room.channel, what="signal", id=signal.pk, count=0)
    voices.count_again({signal.pk: signal for signal in signals})
