"""Clean user input. For comparisons, fold text (drop case and accents), tokenize it and stem it."""

import re
import unicodedata
from functools import lru_cache
from itertools import filterfalse

import snowballstemmer

QUOTE_LENGTH = 80  # enough for users to recognise their input in a message
WORD = re.compile(r"[a-z0-9]+")
LATIN_ACCENTS = re.compile(r"[\u0300-\u0328]")
# Characters that hide or reorder text. Tabs, line feeds and right-to-left letters are allowed.
CONTROL_CHARACTERS = re.compile(r"[\x00-\x08\x0b\x0c\x0e-\x1f\x7f-\x9f\u202a-\u202e\u2066-\u2069\ufeff]")
NARROW_SPACE_POSITION = re.compile(r"(?<=\S) (?=[?!;])")
NO_BREAK_SPACE_POSITION = re.compile(r"(?<=\S) (?=[:»])|(?<=«) (?=\S)")
NARROW_SPACE, NO_BREAK_SPACE = "\u202f", "\u00a0"
STOP_WORDS = frozenset(
    "a ai alors as au aucun aussi autre aux avec avez avoir avons bien c ca car ce cela ces cet cette ceux chaque"
    " ci comme comment d dans de des donc du elle elles en encore est et etes etre eu fait faire faut font ici il"
    " ils j je l la le les leur leurs lui m ma mais me meme mes moi mon n ne ni nos notre nous on ont ou par pas"
    " peu peut peuvent plus pour pourquoi puis qu quand que quel quelle quelles quels qui quoi s sa sans se sera"
    " ses si son sont sous suis sur t ta te tes toi ton tous tout toute toutes tres tu un"
    " une vers vos votre vous y".split()
)
NOT_XML = re.compile("[^\t\n\r\x20-\ud7ff\ue000-\ufffd\U00010000-\U0010ffff]")  # XML 1.0, production 2


def clean(value: str) -> str:
    """Normalize to NFC; strip NUL, bidi controls and surrounding whitespace."""
    value = unicodedata.normalize("NFC", value).replace("\r\n", "\n").replace("\r", "\n")
    return CONTROL_CHARACTERS.sub("", value).strip()


def clean_line(value: str) -> str:
    return " ".join(clean(value).split())


def clean_email(value: str) -> str:
    """Strip the spaces and invisible characters (U+202C, U+200B…) that come with a pasted address."""
    return "".join(char for char in value if not char.isspace() and unicodedata.category(char) not in ("Cc", "Cf"))


def truncate(value: str, length: int = QUOTE_LENGTH) -> str:
    """Cut to `length` characters, the last of which is an ellipsis."""
    if len(value) <= length:
        return value
    return value[: length - 1].rstrip() + "…"


def shorten(value: str, length: int) -> str:
    """Like `truncate`, but cut between words."""
    if len(value) <= length:
        return value
    words = value[: length - 1].rsplit(" ", 1)[0]
    return words.rstrip(" ,;:.(") + "…"


def apply_french_spacing(value: str) -> str:
    """Make the spaces around French punctuation non-breaking. No space is added, so English is unchanged.

    The space is narrow before `? ! ;`, and full width before `: »` and after `«` (Lexique des règles typographiques en
    usage à l'Imprimerie nationale).
    """
    return NO_BREAK_SPACE_POSITION.sub(NO_BREAK_SPACE, NARROW_SPACE_POSITION.sub(NARROW_SPACE, value))


def fold(value: str) -> str:
    """Lower-case, strip accents and expand ligatures: `Œuvre d'Été` becomes `oeuvre d'ete`."""
    value = value.lower()
    if value.isascii():
        return value
    value = value.replace("œ", "oe").replace("æ", "ae").replace("ß", "ss")
    value = LATIN_ACCENTS.sub("", unicodedata.normalize("NFKD", value))
    return value if value.isascii() else "".join(filterfalse(unicodedata.combining, value))


def tokenize(value: str) -> list[str]:
    return WORD.findall(fold(value))


@lru_cache(maxsize=65536)
def stem(word: str) -> str:
    """Return a word's French Snowball stem (M. F. Porter, 2001), in lower case and without accents."""
    return fold(str(snowballstemmer.stemmer("french").stemWord(word)))


def list_stems(value: str) -> list[str]:
    """Return a text's stems in order, without stop words. Accents are removed after stemming, which needs them."""
    lowered = unicodedata.normalize("NFC", value.lower().replace("œ", "oe").replace("æ", "ae"))
    tokens = re.findall(r"[^\W_]+", lowered)
    return [stem(word) for word in tokens if fold(word) not in STOP_WORDS]


def join_address(street: str, commune: str) -> str:
    """Add a commune to an address that does not already end with it."""
    if "," in street and fold(street).endswith(fold(commune)):
        return street
    return ", ".join(filter(None, [street, commune]))
