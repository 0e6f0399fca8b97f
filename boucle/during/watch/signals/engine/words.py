"""What a message says, as sets that can be compared: words cut to their root, numbers, names of places, phrases."""

import re
from dataclasses import dataclass
from functools import lru_cache
from hashlib import blake2b

from boucle.foundation.core import text as texts

ROOT = 5  # letters of a word that are compared: "inondé" and "inondation" are one, in any language
WORD = re.compile(r"[^\W_]+")
CODE = re.compile(r"[a-z]{0,2}\d+")  # 12, D12, A7
HOUR = re.compile(r"\d{1,2}h\d{0,2}")
# Who is quoted, links, and what they were replaced by in published sets of messages.
NOT_SAID = re.compile(r"\b(?:RT|MT)\b|@\w+:?|https?://\S*|\[lien\]|&\w+;")
NUMBERS = {
    **{word: str(value) for value, word in enumerate("deux trois quatre cinq six sept huit neuf dix".split(), 2)},
    **{word: str(value) for value, word in enumerate("two three four five".split(), 2)},
}
ENGLISH = frozenset(
    "a about all an and are as at be been by can do for from has have he how i if in is it its just me more my no"
    " not now of on or our out s she so t that the their there they this to up us was we what who will with you"
    " your".split()
)
EMPTY = texts.STOP_WORDS | ENGLISH | {"re", "via", "please", "svp", "stp"}
# After these the name of a place follows: two messages that name different ones speak of different things.
WAYS = frozenset(
    "rue avenue av boulevard bd place chemin impasse route allee quai cours square pont ecole college lycee creche"
    " gymnase quartier lotissement hameau village residence usine camping street road bridge straat plein".split()
)
NAMED = 2  # words of such a name


@dataclass(frozen=True, slots=True)
class Sense:
    """`words` holds the numbers and the names of places as well."""

    words: frozenset[str]
    numbers: frozenset[str]
    places: frozenset[str]
    phrases: frozenset[tuple[str, ...]]  # three words in a row, as they were written; a shorter text whole
    point: tuple[float, float] | None = None  # latitude, longitude
    is_request: bool = False  # somebody needs help: two of them are one only at one place
    is_urgent: bool = False  # sent to the room, and somebody may be in danger


def read_sense(
    text: str, point: tuple[float, float] | None = None, *, place: str = "", is_request: bool = False
) -> Sense:
    """`place`: what was typed in a field of its own."""
    said = NOT_SAID.sub(" ", text)
    written, typed = WORD.findall(texts.fold(said)), WORD.findall(texts.fold(place))
    telling = [word for word in (*written, *typed) if word not in EMPTY]
    places = [word for word in typed or list_place_names(said) if word not in EMPTY and word not in WAYS]
    return Sense(
        words=frozenset(map(find_root, telling)),
        numbers=frozenset(filter(None, (find_number(word) for word in telling if not HOUR.fullmatch(word)))),
        places=frozenset(map(find_root, places)),
        phrases=frozenset(tuple(written[at : at + 3]) for at in range(max(1, len(written) - 2))),
        point=point,
        is_request=is_request,
    )


def list_place_names(text: str) -> list[str]:
    """Folded words after "rue", "pont"…: those with a capital; where there are none, the first one after each."""
    telling = [(folded, word.istitle()) for word in WORD.findall(text) if (folded := texts.fold(word)) not in EMPTY]
    names = [telling[at + 1 : at + 1 + NAMED] for at, (word, _has_capital) in enumerate(telling[:-1]) if word in WAYS]
    return [word for name in names for word, has_capital in name if has_capital] or [name[0][0] for name in names]


def find_root(word: str) -> str:
    return find_number(word) or word[:ROOT]


def find_number(word: str) -> str:
    """The digits, with the letter of a road; empty for a word that is no number."""
    found = CODE.match(word)
    return found.group() if found else NUMBERS.get(word, "")


@lru_cache(maxsize=200_000)
def make_key(word: str) -> int:
    """The word as a number of 64 bits, the same on each machine."""
    return int.from_bytes(blake2b(word.encode(), digest_size=8).digest(), signed=True)
