"""Run, save and load the message classifier, a linear model whose weights are stored as 8-bit integers."""

from collections.abc import Sequence
from dataclasses import dataclass, field
from pathlib import Path

import numpy as np

from boucle.during.crisis.signals.engine import vectorizer

URGENCY_BIAS = 0.1  # added to the probability of "high": a miss costs more than a false alarm
MAX_CACHED_WORDS = 100_000


@dataclass
class LinearModel:
    """A quantised linear classifier. `table` holds one row of weights per feature, to be multiplied by `scales`."""

    classes: tuple[str, ...]
    table: np.ndarray  # int8, features × classes
    scales: np.ndarray  # float32, per class
    intercepts: np.ndarray  # float32, per class
    word_cache: dict[str, np.ndarray] = field(default_factory=dict)

    def predict_cautiously(self, messages: Sequence[str]) -> np.ndarray:
        """Return the probabilities of `predict`, adjusted so that emergencies are less likely to be missed.

        The probability of high urgency is raised for every message. A message with a danger word is never classed as
        noise.
        """
        values = self.predict(messages)
        in_danger = np.array([vectorizer.has_danger_word(message) for message in messages], dtype=bool)
        values[in_danger, self.classes.index("noise")] = 0
        values[:, self.classes.index("high")] += URGENCY_BIAS
        return values

    def predict(self, messages: Sequence[str]) -> np.ndarray:
        """Return the probabilities, with one row per message and one column per class."""
        sums = np.array([self.score_message(message) for message in messages], dtype=np.float32)
        logits = sums.reshape(-1, len(self.classes)) * self.scales + self.intercepts
        return np.asarray(1 / (1 + np.exp(-logits)))

    def score_message(self, message: str) -> np.ndarray:
        language, found = vectorizer.tokenize(message)
        if not found:
            return np.zeros(len(self.classes), dtype=np.float32)
        lexicon = vectorizer.load_lexicons()[language]
        values = list(dict.fromkeys(found))
        word_sums = np.sum([self.score_word(language, word) for word in values], axis=0)
        pairs = self.table[vectorizer.hash_bigrams(language, found)].sum(axis=0, dtype=np.float32)
        rows = vectorizer.hash_concepts([lexicon.get_concepts(word) for word in found])
        meanings = self.table[rows].sum(axis=0, dtype=np.float32)
        lexical = vectorizer.WORD_SCALE * word_sums + vectorizer.PAIR_SCALE * pairs
        return np.asarray(lexical / np.sqrt(len(values)) + vectorizer.CONCEPT_SCALE * meanings)

    def score_word(self, language: str, word: str) -> np.ndarray:
        key = f"{language}:{word}"
        cached = self.word_cache.get(key)
        if cached is None:
            if len(self.word_cache) >= MAX_CACHED_WORDS:
                self.word_cache.clear()
            cached = self.table[vectorizer.hash_word(language, word)].sum(axis=0, dtype=np.float32)
            self.word_cache[key] = cached
        return cached


def save_model(weights: LinearModel, path: Path) -> None:
    np.savez_compressed(
        path, questions=np.array(weights.classes), table=weights.table, steps=weights.scales, base=weights.intercepts
    )


def load_model(path: Path) -> LinearModel:
    with np.load(path, allow_pickle=False) as stored:
        classes = tuple(str(label) for label in stored["questions"])
        return LinearModel(classes, stored["table"], stored["steps"], stored["base"])
