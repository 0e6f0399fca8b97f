"""How far two messages say the same thing.

It is the share of their words that both have, rare words counting more (inverse document frequency, K. Spärck Jones,
1972), less where they name other numbers or places, or share too little to tell."""

from collections.abc import Mapping
from math import cos, hypot, log, radians

from boucle.during.watch.signals.engine.words import Sense

SAME = 0.45  # from here on they are one signal
CLOSE = 0.25  # from here on a person is asked
OTHER_NUMBER, OTHER_PLACE = 0.3, 0.4  # below `SAME`: the same words of two places are two signals
ENOUGH = 1.5  # shared words that stand in no other message, or as much of commoner ones
PHANTOMS = 30  # signals that a room is taken to have from the start: its first words are not rarer than later ones
NEAR, SAME_HOUSE = 300, 10  # metres
DEGREE = 111_195  # metres of a degree of latitude
COPIED = 0.5  # of the phrases of the shorter message
FEWEST_PHRASES = 3


class Rarity:
    """Weighs a word by how few of `count` signals have it; `having` may be added to meanwhile."""

    def __init__(self, count: int, having: Mapping[str, int]) -> None:
        self.having, self.total = having, count + PHANTOMS + 1
        self.highest = log(self.total / 0.5)

    def weigh(self, word: str) -> float:
        return max(0.0, log(self.total / (self.having.get(word, 0) + 0.5)))


def measure_likeness(one: Sense, other: Sense, rarity: Rarity) -> float:
    """From 0 to 1."""
    weigh = rarity.weigh
    shared = sum(map(weigh, one.words & other.words))
    if not shared:
        return 0.0
    score = 2 * shared / (sum(map(weigh, one.words)) + sum(map(weigh, other.words)))
    if one.numbers and other.numbers and one.numbers.isdisjoint(other.numbers):
        score *= OTHER_NUMBER
    if is_elsewhere(one, other) or may_be_another_household(one, other):
        score *= OTHER_PLACE
    return score * min(1.0, shared / rarity.highest / ENOUGH)


def is_elsewhere(one: Sense, other: Sense) -> bool:
    """They speak of two places. Two people who ask for the same thing need it twice, unless they name one place."""
    near = SAME_HOUSE if one.is_request or other.is_request else NEAR
    if one.point and other.point and measure_way(one.point, other.point) > near:
        return True
    if one.places and other.places:
        return not (one.places <= other.places or other.places <= one.places)
    if not (one.is_request and other.is_request) or is_copy(one, other):
        return False
    return one.numbers.isdisjoint(other.numbers) and not (one.point and other.point)


def may_be_another_household(one: Sense, other: Sense) -> bool:
    """People in danger use the same words, and one rescue must not close another: only a full address joins them."""
    if not (one.is_urgent or other.is_urgent):
        return False
    if one.point and other.point and not (one.places or other.places):  # a street without a number has one point too
        return measure_way(one.point, other.point) > SAME_HOUSE
    return not (one.numbers and one.numbers == other.numbers and one.places and one.places == other.places)


def measure_way(one: tuple[float, float], other: tuple[float, float]) -> float:
    """Metres, as the crow flies; near enough within a territory."""
    return hypot(one[0] - other[0], (one[1] - other[1]) * cos(radians(one[0]))) * DEGREE


def is_copy(one: Sense, other: Sense) -> bool:
    """They share whole phrases: one repeats the other, or both repeat a third one."""
    shared, fewest = len(one.phrases & other.phrases), min(len(one.phrases), len(other.phrases))
    return fewest > 0 and shared >= max(min(FEWEST_PHRASES, fewest), COPIED * fewest)
