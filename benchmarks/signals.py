"""Benchmark classifying, geocoding, grouping, storing and queueing 10,000 messages, against scikit-learn's classifier.

python -m benchmarks.signals FOLDER

FOLDER is as for `benchmarks.reading`. It has about 5,000 texts; the remainder are reposts of them.
"""

import random
import sys
import time
from pathlib import Path

from benchmarks import ground, reading, room

MESSAGE_COUNT = 10_000
BATCH_SIZE = 40  # one Mastodon page
MAX_SECONDS = 360  # a tenth of the hour over which they arrive


def main() -> None:
    if not sys.argv[1:]:
        raise SystemExit(__doc__)
    ground.setup_database("signals")
    from boucle.during.crisis.classification import classifier
    from boucle.during.crisis.enums import Origin
    from boucle.during.crisis.signals import queue
    from boucle.during.crisis.signals.actions import ingest

    measured, others = reading.load_samples(Path(sys.argv[1]))
    rng, texts = random.Random(ground.SEED), [sample.text for sample in (*measured, *others)]
    rng.shuffle(texts)
    originals = rng.choices(range(len(texts)), k=MESSAGE_COUNT - len(texts))
    texts += [f"RT @compte: {texts[index]} partagez" for index in originals]
    baseline, crisis_room, messages = reading.train_baseline(measured), room.create_room(), []
    timestamps = [time.perf_counter()]
    for classify in (baseline.predict, classifier.classify_with_danger):
        classify(texts)
        timestamps.append(time.perf_counter())
    for at in range(0, MESSAGE_COUNT, BATCH_SIZE):
        drafts = [ingest.MessageDraft(text, Origin.WATCHED) for text in texts[at : at + BATCH_SIZE]]
        messages += ingest.ingest_messages(room=crisis_room, drafts=drafts)
        waiting = queue.load_queue_page(crisis_room, crisis_room.situation.activated_by, queue.Filters())
    peer, ours, total = (
        timestamps[1] - timestamps[0],
        timestamps[2] - timestamps[1],
        time.perf_counter() - timestamps[2],
    )
    duplicates = zip(originals, messages[-len(originals) :], strict=True)
    grouped_share = sum(messages[index].signal_id == duplicate.signal_id for index, duplicate in duplicates) / len(
        originals
    )
    print(f"scikit-learn {peer:.1f} s; classification {ours:.1f} s, {ours / peer:.2f} of its time")
    print(f"end to end {total:.0f} s, {total / peer:.0f} times its time, {total / 3600:.1%} of an hour")
    print(f"{waiting.count} signals; {grouped_share:.1%} of the duplicates are grouped with their original")
    if total > MAX_SECONDS:
        raise SystemExit("Too slow.")


if __name__ == "__main__":
    main()
