"""Extract the features by which messages are compared: stems, numbers, place names and word trigrams."""

import re
from dataclasses import dataclass
from functools import lru_cache
from hashlib import blake2b

from boucle.foundation.core import text as core_text

STEM_LENGTH = 5  # language-independent truncation: "inondé" matches "inondation"
WORD = re.compile(r"[^\W_]+")
CODE = re.compile(r"[a-z]{0,2}\d+")  # 12, D12, A7
HOUR = re.compile(r"\d{1,2}h\d{0,2}")
# Retweet markers, mentions, links, and their placeholders in published data sets.
MENTIONS_AND_LINKS = re.compile(r"\b(?:RT|MT)\b|@\w+:?|https?://\S*|\[lien\]|&\w+;")
NUMBER_WORDS = {
    **{word: str(value) for value, word in enumerate("deux trois quatre cinq six sept huit neuf dix".split(), 2)},
    **{word: str(value) for value, word in enumerate("two three four five".split(), 2)},
}
ENGLISH_STOP_WORDS = frozenset(
    "a about all an and are as at be been by can do for from has have he how i if in is it its just me more my no"
    " not now of on or our out s she so t that the their there they this to up us was we what who will with you"
    " your".split()
)
STOP_WORDS = core_text.STOP_WORDS | ENGLISH_STOP_WORDS | {"re", "via", "please", "svp", "stp"}
# These words introduce a place name. Messages that name different places are about different events.
PLACE_TYPES = frozenset(
    "rue avenue av boulevard bd place chemin impasse route allee quai cours square pont ecole college lycee creche"
    " gymnase quartier lotissement hameau village residence usine camping street road bridge straat plein".split()
)
PLACE_TYPE_STEMS = frozenset(word[:STEM_LENGTH] for word in PLACE_TYPES)
STREET_TYPES = {
    word: word for word in "rue avenue boulevard place chemin impasse route allee quai cours square".split()
}
STREET_TYPES |= {"av": "avenue", "bd": "boulevard"}
MAX_NAME_WORDS = 2


@dataclass(frozen=True, slots=True)
class TextFeatures:
    """The features by which messages are compared. `tokens` includes the numbers and place names."""

    tokens: frozenset[str]
    numbers: frozenset[str]
    places: frozenset[str]
    shingles: frozenset[tuple[str, ...]]  # word trigrams, unstemmed; a shorter text is one shingle
    point: tuple[float, float] | None = None  # latitude, longitude
    is_request: bool = False  # True for a request for help; two requests merge only if their place is the same
    is_urgent: bool = False  # True if the message was sent to the room and somebody may be in danger
    street_types: frozenset[str] = frozenset()


def extract_features(
    text: str, point: tuple[float, float] | None = None, *, place: str = "", is_request: bool = False
) -> TextFeatures:
    """Extract a message's features. `place` is the content of a separate place field."""
    cleaned = MENTIONS_AND_LINKS.sub(" ", text)
    text_words = WORD.findall(core_text.fold(cleaned))
    place_words = WORD.findall(core_text.fold(place))
    content_words = [word for word in (*text_words, *place_words) if word not in STOP_WORDS]
    places = [
        word
        for word in place_words or _extract_place_names(cleaned)
        if word not in STOP_WORDS and word not in PLACE_TYPES
    ]
    return TextFeatures(
        tokens=frozenset(map(_stem_word, content_words)),
        numbers=frozenset(filter(None, (_parse_number(word) for word in content_words if not HOUR.fullmatch(word)))),
        places=frozenset(map(_stem_word, places)),
        shingles=frozenset(tuple(text_words[index : index + 3]) for index in range(max(1, len(text_words) - 2))),
        point=point,
        is_request=is_request,
        street_types=frozenset(filter(None, map(STREET_TYPES.get, place_words or text_words))),
    )


def _extract_place_names(text: str) -> list[str]:
    """Return the normalised words of the place names that follow a keyword such as "rue" or "pont".

    Take only capitalised words. If there are none, take the first word after each keyword.
    """
    content_words = [
        (folded, word.istitle()) for word in WORD.findall(text) if (folded := core_text.fold(word)) not in STOP_WORDS
    ]
    names = [
        content_words[index + 1 : index + 1 + MAX_NAME_WORDS]
        for index, (word, _has_capital) in enumerate(content_words[:-1])
        if word in PLACE_TYPES
    ]
    return [word for name in names for word, has_capital in name if has_capital] or [name[0][0] for name in names]


@lru_cache(maxsize=10_000)
def _stem_word(word: str) -> str:
    return _parse_number(word) or word[:STEM_LENGTH]


@lru_cache(maxsize=10_000)
def _parse_number(word: str) -> str:
    found = CODE.match(word)
    return found.group() if found else NUMBER_WORDS.get(word, "")


@lru_cache(maxsize=200_000)
def hash_token(word: str) -> int:
    """Return a 64-bit hash that is stable across machines."""
    return int.from_bytes(blake2b(word.encode(), digest_size=8).digest(), signed=True)
