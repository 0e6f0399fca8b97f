"""Benchmark classifying, geocoding, grouping, storing and queueing 10,000 messages, against scikit-learn's classifier.

python -m benchmarks.signals [FOLDER]

FOLDER is as for `benchmarks.reading`. It has about 5,000 texts; the remainder are reposts of them.
"""

import random
import time

from benchmarks import figures, ground, reading, room

MESSAGE_COUNT = 10_000
BATCH_SIZE = 40  # one Mastodon page
MAX_SECONDS = 360  # a tenth of the hour over which they arrive


def main() -> None:
    ground.setup_with_territories("signals")
    from boucle.during.crisis.enums import Origin
    from boucle.during.crisis.open_items import worklist
    from boucle.during.crisis.signals.actions import ingest

    measured, others = reading.load_samples(reading.find_folder())
    rng, texts = random.Random(ground.SEED), [sample.text for sample in (*measured, *others)]
    rng.shuffle(texts)
    originals = rng.choices(range(len(texts)), k=MESSAGE_COUNT - len(texts))
    texts += [f"RT @compte: {texts[index]} partagez" for index in originals]
    baseline, crisis_room, messages = reading.train_baseline(measured), room.create_room(), []
    peer, _ = figures.time_call(lambda: baseline.predict(texts))
    started = time.perf_counter()
    for at in range(0, MESSAGE_COUNT, BATCH_SIZE):
        drafts = [ingest.MessageDraft(text, Origin.WATCHED) for text in texts[at : at + BATCH_SIZE]]
        messages += ingest.ingest_messages(room=crisis_room, drafts=drafts)
        worklist.list_rows(worklist.select_items(crisis_room.situation), crisis_room.situation)
    total = time.perf_counter() - started
    duplicates = zip(originals, messages[-len(originals) :], strict=True)
    grouped_share = sum(messages[index].signal_id == duplicate.signal_id for index, duplicate in duplicates) / len(
        originals
    )
    figures.report(f"{MESSAGE_COUNT:,} messages triaged", total, "s", baseline=peer, at_most=MAX_SECONDS)
    figures.report("reposts grouped", 100 * grouped_share, "%")


if __name__ == "__main__":
    figures.run(main)
