"""Detect door codes, key locations and other ways into a home. Input texts must be lower-case and unaccented."""

import re

STREET_TYPES = "rue|ruelle|avenue|av|boulevard|bd|impasse|chemin|allee|place|quai|route|chaussee|square|residence|clos"
_CUE = r"(?:(?:faire|faites|fais) le|tape[rz]?|compose[rz]?|pour (?:entrer|ouvrir)|interphone|portail|cadenas|clavier)"
_CODE_WITH_CUE = re.compile(
    r"\b(?:digi.?codes?|clefs?|cles?|badges?|vigik|keys?|keypad|door code|paillasson)\b"
    r"|\b(?:le|un|mon) double\b(?! (?:de|vitrage))|\b(?:sous|derriere) (?:le|un|la) (?:pot|pierre|volet|tapis|nain)\b"
    r"|\b(?:boitier|ne ferme (?:jamais|pas a)|(?:toujours|jamais|pas) (?:ouverte?|fermee? a)|sans (?:sonner|frapper))\b"
    r"|\b(?:porte|portail|garage) (?:\w+ ){0,3}(?:ouverte?|pas fermee?)\b|\b(?:entrez|montez) directement\b"
    r"|\bcode\W+(?!postal)(?:\w+\W+){0,3}?(?:[a-z]?\d|porte|portail|entree|immeuble|acces|alarme)"
    rf"|\b{_CUE}\W+(?:(?:le|c.est)\W+)?(?:\d{{4,6}}|[a-f]\d{{3,}}|\d{{3,}}[a-f]|\d+ ?[ab] ?\d\d+)\b(?![ ./-]?\d\d)"
)
# Road numbers (D906, E411) and ordinals (100e) count as door codes only after a keyword such as "code".
_BARE_CODE = re.compile(r"\b(?:\d{3,}[a-df]|\d{4,}e|[abcf]\d{3,}|e\d{4,}|\d+[ab]\d+)\b|\b\d{4,6}[#*]|[#*]\d{4,6}\b")
_FALSE_POSITIVE = re.compile(
    rf"\b\d{{1,4}}[a-f]?[\s,]+(?:{STREET_TYPES})\b"
    rf"|\b(?:{STREET_TYPES}) [^\d,.]{{1,40}}(?:, )?\b\d{{1,3}}(?:[a-f]\d?)?\b"  # in Belgium the number comes last
    r"|\b(?:appart\w*|app?t|bat|batiment|logement|bte|chambre|bus|ligne)\W+(?:n\W+)?[a-f]?\d{1,3}[a-f]?\b"
    r"|\b(?:l.|autoroute )a\d{3}\b"
)
# No list of keywords is complete, so any number counts as a door code unless its context explains it.
_MONTHS = "janvier|fevrier|mars|avril|mai|juin|juillet|aout|septembre|octobre|novembre|decembre"
_LINK_WORDS = "puis|et|ensuite|pour|a|au|sur|en|si|ou|c|svp|merci|then|and|to|at"
_DIGIT = "zero|un|deux|trois|quatre|cinq|six|sept|huit|neuf"
_NUMBER_WORD = rf"(?:{_DIGIT}|dix|onze|douze|treize|quatorze|quinze|seize|vingts?|trente|\w+ante|cents?|mille)"
_EXPLAINED_NUMBER = re.compile(
    rf"\b(?:en|de|depuis|annee|hiver|ete|since|in|{_MONTHS})\s+(?:19|20)\d\d\b"  # a year
    r"|\b(?:postal|cp|appel\w* (?:le|au))\W+\d+|\+?\d+(?:[ ./-]\d+){2,}"  # a postcode, a phone number, a date
    rf"|(?<!\ble )\b\d{{4,6}}\s*(?:€|(?!(?:{_LINK_WORDS})\b)[a-z])"  # a number followed by a unit or a town
    rf"|\b(?:{_NUMBER_WORD}[ -](?:et[ -])?)+(?:ans|euros|metres|kilos|litres)\b"
)
_NUMBER = re.compile(rf"\b\d{{4,6}}\b|\b{_NUMBER_WORD}(?:[ -]{_NUMBER_WORD}){{2,}}\b")


# Grouped digits such as "19 42 b" count as a code, unless they are a quantity, a date or a phone number.
_SPACED_CODE = re.compile(
    r"(?<![\d:h])(?<!\d[ ./-])(?:\d\d[ .-]\d\d(?:[ .-]\d\d)?|\d(?:[ .-]\d){3,5})"
    rf"(?![ ./-]?\d| ?(?:€|%|(?:h|heures?|min\w*|ans|euros?|kg|kilos|litres|km|personnes|jours|{_MONTHS})\b))"
)


def find_access_detail(text: str) -> str:
    """Return the first passage that looks like a door code or another way into a home, or ""."""
    rest = _FALSE_POSITIVE.sub(" ", text)
    found = _CODE_WITH_CUE.search(text) or _BARE_CODE.search(rest) or _NUMBER.search(_EXPLAINED_NUMBER.sub(" ", rest))
    found = found or _SPACED_CODE.search(rest)
    return found.group() if found else ""
