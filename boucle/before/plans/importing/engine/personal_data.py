"""Detect phone numbers, email addresses and people's names in free text. False positives are preferred to misses."""

import re
from collections.abc import Set

from boucle.foundation.core.text import tokenize

CONTACT = re.compile(r"(?:\+|\b0)\d(?:[\s./()-]{0,2}\d){7,}|\w@\w")
CAPITAL, SMALL = "[A-ZÀ-ÖØ-Þ]", "[a-zß-öø-ÿ]"
TITLED_NAME = re.compile(rf"\b(?:M\.|MM\.|Mr|Mme|Mlle|Dr|[Mm]onsieur|[Mm]adame|[Dd]octeur)\.?\s+{CAPITAL}")
# “Anne Martin”, “Anne MARTIN”, “MARTIN Anne”, “A. Martin”; but not “Le Rhône” or “Le PCS”.
FULL_NAME = re.compile(
    rf"\b(?!(?:Le|La|Les|Un|Une|En|Au|Du|Ce)\b)(?:{CAPITAL}{SMALL}+|{CAPITAL}\.)\s+{CAPITAL}\w"
    rf"|\b{CAPITAL}{{2,}}\s+{CAPITAL}{SMALL}"
)


def has_personal_data(text: str, names: Set[str]) -> bool:
    """Return whether the text seems to contain a name or contact details. Any word in `names` counts as a name."""
    text = text.replace("*", "")
    if CONTACT.search(text) or TITLED_NAME.search(text) or FULL_NAME.search(text):
        return True
    return not names.isdisjoint(tokenize(text))


def is_personal_title(title: str, names: Set[str]) -> bool:
    """Return whether a title seems to contain personal data. Capitalised words alone do not count."""
    return bool(CONTACT.search(title) or TITLED_NAME.search(title)) or len(names & set(tokenize(title))) > 1
