"""Match written addresses to streets, loosely: a needless alert costs less than a missed one."""

from rapidfuzz import fuzz

from boucle.foundation.core import text
from boucle.foundation.territories.addresses import tokens

MIN_WORD_SIMILARITY = 75  # out of 100: one wrong letter in four
GENERIC_WORDS = tokens.STREET_TYPES | tokens.TITLES | tokens.ARTICLES | {"r", "chaussee"}
GENERIC_WORDS |= {
    short for word, shorts in tokens.ABBREVIATIONS.items() if word in GENERIC_WORDS for short in shorts.split()
}


def list_key_words(street: str) -> list[str]:
    """Return a street's distinctive words, without numbers or dates: "Av. du Général-Leclerc" gives "leclerc"."""
    words = text.tokenize(street)
    return [word for word in words if word not in GENERIC_WORDS and not word.isdigit()] or words


def is_in_street(address_words: list[str], key_words: list[str]) -> bool:
    return all(any(fuzz.ratio(key, word) >= MIN_WORD_SIMILARITY for word in address_words) for key in key_words)
