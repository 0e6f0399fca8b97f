"""Detect door codes and keys in folded text, for the required verification level and the summary check."""

import re

STREET_TYPES = "rue|ruelle|avenue|av|boulevard|bd|impasse|chemin|allee|place|quai|route|chaussee|square|residence|clos"
_CUE = r"(?:(?:faire|faites|fais) le|tape[rz]?|compose[rz]?|pour (?:entrer|ouvrir)|interphone|portail|cadenas|clavier)"
_CODE_WITH_CUE = re.compile(
    r"\b(?:digi.?codes?|clefs?|cles?|badges?|vigik|keys?|keypad|door code|paillasson)\b"
    r"|\bcode\W+(?!postal)(?:\w+\W+){0,3}?(?:[a-z]?\d|porte|portail|entree|immeuble|acces|alarme)"
    rf"|\b{_CUE}\W+(?:(?:le|c.est)\W+)?(?:\d{{4,6}}|[a-f]\d{{3,}}|\d{{3,}}[a-f]|\d+ ?[ab] ?\d\d+)\b(?![ ./-]?\d\d)"
)
# Without a cue, D906 and E411 are roads, 100e is an ordinal, and bare digits are a postcode or a year.
_BARE_CODE = re.compile(r"\b(?:\d{3,}[a-df]|\d{4,}e|[abcf]\d{3,}|e\d{4,}|\d+[ab]\d+)\b|\b\d{4,6}[#*]|[#*]\d{4,6}\b")
_FALSE_POSITIVE = re.compile(
    rf"\b\d{{1,4}}[a-f]?[\s,]+(?:{STREET_TYPES})\b"
    rf"|\b(?:{STREET_TYPES}) [^\d,.]{{1,40}}(?:, )?\b\d{{1,3}}(?:[a-f]\d?)?\b"  # in Belgium the number comes last
    r"|\b(?:appart\w*|app?t|bat|batiment|logement|bte|chambre|bus|ligne)\W+(?:n\W+)?[a-f]?\d{1,3}[a-f]?\b"
    r"|\b(?:l.|autoroute )a\d{3}\b"
)


def find_access_detail(text: str) -> str:
    """Return the first code or mention of a key, or ""."""
    found = _CODE_WITH_CUE.search(text) or _BARE_CODE.search(_FALSE_POSITIVE.sub(" ", text))
    return found.group() if found else ""
