"""Index the words of a signal (a group of messages about one event), so that similar messages can join it later."""

from collections.abc import Iterable

from boucle.during.watch.models import Room, Signal, SimilarityKey
from boucle.during.watch.signals.engine import tokenizer
from boucle.during.watch.signals.engine.tokenizer import TextFeatures


def index_signals(room: Room, all_features: Iterable[tuple[Signal, TextFeatures]]) -> None:
    pairs = {(tokenizer.hash_token(word), signal.pk) for signal, features in all_features for word in features.tokens}
    SimilarityKey.objects.bulk_create(
        [SimilarityKey(room=room, value=value, signal_id=signal) for value, signal in sorted(pairs)],
        ignore_conflicts=True,
    )
