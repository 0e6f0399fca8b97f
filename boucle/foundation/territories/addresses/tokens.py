"""Normalize and weight the words of street names: abbreviations, numbers, articles and sounds."""

import re
from collections.abc import Sequence
from functools import lru_cache

from boucle.foundation.core import text

STREET_TYPES = frozenset(
    "allee avenue boulevard chemin cite clos cours domaine esplanade faubourg hameau impasse lotissement mail montee"
    " passage place promenade quai residence route rue ruelle sentier square traverse venelle villa voie"
    " laan plein straat steenweg strasse".split()
)
# These places may span several streets, or lie in a street that has another name.
DISTRICT_TYPES = frozenset("cite clos domaine hameau lieu lieudit lotissement quartier residence villa zone".split())
ROAD_TYPES = (STREET_TYPES | {"chaussee", "dreve", "sente"}) - DISTRICT_TYPES
COMPOUND_ROAD = re.compile(r".{3,}(straat|laan|plein|weg|dreef|lei|strasse)")  # Dutch and German
MONTHS = frozenset("janvier fevrier mars avril mai juin juillet aout septembre octobre novembre decembre".split())
# Titles are often omitted: `avenue Leclerc` is the avenue du Général Leclerc.
TITLES = frozenset(
    "abbe adjudant amiral capitaine colonel commandant docteur frere general lieutenant marechal monseigneur"
    " president professeur sergent saint".split()
)
COMPOUND_ENDING = re.compile(r"(?<=\w{3}) ?(?:straat|strasse)$")  # of a key, in which `str` has become `straat`
STREET_TYPE_WEIGHT, TITLE_WEIGHT = 0.3, 0.4
ARTICLES = frozenset("a au aux d de des du en et l la le les sur van het den der ter".split())
ABBREVIATIONS = {
    "allee": "all al alle allees",
    "avenue": "av ave aven avn",
    "boulevard": "bd bld blvd boul bvd boulv",
    "chaussee": "chee chsee chauss",
    "chemin": "ch che chem chm",
    "cours": "crs",
    "esplanade": "esp espl",
    "faubourg": "fg fbg faub",
    "hameau": "ham",
    "impasse": "imp",
    "lotissement": "lot lotiss",
    "montee": "mte mtee",
    "passage": "pass pas psg",
    "place": "pl plce",
    "promenade": "prom",
    "quai": "qu",
    "residence": "res resid rce",
    "route": "rte rt",
    "ruelle": "rle",
    "sentier": "sent sen",
    "square": "sq",
    "venelle": "ven",
    "steenweg": "stwg stw",
    "straat": "str",
    "strasse": "stras",
    "abbe": "ab",
    "adjudant": "adj adjt",
    "amiral": "amal",
    "capitaine": "capt cap cne",
    "colonel": "col",
    "commandant": "cdt cmdt cmt",
    "docteur": "dr doct",
    "general": "gal gen gnl",
    "lieutenant": "lt ltn",
    "marechal": "mal mchal mar",
    "monseigneur": "mgr",
    "president": "pdt pres prst",
    "professeur": "prof pr",
    "sergent": "sgt",
    "saint": "st ste sainte saints saintes sint",
    "grand": "gd gde grande grands grandes",
    "petit": "pt pte petite petits petites",
    "vieux": "vx vieille",
    "martyrs": "mart",
}
EXPANSIONS = {short: long for long, shorts in ABBREVIATIONS.items() for short in shorts.split()}
TWO_WORD_EXPANSIONS = {"nd": ["notre", "dame"], "zi": ["zone", "industrielle"], "za": ["zone", "artisanale"]}
UNITS = "zero un deux trois quatre cinq six sept huit neuf dix onze douze treize quatorze quinze seize".split()
NUMBERS = {word: number for number, word in enumerate(UNITS)} | {
    "vingt": 20, "trente": 30, "quarante": 40, "cinquante": 50, "soixante": 60, "premier": 1, "premiere": 1,
}  # fmt: skip
TENS = frozenset("dix vingt trente quarante cinquante soixante".split())
ORDINAL = re.compile(r"(\d+)(?:er|ere|e|eme|ieme|nd|nde)")
PHONETIC_RULES = [
    (re.compile(pattern), sound)
    for pattern, sound in (
        (r"ph", "f"), (r"qu|ch(?=[rl])|c(?=[aoulrt]|$)|q", "k"), (r"c", "s"), (r"eaux?|au", "o"), (r"ai|ei|ae", "e"),
        (r"y", "i"), (r"z", "s"), (r"h", ""), (r"(.)\1+", r"\1"), (r"[estxd]+$", ""),
    )
]  # fmt: skip
ROMAN = re.compile(r"(?=[ivx]{2})(x{0,3})(ix|iv|v?i{0,3})")
ROMAN_UNITS = {"": 0, "i": 1, "ii": 2, "iii": 3, "iv": 4, "v": 5, "vi": 6, "vii": 7, "viii": 8, "ix": 9}


def tokenize_street(name: str) -> list[str]:
    """Split a street name into normalized words, so that `Av. du Mal Foch` equals `Avenue du Maréchal Foch`."""
    return normalize_words(text.tokenize(name))


def build_street_key(name: str) -> str:
    """Keys are stored, so a change to them, or to the words above, needs a migration that marks them `OUTDATED`."""
    return " ".join(drop_year(tokenize_street(name)))


def loosen_key(key: str) -> str:
    """Return the same for `Haasstraße`, `Haas Straße` and `Haasstr.`, whose keys differ."""
    return COMPOUND_ENDING.sub("str", key)


def list_respellings(name: str) -> list[str]:
    """Return the other ways to write a Dutch or German street, whose type may be joined to its name or apart."""
    key = build_street_key(name)
    stem = COMPOUND_ENDING.sub("", key)
    spellings = (stem + ending for ending in ("strasse", " strasse", "straat") if stem != key)
    return [each for each in spellings if each != key]


def drop_year(words: list[str]) -> list[str]:
    """People, and the base itself, write `place du 11 Novembre` with and without its year."""
    has_year = len(words) > 2 and words[-2] in MONTHS and words[-1].isdecimal() and len(words[-1]) in (2, 4)
    return words[:-1] if has_year else words


def names_road(words: str) -> bool:
    return any(word in ROAD_TYPES or COMPOUND_ROAD.fullmatch(word) for word in tokenize_street(words))


def names_street(words: str) -> bool:
    return names_road(words) or not DISTRICT_TYPES.isdisjoint(tokenize_street(words))


def normalize_words(folded: list[str]) -> list[str]:
    normalized: list[str] = []
    is_tens = False  # the previous word was a multiple of ten, which may continue, as in `vingt trois`
    for word in folded:
        if word in ARTICLES:
            is_tens = is_tens and word == "et"
        elif is_tens and NUMBERS.get(word, 0) in range(1, 17):
            normalized[-1] = str(int(normalized[-1]) + NUMBERS[word])
            is_tens = False
        else:
            normalized += TWO_WORD_EXPANSIONS.get(word) or [
                normalize_word(word, is_first=all(before.isdigit() for before in normalized))
            ]
            is_tens = word in TENS
    return normalized or folded


def normalize_word(word: str, *, is_first: bool = False) -> str:
    if word == "r" and is_first:  # elsewhere, "r" is an initial rather than "rue"
        return "rue"
    if word.endswith("str") and len(word) > 5:  # kerkstraat
        return f"{word}aat"
    return _normalize_number(word) or EXPANSIONS.get(word, word)


def _normalize_number(word: str) -> str:
    ordinal = ORDINAL.fullmatch(word)
    if ordinal:
        return ordinal[1]
    if word in NUMBERS:
        return str(NUMBERS[word])
    roman = ROMAN.fullmatch(word)
    return str(10 * len(roman[1]) + ROMAN_UNITS[roman[2]]) if roman else ""


@lru_cache(maxsize=65536)
def compute_phonetic_key(word: str) -> str:
    """Return a rough French phonetic key, which is the same for `republik` and `république`."""
    for pattern, sound in PHONETIC_RULES:
        word = pattern.sub(sound, word)
    return word


def split_type(words: Sequence[str]) -> tuple[str, list[str]]:
    others = list(words)
    street_type = next((word for word in words if word in STREET_TYPES), "")
    if street_type:
        others.remove(street_type)
    return street_type, others


def select_keywords(words: Sequence[str]) -> list[str]:
    """Return a street's words without the street type, such as "rue".

    Only the first street type is removed. A name that has no other word is returned whole.
    """
    _street_type, keywords = split_type(words)
    return list(dict.fromkeys(keywords or words))


def select_rare_keywords(words: Sequence[str]) -> list[str]:
    """Select a street's distinctive words. Titles such as "saint" are dropped if other words remain."""
    keywords = select_keywords(words)
    rare = [word for word in keywords if word not in TITLES]
    return rare if any(not word.isdigit() for word in rare) else keywords


def compute_weights(words: Sequence[str]) -> list[float]:
    weights = {word: TITLE_WEIGHT if word in TITLES else 1.0 for word in select_keywords(words)}
    return [weights.get(word, STREET_TYPE_WEIGHT) for word in words]
