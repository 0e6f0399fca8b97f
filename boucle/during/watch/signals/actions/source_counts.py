"""Mark duplicate messages, and count the independent sources of each signal (a group of messages about one event)."""

from collections import defaultdict

from django.db.models import QuerySet

from boucle.during.watch.models import Message, Signal
from boucle.during.watch.signals import similarity_index
from boucle.during.watch.signals.engine.similarity import is_duplicate
from boucle.during.watch.verification import engine
from boucle.during.watch.verification.queries import iter_message_refs

MAX_COMPARED = 200  # messages, compared pairwise


def mark_duplicates(messages: QuerySet[Message]) -> None:
    """Mark each message that duplicates an earlier one among `messages`.

    Call this after a merge, because messages of different signals were never compared. Also call it after a deletion,
    because deleting an original leaves its duplicates unmarked.
    """
    originals = list(messages.filter(copies=None).defer("photo").order_by("id")[:MAX_COMPARED])
    features = [similarity_index.extract_message_features(message) for message in originals]
    for index, message in enumerate(originals):
        message.copies = next(
            (originals[before] for before in range(index) if is_duplicate(features[index], features[before])), None
        )
    Message.objects.bulk_update([message for message in originals if message.copies_id], ["copies"])


def recount_sources(signals: dict[int, Signal]) -> None:
    by_signal = defaultdict(list)
    for signal_id, message in iter_message_refs(Message.objects.filter(signal__in=signals)):
        by_signal[signal_id].append(message)
    by_counts = defaultdict(list)  # most signals have one message and one source, so one UPDATE covers them
    for signal_id, signal in signals.items():
        signal.messages_count = len(by_signal[signal_id])
        signal.voices = len(set(engine.group_by_source(by_signal[signal_id]).values()))
        by_counts[signal.messages_count, signal.voices].append(signal_id)
    for (count, source_count), signal_ids in by_counts.items():
        Signal.objects.filter(pk__in=signal_ids).update(messages_count=count, voices=source_count)
