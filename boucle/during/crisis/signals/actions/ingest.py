"""Classify and geocode incoming messages, and group them into signals (one signal per reported event)."""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from functools import partial
from typing import Any

from django.db import connection, transaction
from django.db.models import QuerySet
from django.utils.translation import gettext as _

from boucle.during.cases.models import Case
from boucle.during.crisis import actions
from boucle.during.crisis.enums import MessageCategory, Origin, Urgency, VerificationLevel
from boucle.during.crisis.models import Message, Room, Signal, Source
from boucle.during.crisis.signals import classifier, queue, similarity_index
from boucle.during.crisis.signals.actions import attention, indexing, source_counts, verification
from boucle.during.crisis.signals.classifier import GeocodedPlace
from boucle.during.crisis.signals.engine.grouping import SignalIndex
from boucle.during.crisis.signals.engine.tokenizer import TextFeatures
from boucle.during.crisis.signals.senders import hash_author
from boucle.foundation.accounts.models import User
from boucle.foundation.core import actions as core_actions
from boucle.foundation.core import clock, fast_select
from boucle.foundation.core import text as core_text
from boucle.foundation.core.columns import fit
from boucle.foundation.lifecycle.models import Contact, Contribution
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.live import actions as live_actions
from boucle.foundation.territories.addresses import reader, stored
from boucle.foundation.territories.addresses.values import NO_ADDRESS, Address

BATCH_SIZE = 250  # messages per transaction, which bounds how long log writers wait
RUSH_BACKLOG = 5  # ungrouped reports
# These messages come directly from a person. They always count as new, and are accepted even after closing.
DIRECT_ORIGINS = (Origin.RESIDENT, Origin.PHONE, Origin.SMS, Origin.FIELD, Origin.LOG)
UNCLASSIFIED_ORIGINS = (*DIRECT_ORIGINS, Origin.INJECT)
UPDATED_FIELDS = ("first_at", "last_at", "place", "lat", "lon", *attention.FIELDS)  # when a message joins a signal


@dataclass(frozen=True)
class MessageDraft:
    text: str
    origin: Origin
    said_at: datetime | None = None  # None: now
    external_id: str = ""  # for deduplication
    author: str = ""  # account or phone number; only a digest is stored
    address: str = ""  # link to the original
    place: str = ""
    lat: float | None = None
    lon: float | None = None
    location: Address | None = None  # of `place`, once it has been read
    source: Source | None = None
    contribution: Contribution | None = None
    contact: Contact | None = None
    photo: bytes | None = None
    is_urgent: bool = False  # declared by the sender or the agent
    entered_by: User | None = None
    signal_id: int | None = None  # None: group by similarity
    category: MessageCategory | None = None  # as its author answered
    case: Case | None = None
    name: str = ""  # of the people concerned, if no case holds them
    size: int | None = None
    own_words: str | None = None  # what the danger detector reads, if a form added words to them


@dataclass(frozen=True)
class AnalysedDraft:
    draft: MessageDraft
    classification: classifier.Classification
    features: TextFeatures
    place: GeocodedPlace | None


@dataclass(frozen=True)
class Placement:
    """The signal to which a message is assigned. Signals and messages that are not saved yet have negative ids."""

    signal: int
    duplicate_of: int | None  # id of the original message
    is_news: bool  # the message adds information, so staff must read it


def ingest_messages(*, room: Room, drafts: Sequence[MessageDraft]) -> list[Message]:
    """Save the drafts as messages, group them into signals, and return the messages in order.

    A message already stored with the same origin and external id is returned unchanged, so retrying is safe. Once the
    situation is closed, raises NotAllowedError unless every origin is in `DIRECT_ORIGINS`.
    """
    received: list[Message] = []
    for at in range(0, len(drafts), BATCH_SIZE):
        received += _save_batch(room, _analyse_drafts(room, drafts[at : at + BATCH_SIZE]))
    return received


def prepare_message(
    *, room: Room, draft: MessageDraft, classification: classifier.Classification
) -> Callable[[], object]:
    """Return a function that saves a new message, to call inside a transaction. The draft must be already cleaned.

    The message becomes a signal of its own, which staff see at once and `backlog` later locates and groups. An
    emergency is located at once, and also compared unless it has its case or `_can_defer_comparison`.
    """
    now = clock.now()
    emergency = None
    is_compared = False
    if draft.is_urgent or classification.urgency == Urgency.HIGH:
        emergency = analyse_draft(room, draft, draft.text, classification)
        if is_compared := draft.case is None and not _can_defer_comparison(room):
            candidates = similarity_index.load_candidates(room, [emergency.features])
            if match := candidates.find_match(emergency.features):
                return partial(_join_signal, room, emergency, candidates, match.signal)
        draft = emergency.draft
        classification = emergency.classification
    signal = _build_signal(room, draft.text, classification, min(draft.said_at or now, now))
    signal.messages_count = signal.source_count = 1
    signal.ungrouped_since = None if is_compared else now
    if emergency:
        fill_signal_location(signal, emergency)
    else:
        signal.place = draft.place
        signal.lat = draft.lat
        signal.lon = draft.lon
    message = _build_message(room, draft, classification, signal, Placement(-1, None, is_news=True))
    return partial(_save_alone, message, classification, emergency)


def analyse_draft(
    room: Room, draft: MessageDraft, text: str, classification: classifier.Classification
) -> AnalysedDraft:
    """Geocode a classified draft and extract its features. `text` is its cleaned text."""
    place_text = fit(Message, "place", core_text.clean_line(draft.place))
    location = draft.location or reader.read_address(place_text, room.situation.territory)
    location = location._replace(words=place_text).with_position(draft.lat, draft.lon)
    if location.position or place_text:
        place = classifier.geocode_place_field(location, room.situation.territory)
    else:
        place = classifier.geocode_text(text, room.situation.territory)
    lat, lon = (place.lat, place.lon) if place and place.is_exact else (None, None)
    classification = classification.as_emergency() if draft.is_urgent else classification
    is_urgent = classification.urgency == Urgency.HIGH
    features = similarity_index.extract_features(
        text, draft.origin, place_text, lat, lon, classification.reading, is_urgent=is_urgent
    )
    return AnalysedDraft(
        replace(draft, text=text, place=place_text, lat=lat, lon=lon, location=location),
        classification,
        features,
        place,
    )


def fill_signal_location(signal: Signal, item: AnalysedDraft) -> None:
    signal.place = signal.place or item.draft.place or (fit(Signal, "place", item.place.name) if item.place else "")
    if signal.lat is None and item.place:
        signal.lat, signal.lon = item.place.lat, item.place.lon


def _can_defer_comparison(room: Room) -> bool:
    """In a rush, the worker compares emergencies too, unless one could overturn a denial."""
    return len(_list_ungrouped()) == RUSH_BACKLOG and not _find_denied(room.pk)


@fast_select.cache_sql
def _list_ungrouped() -> QuerySet[Any, Any]:
    return Signal.objects.filter(queue.UNGROUPED).order_by("ungrouped_since").values_list("pk")[:RUSH_BACKLOG]


@fast_select.cache_sql
def _find_denied(room_id: int) -> QuerySet[Any, Any]:
    denied = Signal.objects.filter(room=room_id, verification_level=VerificationLevel.DENIED)
    return denied.order_by().values_list("pk")[:1]


def _save_alone(message: Message, classification: classifier.Classification, emergency: AnalysedDraft | None) -> None:
    room = message.room
    signal = message.signal
    _lock(room)
    message.received_at = clock.now()
    attention.apply_new_information(signal, classification, message.origin)
    core_actions.bulk_insert([signal])
    core_actions.bulk_insert([message])
    if emergency:
        if signal.ungrouped_since is None:
            indexing.index_signals(room, [(signal, emergency.features)])
        verification.reopen_denials_of_messages(room, [message])
    live_actions.broadcast(room.channel, what="signal", id=signal.pk, count=1)


def _join_signal(room: Room, item: AnalysedDraft, candidates: SignalIndex, signal_id: int) -> None:
    """Check the match again, since the signal may have been merged, corrected or emptied before the lock was taken."""
    _lock(room)
    candidates.members.clear()
    similarity_index.load_members(candidates, [signal_id])
    _create_messages(room, [item], candidates)


def _lock(room: Room) -> None:
    """Lock the room without reloading it, so that message ids follow the order of commits."""
    if connection.features.has_select_for_update:
        fast_select.fetch_rows(Room, "WHERE situation_id = %s FOR UPDATE", room.pk)


def _analyse_drafts(room: Room, drafts: Sequence[MessageDraft]) -> list[AnalysedDraft]:
    """Classify and geocode the drafts. This is the slowest step, so it runs before the room is locked."""
    texts = [fit(Message, "text", core_text.clean(draft.text)) or _("Photo with no text") for draft in drafts]
    pairs = list(zip(drafts, texts, strict=True))
    watched = [text for draft, text in pairs if draft.origin not in UNCLASSIFIED_ORIGINS]
    classified = iter(classifier.classify_with_danger(watched) if watched else ())
    return [
        analyse_draft(
            room, draft, text, _read(draft, text) if draft.origin in UNCLASSIFIED_ORIGINS else next(classified)
        )
        for draft, text in pairs
    ]


def _read(draft: MessageDraft, text: str) -> classifier.Classification:
    """Until a member says otherwise, an SMS may be a request, which must get an answer."""
    is_request = draft.is_urgent or draft.origin == Origin.SMS
    default = MessageCategory.REQUEST if is_request else MessageCategory.DAMAGE
    return classifier.read_direct(text if draft.own_words is None else draft.own_words, draft.category or default)


@transaction.atomic
def _save_batch(room: Room, items: Sequence[AnalysedDraft]) -> list[Message]:
    locked = actions.lock_room(room)
    if locked.situation.is_closed and any(item.draft.origin not in DIRECT_ORIGINS for item in items):
        raise NotAllowedError(_("This situation is closed: it no longer accepts messages."))
    existing = _load_existing(locked, [item.draft for item in items])
    new = {_get_dedupe_key(item.draft) or index: item for index, item in enumerate(items)}
    new = {name: item for name, item in new.items() if name not in existing}
    if new:
        candidates = similarity_index.load_candidates(locked, [item.features for item in new.values()])
        existing |= dict(zip(new, _create_messages(locked, list(new.values()), candidates), strict=True))
    return [existing[_get_dedupe_key(item.draft) or index] for index, item in enumerate(items)]


def _get_dedupe_key(draft: MessageDraft) -> tuple[str, str] | None:
    return (draft.origin, draft.external_id) if draft.external_id else None


def _load_existing(room: Room, drafts: Iterable[MessageDraft]) -> dict[tuple[str, str] | int, Message]:
    keys = list(filter(None, map(_get_dedupe_key, drafts)))
    # The database uses the partial index `message_once` only if the query repeats its condition.
    indexed = room.messages.exclude(external_id="").filter(origin__in={origin for origin, _id in keys}).order_by()
    candidates = indexed.filter(external_id__in=[id_ for _origin, id_ in keys]).prefetch_related("signal")
    return {(message.origin, message.external_id): message for message in candidates}


def _create_messages(room: Room, items: list[AnalysedDraft], candidates: SignalIndex) -> list[Message]:
    placements = [_assign_signal(candidates, number, item) for number, item in enumerate(items, 1)]
    signals = _save_signals(room, items, placements)
    messages = Message.objects.bulk_create(
        _build_message(room, item.draft, item.classification, signals[placement.signal], placement)
        for item, placement in zip(items, placements, strict=True)
    )
    duplicates = []
    for message, placement in zip(messages, placements, strict=True):
        if placement.duplicate_of is not None and placement.duplicate_of < 0:
            message.copies = messages[-placement.duplicate_of - 1]
            duplicates.append(message)
    Message.objects.bulk_update(duplicates, ["copies"])
    indexing.index_signals(
        room, ((message.signal, item.features) for message, item in zip(messages, items, strict=True))
    )
    source_counts.count_new_messages({signal.pk: signal for signal in signals.values()}, messages)
    emergencies = [each for each in messages if each.is_urgent and each.origin in DIRECT_ORIGINS]
    verification.reopen_denials_of_messages(room, emergencies)
    live_actions.broadcast(room.channel, what="signal", id=messages[-1].signal_id, count=len(messages))
    return messages


def _assign_signal(candidates: SignalIndex, number: int, item: AnalysedDraft) -> Placement:
    if item.draft.signal_id is not None:
        return Placement(item.draft.signal_id, None, is_news=True)
    found = candidates.find_match(item.features)
    signal, duplicate_of = (found.signal, found.duplicate_of) if found else (-number, None)
    # Only a message that adds no word counts as a repost, since a single new word may matter.
    is_repost = any(
        each.message == duplicate_of and item.features.tokens <= each.features.tokens
        for each in candidates.members[signal]
    )
    candidates.add(signal, -number, item.features, is_copy=duplicate_of is not None)
    is_news = item.draft.origin in DIRECT_ORIGINS or not is_repost
    if is_news:
        candidates.denied.discard(signal)
    return Placement(signal, duplicate_of, is_news)


def _save_signals(room: Room, items: list[AnalysedDraft], placements: list[Placement]) -> dict[int, Signal]:
    signals: dict[int, Signal] = Signal.objects.in_bulk(
        {placement.signal for placement in placements if placement.signal > 0}
    )
    existing = list(signals.values())
    for placement, item in zip(placements, items, strict=True):
        said_at = min(item.draft.said_at or clock.now(), clock.now())
        if placement.signal not in signals:
            signals[placement.signal] = _build_signal(room, item.draft.text, item.classification, said_at)
        signal = signals[placement.signal]
        signal.room = room
        signal.first_at, signal.last_at = min(signal.first_at, said_at), max(signal.last_at, said_at)
        fill_signal_location(signal, item)
        if placement.is_news:
            attention.apply_new_information(signal, item.classification, item.draft.origin)
    core_actions.bulk_update(existing, UPDATED_FIELDS)
    Signal.objects.bulk_create(signal for number, signal in signals.items() if number < 0)
    return signals


def _build_signal(room: Room, text: str, classification: classifier.Classification, said_at: datetime) -> Signal:
    return Signal(
        room=room,
        title=similarity_index.build_title(text),
        topic=classification.topic,
        reading=classification.reading,
        urgency=classification.urgency,
        is_guessed=classification.is_guessed,
        certainty=classification.certainty,
        first_at=said_at,
        last_at=said_at,
    )


def _build_message(
    room: Room, draft: MessageDraft, classification: classifier.Classification, signal: Signal, placement: Placement
) -> Message:
    duplicate_of = placement.duplicate_of
    now = clock.now()
    return Message(
        room=room,
        signal=signal,
        origin=draft.origin,
        source=draft.source,
        contribution=draft.contribution,
        external_id=draft.external_id,
        text=draft.text,
        author=hash_author(room, draft.author),
        contact=draft.contact,
        case=draft.case,
        entered_by=draft.entered_by,
        address=draft.address,
        place=draft.place,
        address_parts=stored.serialize(draft.location or NO_ADDRESS),
        lat=draft.lat,
        lon=draft.lon,
        said_at=min(draft.said_at or now, now),
        received_at=now,
        copies_id=duplicate_of if duplicate_of and duplicate_of > 0 else None,
        photo=draft.photo,
        is_unread=placement.is_news,
        is_urgent=classification.urgency == Urgency.HIGH,
        is_guessed=classification.is_guessed,
        name=draft.name,
        size=draft.size,
    )
