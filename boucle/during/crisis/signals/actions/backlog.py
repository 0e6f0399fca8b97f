"""Group the reports that `ingest.prepare_message` left as signals of their own.

Matches are searched before the room is locked, and checked again under the lock.
"""

from dataclasses import dataclass

from django.db import transaction
from django.db.models import Q

from boucle.during.crisis import actions
from boucle.during.crisis.enums import MessageCategory, Origin, Topic, Urgency, VerificationLevel
from boucle.during.crisis.models import Message, Room, Signal
from boucle.during.crisis.signals import queue, similarity_index
from boucle.during.crisis.signals.actions import attention, indexing, ingest, source_counts
from boucle.during.crisis.signals.classifier import Classification
from boucle.during.crisis.signals.engine.grouping import SignalMatch
from boucle.foundation.core import actions as core_actions
from boucle.foundation.live import actions as live_actions
from boucle.foundation.territories.addresses import stored
from boucle.foundation.territories.addresses.values import NO_ADDRESS

BATCH_SIZE = 100  # reports a run, which bounds the CPU taken from the web processes
TRANSACTION_SIZE = 50  # reports, which bounds how long forms wait for the lock
# A signal on which somebody has acted stays as they left it.
UNTOUCHED = (
    queue.OPEN
    & queue.UNREAD
    & Q(is_sorted=False, verification_level=VerificationLevel.REPORTED, messages_count=1, messages__replies=None)
    & Q(tasks=None, entries=None, checks=None, notices=None, transfers=None)
)


@dataclass(frozen=True)
class _Report:
    message: Message
    item: ingest.AnalysedDraft
    match: SignalMatch | None


def group_next_batch() -> int:
    """Group the oldest ungrouped reports, emergencies first, and return how many."""
    waiting = Signal.objects.filter(queue.UNGROUPED).order_by("-urgency", "ungrouped_since", "pk")
    rows = list(waiting.values_list("room", "pk")[:BATCH_SIZE])
    for room in Room.objects.filter(pk__in={room for room, _pk in rows}).select_related("situation__territory"):
        signal_ids = [pk for room_id, pk in rows if room_id == room.pk]
        for start in range(0, len(signal_ids), TRANSACTION_SIZE):
            chunk = signal_ids[start : start + TRANSACTION_SIZE]
            _save_groups(room, chunk, _find_matches(room, chunk))
    return len(rows)


def _find_matches(room: Room, signal_ids: list[int]) -> list[_Report]:
    messages = list(Message.objects.filter(signal__in=signal_ids).select_related("signal").order_by("id"))
    items = [_analyse_message(room, message) for message in messages]
    candidates = similarity_index.load_candidates(room, [item.features for item in items])
    reports = []
    for message, item in zip(messages, items, strict=True):
        match = candidates.find_match(item.features)
        signal_id, is_copy = (match.signal, match.duplicate_of is not None) if match else (message.signal_id, False)
        candidates.add(signal_id, message.pk, item.features, is_copy=is_copy)
        candidates.denied.discard(signal_id)
        reports.append(_Report(message, item, match))
    return reports


def _analyse_message(room: Room, message: Message) -> ingest.AnalysedDraft:
    signal = message.signal
    classification = Classification(
        MessageCategory(signal.reading),
        Topic(signal.topic),
        Urgency(signal.urgency),
        signal.certainty,
        signal.is_borderline,
        signal.is_guessed,
    )
    draft = ingest.MessageDraft(
        message.text, Origin(message.origin), place=message.place, lat=message.lat, lon=message.lon
    )
    return ingest.analyse_draft(room, draft, message.text, classification)


@transaction.atomic
def _save_groups(room: Room, signal_ids: list[int], reports: list[_Report]) -> None:
    room = actions.lock_room(room)
    waiting = Signal.objects.filter(queue.UNGROUPED, pk__in=signal_ids).order_by()
    own = waiting.in_bulk()
    untouched = set(waiting.filter(UNTOUCHED).values_list("pk", flat=True))
    waiting.update(ungrouped_since=None)
    reports = [report for report in reports if report.message.signal_id in own]
    if not reports:
        return
    matched = {report.match.signal for report in reports if report.match}
    targets = Signal.objects.filter(merged_into=None, messages_count__gt=0).in_bulk(matched)
    moves = []
    indexed = []
    for report in reports:
        signal = own[report.message.signal_id]
        # A report that has become an emergency since was not compared as strictly as one.
        can_move = signal.pk in untouched and signal.urgency == report.item.classification.urgency
        target = targets.get(report.match.signal) if report.match and can_move else None
        if target is None or target == signal:
            target = targets.get(signal.pk, signal)
            _save_location(target, report)
        else:
            target.room = room
            _absorb(target, signal, report)
            moves.append((report, target))
        indexed.append((target, report.item.features))
    _save_addresses(reports)
    if moves:
        _move_messages(moves)
    indexing.index_signals(room, indexed)
    live_actions.broadcast(room.channel, what="signal", id=indexed[-1][0].pk, count=len(reports))


def _save_addresses(reports: list[_Report]) -> None:
    unread = [each for each in reports if each.message.place and each.message.address_parts is None]
    unchanged = Message.objects.filter(pk__in=[each.message.pk for each in unread], address_parts__isnull=True)
    places = dict(unchanged.values_list("pk", "place"))
    for report in unread:
        report.message.address_parts = stored.serialize(report.item.draft.location or NO_ADDRESS)
    messages = [each.message for each in unread if places.get(each.message.pk) == each.message.place]
    core_actions.bulk_update(messages, ["address_parts"])


def _save_location(signal: Signal, report: _Report) -> None:
    draft = report.item.draft
    message = report.message
    if report.item.place is None or message.lat is not None:
        return
    Message.objects.filter(pk=message.pk).update(lat=draft.lat, lon=draft.lon)
    if signal.place == message.place:  # otherwise staff have corrected it
        ingest.fill_signal_location(signal, report.item)
        signal.save(update_fields=["place", "lat", "lon"])


def _absorb(target: Signal, signal: Signal, report: _Report) -> None:
    """Update `target` as if the report had joined it on arrival: waiting to be grouped postpones no reminder."""
    target.first_at, target.last_at = min(target.first_at, signal.first_at), max(target.last_at, signal.last_at)
    ingest.fill_signal_location(target, report.item)
    attention.apply_new_information(target, report.item.classification, report.message.origin)
    target.unread_since = min(filter(None, [target.unread_since, signal.unread_since]))
    target.attention_at = min(filter(None, [target.attention_at, signal.attention_at]))


def _move_messages(moves: list[tuple[_Report, Signal]]) -> None:
    """Move each message under a new id, so that a page of its new signal loaded earlier cannot mark it as read."""
    targets = {target.pk: target for _report, target in moves}
    core_actions.bulk_update(list(targets.values()), ingest.UPDATED_FIELDS)
    # The emptied signals only redirect. They keep no text, since erasing the report would not reach it.
    emptied = [Signal(pk=report.message.signal_id, merged_into=target) for report, target in moves]
    core_actions.bulk_update(emptied, ["merged_into", "title", "place", "lat", "lon", "messages_count", "source_count"])
    moved = {report.message.pk: report.message for report, _target in moves}
    for pk, case_id in Message.objects.filter(pk__in=moved).values_list("pk", "case"):
        moved[pk].case_id = case_id  # its person may have been listed since the message was read
    Message.objects.filter(pk__in=moved).delete()
    for report, target in moves:
        message = report.message
        draft = report.item.draft
        message.signal = target
        message.lat = draft.lat
        message.lon = draft.lon
    core_actions.bulk_insert(list(moved.values()))
    copies: dict[int, list[Message]] = {}
    for report, _target in moves:
        if report.match and (original := report.match.duplicate_of):
            copies.setdefault(moved[original].pk if original in moved else original, []).append(report.message)
    for original, signal_id in Message.objects.filter(pk__in=copies).values_list("pk", "signal"):
        for message in copies[original]:
            if message.signal_id == signal_id:
                message.copies_id = original
    core_actions.bulk_update([message for message in moved.values() if message.copies_id], ["copies"])
    source_counts.count_new_messages(targets, list(moved.values()))
