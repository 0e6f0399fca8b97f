"""Index the words of a signal (a group of messages about one event), so that similar messages can join it later."""

from collections.abc import Iterable

from boucle.during.crisis.models import Room, Signal, SimilarityKey
from boucle.during.crisis.signals.engine import tokenizer
from boucle.during.crisis.signals.engine.tokenizer import TextFeatures
from boucle.foundation.core import actions as core_actions


def index_signals(room: Room, all_features: Iterable[tuple[Signal, TextFeatures]]) -> None:
    """Add the words that are not indexed yet. The caller must hold the room's lock."""
    pairs = {(tokenizer.hash_token(word), signal.pk) for signal, features in all_features for word in features.tokens}
    known = SimilarityKey.objects.filter(
        signal__in={signal for _value, signal in pairs}, value__in={value for value, _signal in pairs}
    )
    new = sorted(pairs.difference(known.order_by().values_list("value", "signal")))
    core_actions.insert_rows(SimilarityKey, ["room_id", "value", "signal_id"], [(room.pk, *pair) for pair in new])
