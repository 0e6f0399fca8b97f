"""What a text is at first sight, and the place that it names."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from functools import lru_cache
from pathlib import Path

import numpy as np

from boucle.during.watch.enums import Reading, Topic, Urgency
from boucle.during.watch.reading.engine import phrases, weighing
from boucle.foundation.danger import detector
from boucle.foundation.territories.addresses import finding, lookups
from boucle.foundation.territories.engine import names, points
from boucle.foundation.territories.enums import Level
from boucle.foundation.territories.models import Territory

SHIPPED = Path(__file__).parents[1] / "data" / "reading.npz"
READINGS = tuple(Reading)
TOPICS = tuple(topic for topic in Topic if topic != Topic.OTHER)
EVEN = 0.5
MOST_NAMES = 4  # that are looked for among the addresses


@dataclass(frozen=True)
class FirstReading:
    reading: Reading
    topic: Topic
    urgency: Urgency
    certainty: float  # from 0 to 1: how far the reading stands above the others

    def as_emergency(self) -> "FirstReading":
        """Somebody in danger is never shown as an offer, or as nothing to do."""
        reading = Reading.REQUEST if self.reading in (Reading.OFFER, Reading.NOISE) else self.reading
        return replace(self, reading=reading, urgency=Urgency.HIGH)


@dataclass(frozen=True)
class FoundPlace:
    """`is_exact`: a point, a house or a street; else the middle of a commune."""

    name: str
    lat: float
    lon: float
    is_exact: bool


def read_texts(messages: Sequence[str]) -> list[FirstReading]:
    """In the same order. The highest urgency comes from the danger detector alone."""
    pairs = zip(classify_texts(messages), detector.detect_danger(messages), strict=True)
    return [reading.as_emergency() if is_flagged else reading for reading, is_flagged in pairs]


def classify_texts(messages: Sequence[str]) -> list[FirstReading]:
    """Without the danger detector, which takes most of the time."""
    weights = load_shipped()
    told = weights.suggest(messages)
    column = {question: place for place, question in enumerate(weights.questions)}
    readings = told[:, [column[reading] for reading in READINGS]]
    ranked = np.sort(readings, axis=1)
    certainties = ranked[:, -1] - ranked[:, -2]
    topics = told[:, [column[topic] for topic in TOPICS]]
    is_high, is_soon = (told[:, column[question]] > EVEN for question in ("high", "soon"))
    urgencies = np.where(is_high | is_soon, Urgency.SOON, Urgency.LOW)
    return [
        FirstReading(
            READINGS[reading],
            TOPICS[topic] if likeliest > EVEN else Topic.OTHER,
            Urgency(urgency),
            round(certainty, 3),
        )
        for reading, topic, likeliest, urgency, certainty in zip(
            readings.argmax(axis=1).tolist(),
            topics.argmax(axis=1).tolist(),
            topics.max(axis=1).tolist(),
            urgencies.tolist(),
            certainties.tolist(),
            strict=True,
        )
    ]


@lru_cache(maxsize=1)
def load_shipped() -> weighing.Weights:
    return weighing.load_weights(SHIPPED)


def find_place(text: str, territory: Territory) -> FoundPlace | None:
    """The one place of the territory that a message names: a point, an address, a named place, else a commune.

    None when it names none, or several and nothing tells which. Streets need the addresses of the territory."""
    for written in phrases.list_points(text):
        if point := points.read_point(written):
            return FoundPlace(f"{point[0]:.5f}, {point[1]:.5f}", *point, is_exact=True)
    said = phrases.list_names(text)
    communes = find_communes(said, territory)
    if finding.has_addresses(territory):
        around = communes[0].name if len(communes) == 1 else ""
        known = {names.fold(commune.name) for commune in communes}
        named = [name for name in phrases.list_spots(text) if names.fold(name) not in known][:MOST_NAMES]
        for lines in (phrases.list_streets(text), named):
            if address := find_surest([f"{line} {around}".strip() for line in lines], territory):
                return FoundPlace(address.label, address.lat, address.lon, is_exact=True)
    if len(communes) != 1 or communes[0] == territory or communes[0].lat is None or communes[0].lon is None:
        return None
    return FoundPlace(communes[0].name, communes[0].lat, communes[0].lon, is_exact=False)


def find_typed_place(typed: str, territory: Territory) -> FoundPlace | None:
    """Of a field that holds nothing but a place."""
    if point := finding.find_point(typed, inside=territory):
        return FoundPlace(typed, *point, is_exact=True)
    return find_place(f"à {typed}", territory)  # as in a sentence, where a name follows a preposition


def find_communes(said: list[str], territory: Territory) -> list[Territory]:
    """Those whose whole name is said; of `Saint-Denis-en-Bugey`, not Saint-Denis too."""
    folded = {names.fold(name) for name in said}
    if not folded:
        return []
    rows = lookups.list_communes(folded, (), territory)
    longest = [
        row for row in rows if not any(f"{row[1]} " in f"{other} " for _id, other, _code in rows if other != row[1])
    ]
    return list(Territory.objects.filter(pk__in={row[0] for row in longest}, level=Level.COMMUNE).order_by("pk"))


def find_surest(written: list[str], territory: Territory) -> finding.Address | None:
    best: finding.Address | None = None
    for line in written:
        found = finding.find_address(line, inside=territory).only
        if found and (best is None or found.score > best.score):
            best = found
        if best and best.score >= finding.GOOD:
            break
    return best
