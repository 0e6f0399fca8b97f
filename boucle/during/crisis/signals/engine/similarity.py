"""Compute the similarity of two messages, and detect duplicates.

The score is a Dice coefficient over tokens weighted by inverse document frequency (K. Spärck Jones, 1972). It is
reduced when numbers or places differ, or when few tokens are shared.
"""

from collections.abc import Mapping
from math import cos, hypot, log, radians

from boucle.during.crisis.signals.engine.tokenizer import PLACE_TYPE_STEMS, TextFeatures

MERGE_THRESHOLD = 0.45
SUGGEST_THRESHOLD = 0.25
# These scores are below the merge threshold, which keeps different places apart.
NUMBER_PENALTY, PLACE_PENALTY = 0.3, 0.4
MIN_SHARED_WEIGHT = 1.5  # a token that appears in no other signal weighs 1
PRIOR_SIGNALS = 30  # smoothing, so that the first tokens of a room do not seem rarer than later ones
NEAR_METRES, SAME_HOUSE_METRES = 300, 10
METRES_PER_DEGREE = 111_195  # of latitude
DUPLICATE_SHARE = 0.5  # of the shorter message's shingles (word trigrams)
MIN_SHARED_SHINGLES = 3


class IdfWeights:
    """Inverse document frequency over `count` signals. Drop a word from `weights` if its frequency changes."""

    def __init__(self, count: int, frequencies: Mapping[str, int]) -> None:
        self.frequencies = frequencies
        self.total = count + PRIOR_SIGNALS + 1
        self.highest = log(self.total / 0.5)
        self.weights: dict[str, float] = {}

    def compute_weight(self, word: str) -> float:
        if (weight := self.weights.get(word)) is None:
            weight = self.weights[word] = max(0.0, log(self.total / (self.frequencies.get(word, 0) + 0.5)))
        return weight


def compute_similarity(first: TextFeatures, second: TextFeatures, idf: IdfWeights) -> float:
    """Return the similarity of two messages, from 0 to 1."""
    weigh = idf.compute_weight
    shared = sum(map(weigh, first.tokens & second.tokens))
    if not shared:
        return 0.0
    score = 2 * shared / (sum(map(weigh, first.tokens)) + sum(map(weigh, second.tokens)))
    if first.numbers and second.numbers and first.numbers.isdisjoint(second.numbers):
        score *= NUMBER_PENALTY
    if _are_different_places(first, second) or _may_be_another_household(first, second):
        score *= PLACE_PENALTY
    elif _share_only_a_street(first, second):
        score = min(score, PLACE_PENALTY)  # low enough to be only suggested to staff, never merged automatically
    return score * min(1.0, shared / idf.highest / MIN_SHARED_WEIGHT)


def _are_different_places(first: TextFeatures, second: TextFeatures) -> bool:
    """Return whether two messages are about different places. Requests for help are compared more strictly."""
    near = SAME_HOUSE_METRES if first.is_request or second.is_request else NEAR_METRES
    if first.point and second.point and _compute_distance(first.point, second.point) > near:
        return True
    if first.places and second.places:
        return not (first.places <= second.places or second.places <= first.places)
    if not (first.is_request and second.is_request) or is_duplicate(first, second):
        return False
    return first.numbers.isdisjoint(second.numbers) and not (first.point and second.point)


def _share_only_a_street(first: TextFeatures, second: TextFeatures) -> bool:
    """Return whether two messages have only their place in common, like a fallen tree and a power cut in one street."""
    place = first.places | second.places | PLACE_TYPE_STEMS
    chance_words = first.is_urgent != second.is_urgent  # one word does not make a calm report a witness of a danger
    return len((first.tokens & second.tokens) - place) <= chance_words and not is_duplicate(first, second)


def _may_be_another_household(first: TextFeatures, second: TextFeatures) -> bool:
    """Return whether two messages may come from different homes. Return False if neither message is urgent.

    Treat the homes as the same only if the messages have the same full address or nearly the same coordinates.
    """
    if not (first.is_urgent or second.is_urgent):
        return False
    if first.street_types and second.street_types and first.street_types.isdisjoint(second.street_types):
        return True
    if (
        first.point and second.point and not (first.places or second.places)
    ):  # a point geocoded from a street name does not identify a house
        return _compute_distance(first.point, second.point) > SAME_HOUSE_METRES
    return not (first.numbers and first.numbers == second.numbers and first.places and first.places == second.places)


def _compute_distance(first: tuple[float, float], second: tuple[float, float]) -> float:
    """Return straight-line metres; the approximation is good enough within a territory."""
    return hypot(first[0] - second[0], (first[1] - second[1]) * cos(radians(first[0]))) * METRES_PER_DEGREE


def is_duplicate(first: TextFeatures, second: TextFeatures) -> bool:
    shared = len(first.shingles & second.shingles)
    fewest = min(len(first.shingles), len(second.shingles))
    return fewest > 0 and shared >= max(min(MIN_SHARED_SHINGLES, fewest), DUPLICATE_SHARE * fewest)
