"""Load the signals (groups of messages about one event) that a new message may join, and build a signal's title."""

import re
from collections import defaultdict
from collections.abc import Collection, Iterable
from dataclasses import replace
from functools import lru_cache

from django.db.models import Count, F, Window
from django.db.models.functions import RowNumber
from django.utils.text import Truncator

from boucle.during.crisis.enums import MessageCategory, Origin, VerificationLevel
from boucle.during.crisis.models import Message, Room, Signal, SimilarityKey
from boucle.during.crisis.signals.engine import grouping, tokenizer
from boucle.during.crisis.signals.engine.similarity import SUGGEST_THRESHOLD
from boucle.during.crisis.signals.engine.tokenizer import TextFeatures
from boucle.foundation.core import text as core_text

LINK_LINE = re.compile(r"^[^:\n]{1,20}:\s*https?://\S+$", re.MULTILINE)  # "Source: https://…"
EMAIL_ADDRESS = re.compile(r"(?<!\S)[^\s@]{1,64}@\S*")  # even a mistyped one
TRANSCRIBED_ORIGINS = (Origin.PHONE, Origin.FIELD, Origin.LOG)
MAX_SUGGESTIONS = 5


def load_candidates(room: Room, all_features: Iterable[TextFeatures]) -> grouping.SignalIndex:
    by_key = {tokenizer.hash_token(word): word for features in all_features for word in features.tokens}
    keys = SimilarityKey.objects.filter(room=room).order_by()
    counted = keys.filter(value__in=list(by_key)).values_list("value").annotate(Count("id"))
    frequencies = {by_key[value]: count for value, count in counted}
    rare = [value for value, word in by_key.items() if 0 < frequencies.get(word, 0) <= grouping.MAX_TOKEN_FREQUENCY]
    postings: dict[str, set[int]] = defaultdict(set)
    for value, signal in keys.filter(value__in=rare).values_list("value", "signal_id"):
        postings[by_key[value]].add(signal)
    indexed = room.signals.filter(merged_into=None, ungrouped_since=None)
    signals = grouping.SignalIndex(indexed.count(), frequencies, postings)
    likely = {signal for features in all_features for signal in signals.list_candidates(features)}
    load_members(signals, likely)
    signals.denied = set(
        room.signals.filter(pk__in=likely, verification_level=VerificationLevel.DENIED).values_list("pk", flat=True)
    )
    return signals


def list_similar_signals(signal: Signal) -> list[Signal]:
    """Suggest signals that may be the same event, but are too different to merge automatically."""
    first_message = signal.messages.defer("photo").order_by("id").first()
    if first_message is None:
        return []
    features = extract_message_features(first_message, signal.reading)
    found = load_candidates(signal.room, [features]).rank_matches(features, SUGGEST_THRESHOLD)
    similar_ids = [each.signal for each in found if each.signal != signal.pk][:MAX_SUGGESTIONS]
    rows = signal.room.signals.filter(merged_into=None).in_bulk(similar_ids)
    return [rows[pk] for pk in similar_ids if pk in rows]


def load_members(signals: grouping.SignalIndex, signal_ids: Collection[int]) -> None:
    rows = (
        Message.objects.filter(signal__in=signal_ids, copies=None)
        .annotate(rank=Window(RowNumber(), partition_by=F("signal"), order_by="id"))
        .filter(rank__lte=grouping.MAX_MEMBERS)
        .order_by("id")
        .values_list("id", "signal", "text", "origin", "place", "lat", "lon", "signal__reading", "is_urgent")
    )
    for message, signal, text, origin, place, lat, lon, category, is_urgent in rows:
        features = extract_features(text, origin, place, lat, lon, category, is_urgent=is_urgent)
        signals.members[signal].append(grouping.Member(message, features))


def extract_message_features(message: Message, category: str = "") -> TextFeatures:
    return extract_features(message.text, message.origin, message.place, message.lat, message.lon, category)


@lru_cache(maxsize=2000)  # about 10 MiB; the same candidates are compared with report after report
def extract_features(
    text: str, origin: str, place: str, lat: float | None, lon: float | None, category: str, *, is_urgent: bool = False
) -> TextFeatures:
    """Return the features by which a message is compared with others.

    A message transcribed by staff gets no shingles (runs of consecutive words). Staff reuse the same wording, which
    would otherwise make different calls look like duplicates.
    """
    point = None if lat is None or lon is None else (lat, lon)
    features = tokenizer.extract_features(text, point, place=place, is_request=category == MessageCategory.REQUEST)
    features = replace(features, is_urgent=is_urgent and origin not in (Origin.WATCHED, Origin.INJECT))
    return replace(features, shingles=frozenset()) if origin in TRANSCRIBED_ORIGINS else features


def build_title(text: str) -> str:
    """Build a signal's title without email addresses, because titles are quoted in the log."""
    text = EMAIL_ADDRESS.sub("…", text)
    lines = (
        core_text.clean_line(line)
        for line in tokenizer.MENTIONS_AND_LINKS.sub(" ", LINK_LINE.sub("", text)).splitlines()
    )
    return Truncator(" · ".join(filter(None, lines)) or core_text.clean_line(text)).chars(160)
