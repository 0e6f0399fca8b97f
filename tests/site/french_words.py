"""Find French in a text, down to one word, with a vocabulary drawn from the project's own translations."""

import re
from collections import Counter
from collections.abc import Iterator
from functools import cache
from typing import Any

import polib

from boucle.before.plans.interview import model_text
from boucle.demo import seed
from boucle.during.crisis.orders.decrees import wording
from config import translations

WORD = re.compile(r"[^\W\d_]{2,}")
ACCENT = re.compile(r"[àâçéèêëîïôœùû]")
NOT_WORDS = re.compile(
    r"""
    \S*(?:://|@|\d|\w\.\w\w|\w[_=]\w)\S* | (?<!\S)/\S+ | \S+/\S+/\S*  # URLs, emails, files, references, identifiers
    | ^[a-z]+(?:-[a-z]+)+$  # a slug
    | \b[A-Z]{2,4}\b  # an acronym, or a workshop's random code
    | \b(?:Mo|Tu|Sa|Su|Mon|Sept)\b  # in dates and opening hours
    | \w+…  # a word that was cut
    | %\(\w+\) | \{\w+\}  # placeholders
    """,
    re.VERBOSE,
)
# English words that the translations happen to use too seldom.
ALSO_ENGLISH = set(
    "accord assistance axe bases café important mobiles non obligations parties publics son technique tour".split()
)
MIN_RATIO = 25  # of a French word's uses in French texts to its uses in English ones, which quote names


def list_french_words(text: str) -> list[str]:
    """Return the words of the French vocabulary, and those that have an accent without being capitalised like names."""
    return [word for word in _split(text) if _is_french(word)]


def iter_model_pairs() -> Iterator[tuple[str, str]]:
    """Yield each text of the model plans and orders that differs between French and English."""
    for path in (*model_text.DATA_DIR.glob("*.toml"), wording.MODELS_PATH):
        yield from _iter_differences(model_text.load_file(path, "fr"), model_text.load_file(path, "en"))


def _is_french(word: str) -> bool:
    if word.lower() in ALSO_ENGLISH:
        return False
    if word.islower() and ACCENT.search(word):
        return True
    return word.lower() in _load_vocabulary()


@cache
def _load_vocabulary() -> frozenset[str]:
    """Return the words that French texts use far more than their translations do, unlike "information"."""
    french: Counter[str] = Counter()
    english: Counter[str] = Counter()
    for in_french, in_english in _iter_pairs():
        french.update(_split(in_french.lower()))
        english.update(_split(in_english.lower()))
    return frozenset(word for word, count in french.items() if count > MIN_RATIO * english[word])


def _iter_pairs() -> Iterator[tuple[str, str]]:
    yield from seed.load_english().items()
    yield from iter_model_pairs()
    for path in translations.list_catalogues("fr"):
        for entry in polib.pofile(str(path)):
            yield " ".join([entry.msgstr, *entry.msgstr_plural.values()]), f"{entry.msgid} {entry.msgid_plural}"


def _iter_differences(french: Any, english: Any) -> Iterator[tuple[str, str]]:
    if isinstance(french, dict):
        yield from _iter_differences(list(french.values()), list(english.values()))
    elif isinstance(french, list):
        for pair in zip(french, english, strict=True):
            yield from _iter_differences(*pair)
    elif french != english:
        yield french, english


def _split(text: str) -> list[str]:
    return WORD.findall(NOT_WORDS.sub(" ", text))
