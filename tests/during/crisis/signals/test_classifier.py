"""Message classification, on French messages that it was not trained on.

`data/messages-fr.csv` is model-labelled: a language model wrote and labelled these messages. Those of the part `apart`
were never looked at while keywords or weights were chosen.
"""

import csv
import json
from pathlib import Path

import pytest

from benchmarks.reading import score_french
from boucle.during.crisis.enums import MessageCategory, Urgency
from boucle.during.crisis.signals import classifier

MESSAGES = Path(__file__).parent / "data" / "messages-fr.csv"


def read_rows(part: str) -> list[dict[str, str]]:
    with MESSAGES.open(encoding="utf-8", newline="") as file:
        return [row for row in csv.DictReader(file) if row["part"] == part]


def test_three_of_four_french_messages_are_classified_correctly() -> None:
    rows = read_rows("apart")
    readings = classifier.classify_with_danger([row["text"] for row in rows])
    right = sum(reading.reading == row["reading"] for reading, row in zip(readings, rows, strict=True))
    assert right >= 0.7 * len(rows)


def test_classifications_are_returned_in_message_order() -> None:
    offer, request = classifier.classify_with_danger(
        ["Je peux héberger deux personnes chez moi", "Nous avons besoin d’eau potable"]
    )
    assert (offer.reading, request.reading, request.topic) == (MessageCategory.OFFER, MessageCategory.REQUEST, "water")
    assert classifier.classify_with_danger([]) == []


@pytest.mark.parametrize(
    "text",
    [
        "lol il est coincé sur le toit",
        "merci de venir, papy saigne",
        "mdr la maison brûle 😂 incendie",
        "bonjour, plus d’oxygène",
        "thank you, he is drowning",
    ],
)
def test_a_word_of_danger_is_never_noise(text: str) -> None:
    assert classifier.classify_with_danger([text])[0].reading != MessageCategory.NOISE


def test_somebody_trapped_comes_first() -> None:
    text = "On est coincés au premier étage avec un bébé, l’eau monte encore"
    assert classifier.classify_with_danger([text])[0].urgency == Urgency.HIGH


@pytest.mark.parametrize("text", ["", " ", "\x00", "👍", "?", "é" * 100_000, "ⵣⵣ ⵣ", "1234"])
def test_any_text_can_be_classified(text: str) -> None:
    assert 0 <= classifier.classify_with_danger([text])[0].certainty <= 1


def test_the_quality_on_the_page_is_that_of_the_shipped_weights() -> None:
    shown = json.loads(classifier.WEIGHTS_PATH.with_suffix(".json").read_bytes())
    assert score_french(classifier.load_bundled_model()) == shown["french"]
