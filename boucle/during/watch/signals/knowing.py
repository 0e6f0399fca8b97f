"""The signals of a room that new messages may belong to, read for the engine; and their keys, written for the next."""

import re
from collections import defaultdict
from collections.abc import Collection, Iterable
from dataclasses import replace

from django.db.models import Count, F, Window
from django.db.models.functions import RowNumber

from boucle.during.watch.enums import Origin, Reading, Rung
from boucle.during.watch.models import LikenessKey, Message, Room, Signal
from boucle.during.watch.signals.engine import grouping, words
from boucle.during.watch.signals.engine.words import Sense
from boucle.foundation.core import text as texts

LINK_LINE = re.compile(r"^[^:\n]{1,20}:\s*https?://\S+$", re.MULTILINE)  # "Source: https://…"
HEARD = (Origin.PHONE, Origin.FIELD, Origin.LOG)


def read_signals(room: Room, senses: Iterable[Sense]) -> grouping.Signals:
    """Five queries, however many messages."""
    by_key = {words.make_key(word): word for sense in senses for word in sense.words}
    keys = LikenessKey.objects.filter(room=room).order_by()
    counted = keys.filter(value__in=list(by_key)).values_list("value").annotate(Count("id"))
    having = {by_key[value]: count for value, count in counted}
    rare = [value for value, word in by_key.items() if 0 < having.get(word, 0) <= grouping.COMMON]
    holders: dict[str, set[int]] = defaultdict(set)
    for value, signal in keys.filter(value__in=rare).values_list("value", "signal_id"):
        holders[by_key[value]].add(signal)
    signals = grouping.Signals(room.signals.count(), having, holders)
    likely = {signal for sense in senses for signal in signals.list_likely(sense)}
    add_members(signals, likely)
    signals.denied = set(room.signals.filter(pk__in=likely, rung=Rung.DENIED).values_list("pk", flat=True))
    return signals


def add_members(signals: grouping.Signals, chosen: Collection[int]) -> None:
    """The first messages of each signal that copy no other."""
    rows = (
        Message.objects.filter(signal__in=chosen, copies=None)
        .annotate(rank=Window(RowNumber(), partition_by=F("signal"), order_by="id"))
        .filter(rank__lte=grouping.KEPT)
        .order_by("id")
        .values_list("id", "signal", "text", "origin", "place", "lat", "lon", "signal__reading", "is_urgent")
    )
    for message, signal, text, origin, place, lat, lon, reading, is_urgent in rows:
        sense = read_sense(text, origin, place, lat, lon, reading, is_urgent=is_urgent)
        signals.members[signal].append(grouping.Member(message, sense))


def read_message(message: Message, reading: str = "") -> Sense:
    return read_sense(message.text, message.origin, message.place, message.lat, message.lon, reading)


def read_sense(
    text: str, origin: str, place: str, lat: float | None, lon: float | None, reading: str, *, is_urgent: bool = False
) -> Sense:
    """Callers copy nobody: their words are those of whoever typed them."""
    point = None if lat is None or lon is None else (lat, lon)
    sense = words.read_sense(text, point, place=place, is_request=reading == Reading.REQUEST)
    sense = replace(sense, is_urgent=is_urgent and origin not in (Origin.WATCHED, Origin.INJECT))
    return replace(sense, phrases=frozenset()) if origin in HEARD else sense


def write_title(text: str) -> str:
    """The first words of a message, without whom it quotes."""
    lines = (texts.clean_line(line) for line in words.NOT_SAID.sub(" ", LINK_LINE.sub("", text)).splitlines())
    return (" · ".join(filter(None, lines)) or texts.clean_line(text))[:160]


def write_keys(room: Room, senses: Iterable[tuple[Signal, Sense]]) -> None:
    """Those that are there already stay."""
    pairs = {(words.make_key(word), signal.pk) for signal, sense in senses for word in sense.words}
    LikenessKey.objects.bulk_create(
        [LikenessKey(room=room, value=value, signal_id=signal) for value, signal in sorted(pairs)],
        ignore_conflicts=True,
    )
