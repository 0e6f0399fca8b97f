"""Parse labelled training messages from CSV files, and group near-duplicates.

Three layouts are accepted: Boucle's own, Munro's disaster messages and CrisisLexT26. A file that has no labels for a
class is not used to train that class.
"""

import re
from collections import defaultdict
from collections.abc import Iterable, Mapping
from dataclasses import dataclass

from boucle.foundation.core import text

CATEGORIES = ("request", "offer", "damage", "rumour", "noise")
TOPICS = ("road", "water", "food", "shelter", "power", "health", "flood", "building")
URGENCIES = ("soon", "high")  # today; immediately
CLASSES = (*CATEGORIES, *TOPICS, *URGENCIES)
# Our classes mapped to the columns of the "disaster response messages" (R. Munro, 2012).
MUNRO_COLUMNS = {
    "request": ("request",),
    "food": ("food",),
    "water": ("water",),
    "shelter": ("shelter",),
    "health": ("medical_help", "medical_products", "search_and_rescue"),
    "road": ("transport",),
    "power": ("electricity",),
    "building": ("buildings",),
    "flood": ("floods",),
}
# Tweet types of CrisisLexT26 (Olteanu et al., 2015).
TWEET_CLASSES = {"Sympathy and support": "noise", "Infrastructure and utilities": "damage"}
NEWS_WEIGHT = 0.5  # a news excerpt, relative to a direct message
TWEET_WEIGHT = 0.3
NATIVE_WEIGHT = 1.0
DUPLICATE_THRESHOLD = 0.7  # share of the shorter text's word trigrams that must be in both texts


@dataclass(frozen=True)
class Sample:
    text: str
    labels: Mapping[str, bool]
    weight: float = 1.0
    is_direct: bool = True  # first-hand, not a news excerpt


def parse_rows(rows: Iterable[Mapping[str, str]]) -> list[Sample]:
    """Parse CSV rows into samples. Raises KeyError for a row in none of the known layouts."""
    return [sample for row in rows if (sample := _parse_row(row)).text]


def _parse_row(row: Mapping[str, str]) -> Sample:
    if "reading" in row:
        return _parse_native_row(row)
    if "texte" in row:
        kind = TWEET_CLASSES.get(row["type_information"], "")
        return Sample(
            row["texte"], {category: category == kind for category in CATEGORIES if kind}, TWEET_WEIGHT, is_direct=False
        )
    labels = {label: any(row[column] == "1" for column in columns) for label, columns in MUNRO_COLUMNS.items()}
    is_direct = row["genre"] == "direct"
    return Sample(row["message"], labels, 1.0 if is_direct else NEWS_WEIGHT, is_direct)


def _parse_native_row(row: Mapping[str, str]) -> Sample:
    labels = {category: category == row["reading"] for category in CATEGORIES}
    if row.get("topic"):
        labels |= {topic: topic in row["topic"].split("|") for topic in TOPICS}
    if row.get("urgency"):
        labels |= {name: int(row["urgency"]) > level for level, name in enumerate(URGENCIES)}
    return Sample(row["text"], labels, NATIVE_WEIGHT)


def group_near_duplicates(messages: list[str]) -> list[int]:
    """Return a group number per message, so that near-duplicates are never split between training and test sets."""
    postings: dict[str, list[int]] = defaultdict(list)
    groups = list(range(len(messages)))
    trigrams = [_build_trigrams(message) for message in messages]
    for index, own in enumerate(trigrams):
        shared: dict[int, int] = defaultdict(int)
        for trigram in own:
            for other in postings[trigram]:
                shared[other] += 1
            postings[trigram].append(index)
        for other, count in shared.items():
            if count >= DUPLICATE_THRESHOLD * min(len(own), len(trigrams[other])):
                groups[_find_root(groups, index)] = _find_root(groups, other)
    return [_find_root(groups, index) for index in range(len(messages))]


def _build_trigrams(message: str) -> set[str]:
    words = re.findall(r"\w+", text.fold(message))
    return {" ".join(words[start : start + 3]) for start in range(max(1, len(words) - 2))}


def _find_root(groups: list[int], index: int) -> int:
    while groups[index] != index:
        index = groups[index]
    return index
