"""The built-in classifier: logistic regression on hashed n-grams, concepts and pairs of concepts."""

import zlib
from functools import cache, lru_cache
from itertools import combinations, pairwise
from pathlib import Path

import numpy as np

from boucle.foundation.core import text as core_text
from boucle.foundation.danger.engine import lexicon, passages

WEIGHTS = Path(__file__).parents[1] / "data" / "builtin.npz"
NGRAM_BUCKETS = 2**17
CONCEPT_BUCKETS = 2**14
SURE_SCORE = 5.0
LONG_TEXT_PENALTY = 1.0  # a long text has more passages, so its best score is higher by chance
_EMPTY_SCORE = -5.0
_CHARACTERS_NORM = 1.5
_CONCEPT_VALUE = 0.3
_PAIR_VALUE = 0.11


@lru_cache(maxsize=16)  # a form and its action both score the same text
def score_text(text: str) -> float:
    weights, bias = _load_weights()
    scores = [_score_passage(passage, weights, bias) for passage in passages.split_passages(text)]
    return max(scores, default=_EMPTY_SCORE) - LONG_TEXT_PENALTY * (len(scores) > 1)


def _score_passage(passage: str, weights: np.ndarray, bias: float) -> float:
    if _is_in_another_alphabet(passage):
        return SURE_SCORE  # the classifier cannot read this text, so flag it for a person
    normalized = lexicon.normalize(passage)
    if not normalized.strip(" ."):
        return _EMPTY_SCORE
    concepts = lexicon.find_concepts(normalized)
    columns, values = extract_features(normalized, concepts)
    score = float(weights[columns] @ values) + bias
    return max(score, SURE_SCORE) if lexicon.SURE in concepts else score


def extract_features(normalized: str, concepts: list[str]) -> tuple[np.ndarray, np.ndarray]:
    """Return a message's sparse feature vector as two arrays: column indexes and values."""
    words = [word for word in normalized.split() if word != "."]
    line = f" {' '.join(words)} "
    characters = {line[at : at + size] for size in (3, 4, 5) for at in range(len(line) - size + 1)}
    phrases = {f"={word}" for word in words} | {f"={first[:6]} {second[:6]}" for first, second in pairwise(words)}
    pairs = [f"{first}+{second}" for first, second in combinations(concepts, 2)]
    ngram_columns = _hash_features([*sorted(characters), *sorted(phrases)]) % NGRAM_BUCKETS
    concept_columns = NGRAM_BUCKETS + _hash_features([*concepts, *pairs]) % CONCEPT_BUCKETS
    sizes = [len(characters), len(phrases), len(concepts), len(pairs)]
    values = [_CHARACTERS_NORM * max(sizes[0], 1) ** -0.5, max(sizes[1], 1) ** -0.5, _CONCEPT_VALUE, _PAIR_VALUE]
    return np.concatenate([ngram_columns, concept_columns], dtype=np.intp), np.repeat(values, sizes)


def _is_in_another_alphabet(passage: str) -> bool:
    folded = core_text.fold(passage)
    if folded.isascii():
        return False
    letters = [letter for letter in folded if letter.isalpha()]
    return sum(not letter.isascii() for letter in letters) > max(1, len(letters) / 2)


def _hash_features(features: list[str]) -> np.ndarray:
    return np.fromiter(map(zlib.crc32, map(str.encode, features)), np.int64, len(features))


@cache
def _load_weights() -> tuple[np.ndarray, float]:
    with np.load(WEIGHTS) as stored:
        return stored["weights"], float(stored["bias"])
