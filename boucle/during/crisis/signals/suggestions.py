"""Suggest signals (groups of messages) that may be the same event, but are too different to merge automatically."""

from boucle.during.crisis.models import Signal
from boucle.during.crisis.signals import similarity_index
from boucle.during.crisis.signals.engine.similarity import SUGGEST_THRESHOLD

MAX_SUGGESTIONS = 5


def list_similar_signals(signal: Signal) -> list[Signal]:
    first_message = signal.messages.defer("photo").order_by("id").first()
    if first_message is None:
        return []
    features = similarity_index.extract_message_features(first_message, signal.reading)
    found = similarity_index.load_candidates(signal.room, [features]).rank_matches(features, SUGGEST_THRESHOLD)
    similar_ids = [each.signal for each in found if each.signal != signal.pk][:MAX_SUGGESTIONS]
    rows = signal.room.signals.filter(merged_into=None).in_bulk(similar_ids)
    return [rows[pk] for pk in similar_ids if pk in rows]
