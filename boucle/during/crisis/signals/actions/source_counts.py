"""Mark duplicate messages, and count the independent sources of each signal (a group of messages about one event)."""

from collections import defaultdict

from django.db.models import Count, QuerySet

from boucle.during.crisis.models import Message, Signal
from boucle.during.crisis.signals import similarity_index
from boucle.during.crisis.signals.engine import independence
from boucle.during.crisis.signals.engine.similarity import is_duplicate
from boucle.during.crisis.signals.queries import iter_message_refs
from boucle.foundation.core import actions as core_actions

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


def count_new_messages(signals: dict[int, Signal], messages: list[Message]) -> None:
    """Add saved messages to their signals' counts. The signals must have been loaded under the room's lock.

    A signal's earlier messages are loaded only if an author or a feed returns, since that can join two sources.
    """
    by_author = Message.objects.filter(signal__in=signals, author__in={each.author for each in messages} - {""})
    counted = by_author.order_by().values_list("signal", "author").annotate(count=Count("id"))
    uncertain = {signal_id for signal_id, _author, count in counted if count > 1}
    uncertain |= {message.signal_id for message in messages if message.source_id and not message.author}
    for message in messages:
        signals[message.signal_id].messages_count += 1
        signals[message.signal_id].source_count += message.copies_id is None
    core_actions.bulk_update(list(signals.values()), ["messages_count", "source_count"])
    if uncertain:
        recount_sources({signal_id: signals[signal_id] for signal_id in uncertain})


def recount_sources(signals: dict[int, Signal]) -> None:
    by_signal = defaultdict(list)
    for signal_id, message in iter_message_refs(Message.objects.filter(signal__in=signals)):
        by_signal[signal_id].append(message)
    for signal_id, signal in signals.items():
        signal.messages_count = len(by_signal[signal_id])
        signal.source_count = len(set(independence.group_by_source(by_signal[signal_id]).values()))
    core_actions.bulk_update(list(signals.values()), ["messages_count", "source_count"])
