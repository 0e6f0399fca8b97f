"""Fuzzy similarity between an entered address and a street name."""

from collections.abc import Sequence
from functools import lru_cache

from rapidfuzz.distance import OSA

from boucle.foundation.territories.addresses import tokens

MIN_LENGTH_ONE_TYPO, MIN_LENGTH_TWO_TYPOS = 4, 8
TYPO_PENALTY = 0.12
PREFIX_SCORE = 0.85  # `gamb` for Gambetta, `v` for Victor
INPUT_COVERAGE_WEIGHT = 0.65  # share of the score that comes from the input's words; the street's words give the rest


@lru_cache(maxsize=65536)
def compute_word_similarity(entered: str, known: str) -> float:
    """Score two words from 0 (unrelated) to 1 (identical)."""
    if entered == known:
        return 1.0
    if entered[0].isdigit() or known[0].isdigit():
        return 0.0
    if known.startswith(entered) and len(entered) != 2:
        return max(
            PREFIX_SCORE,
            1 - TYPO_PENALTY / 2 * (len(known) - len(entered)) if len(entered) > MIN_LENGTH_ONE_TYPO else 0,
        )
    shorter = min(len(entered), len(known))
    if shorter >= MIN_LENGTH_TWO_TYPOS:
        max_typos = 2
    elif shorter >= MIN_LENGTH_ONE_TYPO:
        max_typos = 1
    else:
        max_typos = 0
    typos = OSA.distance(entered, known, score_cutoff=max_typos) if max_typos else 1
    if typos <= max_typos:
        return 1 - TYPO_PENALTY * typos
    return (
        1 - TYPO_PENALTY
        if shorter >= MIN_LENGTH_ONE_TYPO and tokens.compute_phonetic_key(entered) == tokens.compute_phonetic_key(known)
        else 0.0
    )


def match_street(entered: Sequence[str], street: Sequence[str], around: Sequence[str]) -> tuple[float, str]:
    """Compare the entered words with a street's, and return `(score, house number)`.

    The score is from 0 to 1. `around` holds the words of the commune and locality, which the input may include without
    penalty.
    """
    remaining = list(zip(entered, tokens.compute_weights(entered), strict=True))
    matched_weight = street_weight = explained = total = 0.0
    for known, weight in zip(street, tokens.compute_weights(street), strict=True):
        street_weight += weight
        score, at = max(
            ((compute_word_similarity(word, known), -at) for at, (word, _) in enumerate(remaining)), default=(0.0, 0)
        )
        if score:
            matched_weight += weight * score
            _, entered_weight = remaining.pop(-at)
            total += entered_weight
            explained += entered_weight * score
    house = next((word for word, _ in remaining if word.isdigit()), "")
    for word, entered_weight in remaining:
        if word != house:
            score = max((compute_word_similarity(word, known) for known in around), default=0.0)
            total += entered_weight
            explained += entered_weight * score
    return (
        INPUT_COVERAGE_WEIGHT * explained / (total or 1.0)
        + (1 - INPUT_COVERAGE_WEIGHT) * matched_weight / street_weight,
        house,
    )
