"""Find the phone numbers and email addresses that are labelled as outdated or as belonging to somebody else."""

import re

from boucle.foundation.core import text
from boucle.foundation.files.cells import scalars

NOT_THEIRS = re.compile(
    rf"{scalars.OUTDATED.pattern}|\b(fille|fils|gendre|niece|neveu|soeur|frere|mere|pere|amie?|voisine?s?"
    r"|(tut|curat)(eur|rice)|aidante?|infirmier?e?|medecin|docteur|dr|gardien(ne)?|auxiliaire|daughter|neighbou?r)\b"
)
NO_ANSWER = re.compile(r"\bne repond (plus|pas|jamais)\b")  # the number is still the person's own, so it is kept
# Matches a label that describes the preceding value: text in brackets, or the words up to the next separator.
TRAILING_LABEL = re.compile(r"\s*\([^()]*\)|[^,;/(:]*(?=[,;/(]| - | ou )|")


def remove_not_theirs(cell: str, value_pattern: re.Pattern[str]) -> str:
    """Replace with underscores the matches of `value_pattern` that are labelled as outdated or as somebody else's.

    For example, “04 65 71 00 01 (fille : 06 39 98 00 01)” keeps only its first number.
    """
    found = list(value_pattern.finditer(cell))
    label_start = 0
    kept = cell
    for index, value in enumerate(found, start=1):
        after = cell[value.end() : found[index].start() if index < len(found) else None]
        trailing = match[0] if index < len(found) and (match := TRAILING_LABEL.match(after)) else after
        if NOT_THEIRS.search(text.fold(f"{cell[label_start : value.start()]} {trailing}")):
            kept = kept[: value.start()] + "_" * len(value[0]) + kept[value.end() :]
        label_start = value.end() + len(trailing)
    return kept
