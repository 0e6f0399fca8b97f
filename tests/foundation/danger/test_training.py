import csv
from pathlib import Path

import numpy as np
import pytest
from sklearn.metrics import roc_auc_score

from benchmarks.training import danger
from boucle.foundation.danger.engine import builtin, evaluation, lexicon, passages
from tests.conftest import SHARED

pytestmark = pytest.mark.slow


def list_training_messages() -> list[str]:
    samples = [sample for path in danger.FOLDER.glob("*.csv") for sample in evaluation.load_samples(path)]
    return [lexicon.normalize(sample.message).replace(" .", "") for sample in samples]


def test_the_shipped_weights_are_those_of_the_shipped_messages_and_lexicon() -> None:
    corpus = danger.load_corpus()
    trained = danger.train_builtin(corpus)
    with np.load(builtin.WEIGHTS) as stored:
        assert np.abs(stored["weights"] - trained.weights).max() < 0.02, "run: python -m benchmarks.danger --help"
        assert float(stored["bias"]) == pytest.approx(trained.bias, abs=0.05)
    quality = evaluation.measure_quality(trained.held_out_scores, corpus.is_grave)
    assert quality.recall >= 0.9
    assert quality.false_alarm_rate <= 0.2


def test_no_training_message_is_repeated() -> None:
    messages = list_training_messages()
    assert len(set(messages)) == len(messages)


@pytest.mark.shared
@pytest.mark.parametrize(
    ("name", "delimiter", "column"), [("room/urgency.csv", ",", "message"), ("neighbours/words.csv", ";", "words")]
)
def test_the_sample_cases_are_not_trained_on(name: str, delimiter: str, column: str) -> None:
    rows = csv.DictReader(Path(SHARED, "data/cases", name).read_text("utf-8").splitlines(), delimiter=delimiter)
    assert {lexicon.normalize(row[column]).replace(" .", "") for row in rows}.isdisjoint(list_training_messages())


def test_auc_counts_ties_as_scikit_learn_does() -> None:
    random = np.random.default_rng(0)
    scores, is_grave = random.integers(-3, 4, 200), random.random(200) < 0.4
    assert evaluation.measure_quality(scores, is_grave).auc == pytest.approx(roc_auc_score(is_grave, scores))


@pytest.mark.parametrize("separator", [" ", ". ", "\n"])
def test_passages_are_short_and_lose_no_word(separator: str) -> None:
    text = separator.join(f"a{number} b{number} c{number}" for number in range(101))
    split = [passage.split() for passage in passages.split_passages(text)]
    assert max(map(len, split)) <= passages.MAX_WORDS
    assert {word for passage in split for word in passage} == set(text.split())
    assert sum(map(len, split)) <= 3 * len(text.split())


def test_a_negation_hides_only_what_it_denies() -> None:
    assert "injury" not in lexicon.find_concepts(lexicon.normalize("Pas de blessé"))
    assert "injury" in lexicon.find_concepts(lexicon.normalize("Je ne sais pas, blessé grave"))
    assert "trapped" in lexicon.find_concepts(lexicon.normalize("Pas de blessé mais nous sommes coincés"))


def test_most_grave_and_few_calm_messages_that_were_never_trained_on_are_flagged() -> None:
    samples = evaluation.load_samples(Path(__file__).parent / "data" / "validation.csv")
    assert {lexicon.normalize(each.message).replace(" .", "") for each in samples}.isdisjoint(list_training_messages())
    scores = np.array([builtin.score_text(each.message) for each in samples])
    quality = evaluation.measure_quality(scores, np.array([each.is_grave for each in samples]))
    assert quality.recall >= 0.9
    assert quality.false_alarm_rate <= 0.2
