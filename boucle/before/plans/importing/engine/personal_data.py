"""Decide which texts of an imported plan stay private. False positives are preferred to misses."""

from collections.abc import Set

from boucle.foundation.core.text import tokenize
from boucle.foundation.privacy import detector
from boucle.foundation.privacy.detector import Detail

IN_TITLES = (*detector.CONTACT, Detail.NAME)
IN_TEXTS = (*IN_TITLES, Detail.POSSIBLE_NAME, Detail.ACCESS_CODE)


def has_personal_data(text: str, names: Set[str]) -> bool:
    """Return whether the text seems to contain a name or contact details. Any word in `names` counts as a name."""
    text = text.replace("*", "")
    return bool(detector.find(text, IN_TEXTS)) or not names.isdisjoint(tokenize(text))


def is_personal_title(title: str, names: Set[str]) -> bool:
    """Return whether a title seems to contain personal data. Capitalised words alone do not count."""
    return bool(detector.find(title, IN_TITLES)) or len(names & set(tokenize(title))) > 1
