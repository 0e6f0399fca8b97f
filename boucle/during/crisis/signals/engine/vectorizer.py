"""Tokenise a message and hash its features: words, word pairs, character n-grams and lexicon concepts.

Each feature maps to a row of the weight table by CRC-32, which is stable across processes and stores no word.
"""

import re
from dataclasses import dataclass, field
from functools import lru_cache
from itertools import pairwise
from pathlib import Path
from zlib import crc32

from boucle.foundation.core import text

FEATURE_COUNT = 1 << 16  # rows of the weight table
# The weight of each type of feature. Types that yield many features get a lower weight.
WORD_SCALE, PAIR_SCALE, CONCEPT_SCALE = 0.3, 1.0, 0.25
LEXICON_PATH = Path(__file__).parents[2] / "data" / "words.txt"
TOKEN = re.compile(r"[^\W\d_]+|\d+|[?!]|[\u2190-\U0001faff]")
LANGUAGES = ("fr", "en")
# Very frequent words that occur in only one of the two languages.
LANGUAGE_MARKERS = {
    "fr": frozenset(
        "le la les du des et est je nous il elle ils un une pas dans pour que qui sur au aux ce cette mon ma mes notre"
        " vous avec sans ou ca j l d c n qu y eau rue svp bonjour merci etre suis sont ont".split()
    ),
    "en": frozenset(
        "the is are we of to in at my our need you they have has please with and this from was were will be it for by"
        " that i he she not what where how there water food help".split()
    ),
}
NGRAM_SIZES = (3, 4, 5)
MAX_CHARACTERS = 2000  # the rest of a message is ignored


@dataclass(frozen=True)
class Lexicon:
    exact: dict[str, list[str]] = field(default_factory=dict)
    prefixes: dict[str, list[str]] = field(default_factory=dict)
    abbreviations: dict[str, list[str]] = field(default_factory=dict)

    def get_concepts(self, word: str) -> list[str]:
        found = list(self.exact.get(word, ()))
        for size in range(len(word), 1, -1):
            if word[:size] in self.prefixes:
                return found + self.prefixes[word[:size]]
        return found


@lru_cache(maxsize=1)
def load_lexicons() -> dict[str, Lexicon]:
    lexicons = {language: Lexicon() for language in LANGUAGES}
    for line in LEXICON_PATH.read_text("utf-8").splitlines():
        if not line or line.startswith("#"):
            continue
        head, _colon, words = line.partition(":")
        concept, language = head.split()
        for word in words.split():
            if concept == "short":
                abbreviation, _equals, expansion = word.partition("=")
                lexicons[language].abbreviations[abbreviation] = expansion.split("_")
            elif word.endswith("*"):
                lexicons[language].prefixes.setdefault(word[:-1], []).append(concept)
            else:
                lexicons[language].exact.setdefault(word, []).append(concept)
    return lexicons


def tokenize(message: str) -> tuple[str, list[str]]:
    """Return the language and the tokens: accents removed, abbreviations expanded, numbers replaced by `0`."""
    found = TOKEN.findall(text.fold(message[:MAX_CHARACTERS]))
    known = sum(word in LANGUAGE_MARKERS["en"] for word in found) - sum(
        word in LANGUAGE_MARKERS["fr"] for word in found
    )
    language = "en" if known > 0 else "fr"
    short = load_lexicons()[language].abbreviations
    words: list[str] = []
    for word in found:
        if word in short:
            words += short[word]
        else:
            words.append("0" if word.isdigit() else word)
    return language, words


def _hash_feature(feature: str) -> int:
    return crc32(feature.encode()) % FEATURE_COUNT


def hash_word(language: str, word: str) -> list[int]:
    padded = f" {word} "
    ngrams = {padded[start : start + size] for size in NGRAM_SIZES for start in range(len(padded) - size + 1)}
    return [_hash_feature(f"{language}:{word}"), *(_hash_feature(f"{language}~{group}") for group in sorted(ngrams))]


def hash_concepts(concepts: list[list[str]]) -> list[int]:
    """Hash each concept and each pair of consecutive concepts.

    A concept is a label, such as "danger", that `data/words.txt` gives to related words in both French and English.
    `concepts` holds the labels of each word of the message.
    """
    groups = [group for group in concepts if group]
    features = {concept for group in groups for concept in group}
    for before, after in pairwise(groups):
        features |= {f"{first}>{second}" for first in before for second in after}
    return [_hash_feature(f"={feature}") for feature in sorted(features)]


def hash_bigrams(language: str, words: list[str]) -> list[int]:
    pairs = {f"{first} {second}" for first, second in pairwise(words)}
    return [_hash_feature(f"{language}:{pair}") for pair in sorted(pairs)]


def has_danger_word(message: str) -> bool:
    language, found = tokenize(message)
    lexicons = load_lexicons()[language]
    return any("danger" in lexicons.get_concepts(word) for word in found)
