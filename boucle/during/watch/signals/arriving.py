"""The one door by which messages come in, whoever brings them. Those that say the same thing become one signal."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from datetime import datetime

from django.db import transaction
from django.utils.crypto import salted_hmac
from django.utils.translation import gettext as _

from boucle.during.watch import actions
from boucle.during.watch.enums import Origin, Urgency
from boucle.during.watch.models import Message, Room, Signal, Source
from boucle.during.watch.reading import first
from boucle.during.watch.reading.first import FoundPlace
from boucle.during.watch.signals import attention, knowing, voices
from boucle.during.watch.signals.engine.grouping import Signals
from boucle.during.watch.signals.engine.words import Sense
from boucle.foundation.core import clock
from boucle.foundation.core import text as texts
from boucle.foundation.lifecycle.models import Contact, Contribution
from boucle.foundation.lifecycle.rules import NotPossible
from boucle.foundation.live import actions as live

AT_ONCE = 250  # messages of one transaction: whoever writes a line of the log meanwhile waits for no more than these
# Somebody took the trouble to write or call: always news, and accepted even after the situation is closed.
DIRECT = (Origin.RESIDENT, Origin.PHONE, Origin.FIELD, Origin.LOG)


@dataclass(frozen=True)
class MessageDraft:
    text: str
    origin: Origin
    said_at: datetime | None = None  # None: now
    external_id: str = ""  # by which it is known when it comes again
    author: str = ""  # a public account, a telephone number: kept as a digest alone
    address: str = ""  # where it can be read
    place: str = ""
    lat: float | None = None
    lon: float | None = None
    source: Source | None = None
    contribution: Contribution | None = None
    contact: Contact | None = None
    photo: bytes | None = None
    is_urgent: bool = False  # declared by whoever sent or typed it


@dataclass(frozen=True)
class Read:
    """A draft, with what is known of it before anything is written."""

    draft: MessageDraft
    text: str
    first: first.FirstReading
    sense: Sense
    place: FoundPlace | None


@dataclass(frozen=True)
class Placement:
    """Where a message goes. Rows that are not saved yet have negative numbers."""

    signal: int
    copied: int | None  # the message whose words it repeats
    is_news: bool


def receive_messages(*, room: Room, drafts: Sequence[MessageDraft]) -> list[Message]:
    """In the same order. One that is there already, by its origin and external id, is given back.

    Thousands are written in several transactions: sent again after a failure, none is there twice.
    Raises NotPossible for feeds and files once the situation is closed."""
    received: list[Message] = []
    for at in range(0, len(drafts), AT_ONCE):
        received += keep_messages(room, read_drafts(room, drafts[at : at + AT_ONCE]))
    return received


def read_drafts(room: Room, drafts: Sequence[MessageDraft]) -> list[Read]:
    """Done before the room is held: it takes the longest."""
    said = [texts.clean(draft.text)[:4000] or _("A photo without a word") for draft in drafts]
    reads = []
    for draft, text, reading in zip(drafts, said, first.read_texts(said), strict=True):
        typed = texts.clean_line(draft.place)[:200]
        if draft.lat is not None and draft.lon is not None:
            place: FoundPlace | None = FoundPlace(typed, draft.lat, draft.lon, is_exact=True)
        elif typed:
            place = first.find_typed_place(typed, room.situation.territory)
        else:
            place = first.find_place(text, room.situation.territory)
        lat, lon = (place.lat, place.lon) if place and place.is_exact else (None, None)
        reading = reading.as_emergency() if draft.is_urgent else reading
        is_urgent = reading.urgency == Urgency.HIGH
        sense = knowing.read_sense(text, draft.origin, typed, lat, lon, reading.reading, is_urgent=is_urgent)
        placed = replace(draft, place=typed, lat=lat, lon=lon)
        reads.append(Read(placed, text, reading, sense, place))
    return reads


@transaction.atomic
def keep_messages(room: Room, reads: Sequence[Read]) -> list[Message]:
    locked = actions.lock_room(room)
    if locked.situation.is_closed and any(read.draft.origin not in DIRECT for read in reads):
        raise NotPossible(_("This situation is closed: it takes no more messages."))
    there = find_known(locked, [read.draft for read in reads])
    new = {name_draft(read.draft) or index: read for index, read in enumerate(reads)}
    new = {name: read for name, read in new.items() if name not in there}
    if new:
        there |= dict(zip(new, group_messages(locked, list(new.values())), strict=True))
    return [there[name_draft(read.draft) or index] for index, read in enumerate(reads)]


def name_draft(draft: MessageDraft) -> tuple[str, str] | None:
    return (draft.origin, draft.external_id) if draft.external_id else None


def find_known(room: Room, drafts: Iterable[MessageDraft]) -> dict[tuple[str, str] | int, Message]:
    outside = [draft.external_id for draft in drafts if draft.external_id]
    known = room.messages.filter(external_id__in=outside).select_related("signal") if outside else ()
    return {(message.origin, message.external_id): message for message in known}


def group_messages(room: Room, reads: list[Read]) -> list[Message]:
    known = knowing.read_signals(room, [read.sense for read in reads])
    places = [place_message(known, number, read) for number, read in enumerate(reads, 1)]
    signals = write_signals(room, reads, places)
    messages = Message.objects.bulk_create(
        write_message(room, read, signals[place.signal], place) for read, place in zip(reads, places, strict=True)
    )
    copies = []
    for message, place in zip(messages, places, strict=True):
        if place.copied is not None and place.copied < 0:
            message.copies = messages[-place.copied - 1]
            copies.append(message)
    Message.objects.bulk_update(copies, ["copies"])
    knowing.write_keys(room, ((message.signal, read.sense) for message, read in zip(messages, reads, strict=True)))
    voices.count_again({signal.pk: signal for signal in signals.values()})
    live.tell_channel(room.channel, what="signal", id=messages[-1].signal_id, count=len(messages))
    return messages


def place_message(known: Signals, number: int, read: Read) -> Placement:
    found = known.find(read.sense)
    signal, copied = (found.signal, found.copied) if found else (-number, None)
    # A repost that adds a single word may add the one that matters.
    is_repost = any(each.message == copied and read.sense.words <= each.sense.words for each in known.members[signal])
    known.add(signal, -number, read.sense, is_copy=copied is not None)
    is_news = read.draft.origin in DIRECT or not is_repost
    if is_news:
        known.denied.discard(signal)
    return Placement(signal, copied, is_news)


def write_signals(room: Room, reads: list[Read], places: list[Placement]) -> dict[int, Signal]:
    """Create or update the signals, keyed by `Placement.signal`."""
    signals: dict[int, Signal] = Signal.objects.in_bulk({place.signal for place in places if place.signal > 0})
    there = list(signals.values())
    for place, read in zip(places, reads, strict=True):
        said_at = min(read.draft.said_at or clock.now(), clock.now())
        if place.signal not in signals:
            signals[place.signal] = start_signal(room, read, said_at)
        signal = signals[place.signal]
        signal.room = room
        signal.first_at, signal.last_at = min(signal.first_at, said_at), max(signal.last_at, said_at)
        place_signal(signal, read)
        if place.is_news:
            attention.register_news(signal, read.first, read.draft.origin)
    Signal.objects.bulk_update(there, ["first_at", "last_at", "place", "lat", "lon", *attention.FIELDS])
    Signal.objects.bulk_create(signal for number, signal in signals.items() if number < 0)
    return signals


def start_signal(room: Room, read: Read, said_at: datetime) -> Signal:
    return Signal(
        room=room,
        title=knowing.write_title(read.text),
        topic=read.first.topic,
        reading=read.first.reading,
        urgency=read.first.urgency,
        certainty=read.first.certainty,
        first_at=said_at,
        last_at=said_at,
    )


def place_signal(signal: Signal, read: Read) -> None:
    """By the first of its messages that says where."""
    signal.place = signal.place or read.draft.place or (read.place.name[:200] if read.place else "")
    if signal.lat is None and read.place:
        signal.lat, signal.lon = read.place.lat, read.place.lon


def write_message(room: Room, read: Read, signal: Signal, place: Placement) -> Message:
    draft, copied, now = read.draft, place.copied, clock.now()
    return Message(
        room=room,
        signal=signal,
        origin=draft.origin,
        source=draft.source,
        contribution=draft.contribution,
        external_id=draft.external_id,
        text=read.text,
        author=hide_author(room, draft.author),
        contact=draft.contact,
        address=draft.address,
        place=draft.place,
        lat=draft.lat,
        lon=draft.lon,
        said_at=min(draft.said_at or now, now),
        received_at=now,
        copies_id=copied if copied and copied > 0 else None,
        photo=draft.photo,
        is_unread=place.is_news,
        is_urgent=read.first.urgency == Urgency.HIGH,
    )


def hide_author(room: Room, author: str) -> str:
    """The same voice is known again within a room, and nobody can tell who it is."""
    named = author.strip().lower()
    return salted_hmac(f"watch.author.{room.pk}", named, algorithm="sha256").hexdigest() if named else ""
