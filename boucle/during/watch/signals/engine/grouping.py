"""Finds, for one message after another, the signal that says the same thing."""

from collections import defaultdict
from collections.abc import Iterable, Mapping
from dataclasses import replace
from typing import NamedTuple

from boucle.during.watch.signals.engine.likeness import SAME, Rarity, is_copy, measure_likeness
from boucle.during.watch.signals.engine.words import Sense

COMMON = 100  # signals: a word that more of them have tells nothing apart
LOOKED_AT = 8  # signals that share the most, compared message by message
KEPT = 8  # messages of a signal that others are compared with: the first that copy none


class Member(NamedTuple):
    message: int
    sense: Sense


class Found(NamedTuple):
    """`copied`: the message whose words are repeated."""

    signal: int
    score: float
    copied: int | None


class Signals:
    """`count`: how many there are in the room; `having`: of how many a word is; `holders`: which ones, for rare words.
    Signals and messages are any numbers, those of a table or others."""

    def __init__(self, count: int, having: Mapping[str, int], holders: Mapping[str, Iterable[int]]) -> None:
        self.having = defaultdict(int, having)
        self.holders = defaultdict(set, {word: set(signals) for word, signals in holders.items()})
        self.rarity = Rarity(count, self.having)
        self.denied: set[int] = set()
        self.members: dict[int, list[Member]] = defaultdict(list)

    def list_likely(self, sense: Sense) -> list[int]:
        """Those that share the most with a message."""
        shared: dict[int, float] = defaultdict(float)
        for word in sense.words:
            signals = self.holders.get(word, ())
            if len(signals) <= COMMON:
                weight = self.rarity.weigh(word)
                for signal in signals:
                    shared[signal] += weight
        return sorted(shared, key=lambda signal: (-shared[signal], signal))[:LOOKED_AT]

    def find(self, sense: Sense) -> Found | None:
        """The signal that a message belongs to; None: it says something new."""
        found = self.rank(sense, SAME)
        return found[0] if found else None

    def rank(self, sense: Sense, least: float) -> list[Found]:
        """Signals that say much the same, the closest first."""
        ranked = []
        for signal in self.list_likely(sense):
            members = self.members[signal]
            score = max((self._compare(sense, member.sense, signal) for member in members), default=0.0)
            if score >= least:
                copied = next((member.message for member in members if is_copy(sense, member.sense)), None)
                ranked.append(Found(signal, score, copied))
        return sorted(ranked, key=lambda found: (-found.score, found.signal))

    def _compare(self, sense: Sense, other: Sense, signal: int) -> float:
        if signal in self.denied:  # nobody is being rescued there, and whatever contradicts a denial must reach it
            sense, other = replace(sense, is_urgent=False), replace(other, is_urgent=False)
        return measure_likeness(sense, other, self.rarity)

    def add(self, signal: int, message: int, sense: Sense, *, is_copy: bool = False) -> None:
        if not is_copy and len(self.members[signal]) < KEPT:
            self.members[signal].append(Member(message, sense))
        for word in sense.words:
            holders = self.holders[word]
            if signal not in holders:
                holders.add(signal)
                self.having[word] += 1
