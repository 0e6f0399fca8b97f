"""Match each incoming message to the most similar signal (a group of messages about one event)."""

from collections import defaultdict
from collections.abc import Iterable, Mapping
from dataclasses import replace
from typing import NamedTuple

from boucle.during.crisis.signals.engine.similarity import (
    MERGE_THRESHOLD,
    SUGGEST_THRESHOLD,
    IdfWeights,
    compute_similarity,
    is_duplicate,
)
from boucle.during.crisis.signals.engine.tokenizer import TextFeatures

MAX_TOKEN_FREQUENCY = 100  # a token found in more signals than this is too common to be useful
MAX_CANDIDATES = 8  # signals compared message by message
MAX_MEMBERS = 8  # only a signal's first messages are compared, not counting duplicates


class Member(NamedTuple):
    message: int
    features: TextFeatures


class SignalMatch(NamedTuple):
    """The signal that matches a message. `duplicate_of` is the id of the message that it repeats, if any."""

    signal: int
    score: float
    duplicate_of: int | None


class SignalIndex:
    """In-memory index from tokens to the signals of a room. `count` is the number of signals in the room.

    The index stores how many signals contain each token. For a rare token, it also stores which signals contain it.
    """

    def __init__(self, count: int, frequencies: Mapping[str, int], postings: Mapping[str, Iterable[int]]) -> None:
        self.frequencies = defaultdict(int, frequencies)
        self.postings = defaultdict(set, {word: set(signals) for word, signals in postings.items()})
        self.idf = IdfWeights(count, self.frequencies)
        self.denied: set[int] = set()
        self.members: dict[int, list[Member]] = defaultdict(list)

    def list_candidates(self, features: TextFeatures) -> list[int]:
        shared: dict[int, float] = defaultdict(float)
        for word in features.tokens:
            signals = self.postings.get(word, ())
            if len(signals) <= MAX_TOKEN_FREQUENCY:
                weight = self.idf.compute_weight(word)
                for signal in signals:
                    shared[signal] += weight
        return sorted(shared, key=lambda signal: (-shared[signal], signal))[:MAX_CANDIDATES]

    def find_match(self, features: TextFeatures) -> SignalMatch | None:
        """Return the most similar signal that is close enough to merge with, or None.

        The threshold is lower for a signal that staff marked as false, so that new reports of the event join that
        signal and staff can reconsider.
        """
        found = self.rank_matches(features, SUGGEST_THRESHOLD)
        return next((each for each in found if each.score >= MERGE_THRESHOLD or each.signal in self.denied), None)

    def rank_matches(self, features: TextFeatures, min_score: float) -> list[SignalMatch]:
        ranked = []
        for signal in self.list_candidates(features):
            members = self.members[signal]
            score = max((self._compare(features, member.features, signal) for member in members), default=0.0)
            if score >= min_score:
                duplicate_of = next(
                    (member.message for member in members if is_duplicate(features, member.features)), None
                )
                ranked.append(SignalMatch(signal, score, duplicate_of))
        return sorted(ranked, key=lambda found: (-found.score, found.signal))

    def _compare(self, features: TextFeatures, other: TextFeatures, signal: int) -> float:
        if signal in self.denied:  # even a report from another home must reach the signal that it contradicts
            features = replace(features, is_urgent=False)
            other = replace(other, is_urgent=False)
        return compute_similarity(features, other, self.idf)

    def add(self, signal: int, message: int, features: TextFeatures, *, is_copy: bool = False) -> None:
        if not is_copy and len(self.members[signal]) < MAX_MEMBERS:
            self.members[signal].append(Member(message, features))
        for word in features.tokens:
            postings = self.postings[word]
            if signal not in postings:
                postings.add(signal)
                self.frequencies[word] += 1
                self.idf.weights.pop(word, None)
