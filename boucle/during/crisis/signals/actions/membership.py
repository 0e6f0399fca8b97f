"""Change which messages a signal (one reported event) holds: merge or split signals, correct or delete messages."""

from collections.abc import Iterable
from itertools import groupby
from operator import attrgetter

from django.db import transaction
from django.db.models import Exists, OuterRef
from django.utils.translation import gettext as _

from boucle.during.crisis import actions, events
from boucle.during.crisis.enums import CLAIM_DURATION, MessageCategory, Urgency, VerificationLevel
from boucle.during.crisis.log.actions import entries
from boucle.during.crisis.models import Message, Notice, Room, Signal, SimilarityKey
from boucle.during.crisis.signals import classifier, queries, rules, similarity_index
from boucle.during.crisis.signals.actions import attention, dispatch, quotations, source_counts
from boucle.during.crisis.signals.actions.indexing import index_signals
from boucle.during.crisis.signals.locks import lock_signal
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.core.columns import fit
from boucle.foundation.core.languages import site_gettext
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.live import actions as live_actions
from boucle.foundation.personal_data.actions import columns
from boucle.foundation.personal_data.engine import MASK
from boucle.foundation.territories.addresses import reader

MAX_INDEXED_MESSAGES = 200  # per signal, for matching later messages


@transaction.atomic
def merge_signals(*, signal: Signal, other: Signal, user: User) -> Signal:
    """Merge two signals and return the one that remains.

    Normally `signal` remains. If only `other` has a verdict (confirmed or denied), `other` remains. Raise
    NotAllowedError if the two verdicts differ, or if a colleague is verifying the signal that would disappear.
    """
    target, absorbed = lock_signal(signal, user), lock_signal(other, user)
    if target.pk == absorbed.pk or target.room_id != absorbed.room_id:
        raise NotAllowedError(_("Choose another signal of this room."))
    if (
        absorbed.verification_level in queries.DECIDED_LEVELS
        and target.verification_level not in queries.DECIDED_LEVELS
    ):
        target, absorbed = absorbed, target
    if (
        absorbed.verification_level in queries.DECIDED_LEVELS
        and absorbed.verification_level != target.verification_level
    ):
        raise NotAllowedError(_("One is confirmed and the other denied: reverse one of these decisions first."))
    rules.check_not_claimed_by_other(absorbed, user)
    _merge_unread_and_urgency(target, absorbed)
    absorbed.messages.update(signal=target)
    Notice.objects.filter(signal=absorbed).update(signal=target)
    absorbed.merged.update(merged_into=target)
    absorbed.transfers.update(signal=target)
    absorbed.merged_into, absorbed.holder, absorbed.held_until = target, None, None
    absorbed.messages_count = absorbed.source_count = 0
    absorbed.save()
    SimilarityKey.objects.filter(signal=absorbed).delete()
    target.first_at, target.last_at = min(target.first_at, absorbed.first_at), max(target.last_at, absorbed.last_at)
    if absorbed.ended_at is None:
        target.ended_at = None
    target.tasks.add(*absorbed.tasks.all())
    target.place = target.place or absorbed.place
    if target.lat is None:
        target.lat, target.lon = absorbed.lat, absorbed.lon
    target.save()
    _refresh_signals([target])
    _log_urgent_merge(target, absorbed, user)
    return target


def _log_urgent_merge(target: Signal, absorbed: Signal, user: User) -> None:
    """A merged emergency rings again, and this line says whose phone to spare."""
    if target.urgency == Urgency.HIGH:
        text = _("Signal %(other)d merged into signal %(number)d.") % {"other": absorbed.pk, "number": target.pk}
        entries.create_entry(room=target.room, draft=entries.build_internal_draft(text, signal=target), user=user)


def _merge_unread_and_urgency(target: Signal, absorbed: Signal) -> None:
    """Carry unread messages and urgency over to the merged signal, so that merging dismisses nothing."""
    target.is_guessed = max(target, absorbed, key=attention.rank_danger).is_guessed
    target.urgency = max(target.urgency, absorbed.urgency)
    if not absorbed.is_open:
        return
    target.attention_at = min(filter(None, [target.attention_at, absorbed.attention_at]), default=None)
    # If either signal is urgent, notify staff of the merged one at once.
    if target.urgency == Urgency.HIGH:
        target.attention_at = clock.now()
    if absorbed.unread_since or absorbed.urgency == Urgency.HIGH:
        if target.reading == MessageCategory.NOISE:
            target.reading = absorbed.reading
            target.is_sorted = absorbed.is_sorted
        if target.verification_level == VerificationLevel.DENIED:
            attention.reopen_denied(target)


@transaction.atomic
def move_signal(*, signal: Signal, room: Room) -> None:
    """Move a signal and its reports to another room. Both rooms must be locked.

    Its tasks stay with the teams of the former room, so they must not make it look attended in the new one.
    """
    former = signal.room
    known = room.messages.filter(origin=OuterRef("origin"), external_id=OuterRef("external_id"))
    signal.messages.exclude(external_id="").filter(Exists(known)).update(external_id="")  # a source wrote to both
    signal.messages.update(room=room)
    SimilarityKey.objects.filter(signal=signal).update(room=room)
    signal.merged.update(room=room)
    for report in Contribution.objects.filter(messages__signal=signal):
        lifecycle_actions.move(contribution=report, situation=room.situation)
    signal.tasks.clear()
    signal.room = room
    signal.holder = signal.held_until = None
    signal.attention_at = clock.now() + CLAIM_DURATION
    signal.save(update_fields=["room", "holder", "held_until", "attention_at"])
    for each in (former, room):
        live_actions.broadcast(each.channel, what="signal", id=signal.pk, count=0)


@transaction.atomic
def split_message(*, message: Message, user: User) -> Signal:
    """Move a message and its duplicates to a new signal. Raises NotAllowedError if that would empty the signal."""
    signal = lock_signal(message.signal, user)
    leaving = Message.objects.filter(signal=signal, pk=message.pk) | Message.objects.filter(
        signal=signal, copies=message
    )
    moved = list(leaving.values_list("pk", flat=True))
    if not moved or len(moved) == signal.messages.count():
        raise NotAllowedError(_("This signal has no other messages: there is nothing to detach."))
    return _split_off(signal, message, moved)


def split_unseen(locked: Signal) -> Signal | None:
    """Move the messages that a member's page did not show to a new signal, unread, so that the rest can be closed.

    It is an emergency only if one of them is. Calm words about an emergency must still be read within minutes.
    """
    unseen = list(attention.select_unseen(locked).order_by("-is_urgent", "pk").defer("photo"))
    if not unseen or len(unseen) == locked.messages.count():
        return None
    ids = [message.pk for message in unseen]
    Message.objects.filter(pk__in=ids).update(is_unread=True, copies=None)
    locked.messages.filter(copies__in=ids).update(copies=None)
    rest = _split_off(locked, unseen[0], ids)
    if not rest.place:
        rest.place = locked.place
        rest.lat = locked.lat
        rest.lon = locked.lon
    if locked.urgency == Urgency.HIGH and not unseen[0].is_urgent:
        rest.urgency = Urgency.SOON
        rest.is_borderline = True
    if rest.urgency != Urgency.HIGH:
        delay = attention.READ_BORDERLINE_WITHIN if rest.is_borderline else attention.READ_WITHIN
        rest.attention_at = min(message.received_at for message in unseen) + delay
    rest.save(update_fields=["place", "lat", "lon", "urgency", "is_borderline", "attention_at"])
    return rest


def _split_off(signal: Signal, message: Message, moved: list[int]) -> Signal:
    timestamps = list(Message.objects.filter(pk__in=moved).values_list("said_at", flat=True))
    new_signal = Signal.objects.create(
        room=signal.room,
        title=similarity_index.build_title(message.text),
        topic=signal.topic,
        reading=signal.reading,
        urgency=signal.urgency,
        is_guessed=signal.is_guessed,
        place=message.place,
        lat=message.lat,
        lon=message.lon,
        first_at=min(timestamps),
        last_at=max(timestamps),
        attention_at=clock.now(),
    )
    Message.objects.filter(pk__in=moved).update(signal=new_signal)
    Message.objects.filter(pk=message.pk).update(copies=None)
    signal.messages.filter(copies=message).update(copies=None)
    _refresh_signals([signal, new_signal], former_text=message.text)
    return new_signal


@transaction.atomic
def delete_messages(messages: Iterable[Message]) -> None:
    """Delete the messages of a withdrawn contribution. A signal left empty is ended."""
    for message in messages:
        room = actions.lock_room(Room(pk=message.room_id))
        signal = Signal.objects.select_for_update(of=("self",)).get(pk=message.signal_id)
        signal.room = room
        quotations.mask_quotations(signal, [message])
        message.delete()
        _refresh_signals([signal], former_text=message.text)
        events.messages_erased.send(Message, case_ids=[message.case_id])


@transaction.atomic
def blank_messages(messages: Iterable[Message]) -> None:
    """Erase the messages' words and places, wherever they are quoted. Their signals keep their counts."""
    for signal_id, group in groupby(sorted(messages, key=attrgetter("room_id", "signal_id")), attrgetter("signal_id")):
        erased = list(group)
        room = actions.lock_room(Room(pk=erased[0].room_id))
        signal = Signal.objects.get(pk=signal_id)
        quotations.mask_quotations(signal, erased)
        rows = Message.objects.filter(pk__in=[each.pk for each in erased])
        columns.blank(rows)
        rows.filter(external_id__contains="/").update(external_id="")  # the URL of a post names its author
        others = list(signal.messages.exclude(text=MASK).order_by("id").defer("photo")[:MAX_INDEXED_MESSAGES])
        if not others:
            Signal.objects.filter(pk=signal_id).update(title=MASK)
        elif signal.title in {similarity_index.build_title(each.text) for each in erased}:
            signal.title = similarity_index.build_title(others[0].text)
            signal.place = others[0].place
            signal.lat = others[0].lat
            signal.lon = others[0].lon
            signal.save(update_fields=["title", "place", "lat", "lon"])
        SimilarityKey.objects.filter(signal=signal).delete()
        index_signals(room, ((signal, similarity_index.extract_message_features(each)) for each in others))
        live_actions.broadcast(room.channel, what="signal", id=signal_id, count=0)
        events.messages_erased.send(Message, case_ids=[each.case_id for each in erased])


@transaction.atomic
def correct_message(
    *, message: Message, text: str, place: str, lat: float | None, lon: float | None, is_urgent: bool = False
) -> None:
    """Apply an author's correction and treat the message as new."""
    room = actions.lock_room(Room(pk=message.room_id))
    signal = Signal.objects.select_for_update(of=("self",)).get(pk=message.signal_id)
    signal.room = room
    former = message.text
    former_place = signal.place
    has_moved = message.place != fit(Message, "place", place)
    message.text = text
    message.location = reader.read_address(fit(Message, "place", place), room.situation.territory).with_position(
        lat, lon
    )
    message.save(update_fields=["text", "place", "lat", "lon"])
    if has_moved and signal.messages_count > 1:  # the message was grouped with the others because of its old address
        signal = _split_off(signal, message, [message.pk])
    if signal.messages_count == 1:
        signal.place = message.place
        signal.lat = lat
        signal.lon = lon
    _refresh_signals([signal], former_text=former)
    dispatch.notify_address_change(signal=signal, former=former_place)
    suggested = classifier.read_direct(text, MessageCategory.REQUEST if is_urgent else MessageCategory.DAMAGE)
    attention.mark_message_as_new(message, signal, suggested.as_emergency() if is_urgent else suggested)


def _refresh_signals(signals: list[Signal], *, former_text: str = "") -> None:
    """Recompute the signals' titles, counts and similarity keys after their messages changed.

    `former_text` is the old text of a removed or edited message. If a signal's title came from that text, the signal
    takes the title and place of its first remaining message.
    """
    for signal in signals:
        source_counts.mark_duplicates(signal.messages.all())
        originals = list(signal.messages.filter(copies=None).order_by("id").defer("photo")[:MAX_INDEXED_MESSAGES])
        if not originals:
            signal.title = site_gettext("Withdrawn by the reporter")
            signal.place = ""
            signal.lat = None
            signal.lon = None
            signal.ended_at = signal.ended_at or clock.now()
        elif former_text and signal.title == similarity_index.build_title(former_text):
            signal.title = similarity_index.build_title(originals[0].text)
            signal.place = originals[0].place
            signal.lat = originals[0].lat
            signal.lon = originals[0].lon
        signal.ungrouped_since = None
        signal.save(update_fields=["title", "place", "lat", "lon", "ended_at", "ungrouped_since"])
        attention.recompute_unread_since(signal)
        SimilarityKey.objects.filter(signal=signal).delete()
        all_features = [similarity_index.extract_message_features(message) for message in originals]
        index_signals(signal.room, ((signal, features) for features in all_features))
        live_actions.broadcast(signal.room.channel, what="signal", id=signal.pk, count=0)
    source_counts.recount_sources({signal.pk: signal for signal in signals})
