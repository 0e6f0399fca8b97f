"""Recognise French, Dutch and English words that say a row or its address must not be disclosed."""

import re

from boucle.foundation.core import text

SECRET = (
    r"(?<!non )(?<!pas )(?<!not )(?<!niet )(?<![ée]coute )(?<!entretien )"
    r"(?:confidenti[ea]l(?:le)?s?|secr[eèé]te?s?|vertrouwelijke?|geheime?|undisclosed)\b"
)
ADDRESS = r"(?<!s['’])(?:adresses?|localisation|emplacement|coordonn[ée]es|address(?:es)?|location|\w*adres|locatie)"
PLACE = r"(?:lieux?|site|fiche|foyer|refuge|h[ée]bergement|logement|appartement|structure|infos?|informations?)"
LINK = r"(?:est|reste|doit|rester|tenue?s?|gard[ée]e?s?|[àa]|garder|tenir|strictement)"
DISCLOSE = r"(?:communiqu|divulg|d[ée]voil|r[ée]v[ée]l|partag|transm|donn|diffus|publi[eé]|affich|indiqu|mentionn)\w*"
SHARE = r"(?:shared?|disclosed?|communicated?|publish(?:ed)?|reveal(?:ed)?|given? out|divulged?)"
DELEN = r"(?:delen|gedeeld|me[de]*delen|doorgeven|door te geven|verspreiden|publiceren|communiceren|bekend ?maken)"
REFUSAL = rf"(?:ne (?:surtout )?(?:pas|jamais) {DISCLOSE}|(?:do not|don.t|never|not(?: to)? be) {SHARE})"
WITHHELD = rf"(?:(?:pas|jamais) [êe]tre {DISCLOSE}|(?:non|pas|jamais)[ -](?:communi[qc]|divulg|diffus|publi[eéq])\w*)"
GAP = r"(?P<gap>(?:[ :'’(]+\w+){0,5}?[ :'’(]+)"
PHRASES = tuple(
    re.compile(rf"\b{pattern}", re.IGNORECASE)
    for pattern in (
        rf"{ADDRESS}{GAP}(?:{SECRET}|{REFUSAL}|{WITHHELD}|niet {DELEN})",
        rf"{PLACE}(?: {LINK})* {SECRET}",
        rf"(?:{SECRET}|confidentialit[ée] de l)[ '’]{ADDRESS}\b",
        rf"(?:{REFUSAL}|ne {DISCLOSE} (?:pas|jamais)){GAP}(?:{ADDRESS}|lieu)\b",
        # Only without an object, because “ne pas communiquer vos codes” is advice to the reader.
        rf"(?:{REFUSAL}|niet (?:te )?{DELEN}|non (?:communicable|diffusable))(?= ?(?:$|[^\w ]|(?:au|aux|[àa]|svp)\b))",
        r"(?:rue|avenue|chemin|boulevard|impasse|route)(?P<gap> [^,.;]{1,40} )confidentiel(?:le)?\b",
    )
)
LABEL = re.compile(rf"(?:^|[(\[,;.:/]| [-–—]) ?((?:strictement |strictly )?{SECRET}) ?(?:$|[-–—)\],;.:!])", re.I)
# Beside these words, a lone “confidentiel” describes the service: “gratuit, anonyme, confidentiel”.
SERVICE = re.compile(r"\b(anon[iy]|gratuit|gratis|free\b|[ée]coute|entretien|consultation|d[ée]pistage)", re.I)
HINT = re.compile(r"confidenti|secr|vertrouw|geheim|undisclosed|\b(?:pas|jamais|non|not|don.t|never|niet)\b", re.I)
# Stems of folded text. The "weak" ones also have common meanings that ask for nothing.
STEMS = re.compile(
    r"\b(?<!non )(?<!pas )(?:confidenti\w*|secrete?s?|vertrouwelijk\w*|geheime?|liste rouge"
    r"|diffusion (?:restr|limit)\w+"
    r"|(?:pas|jamais|non)[ -](?:a |etre |rendre )?(?:diffus|publi[ceq]|communi[qc]|divulg)\w*"
    r"|not (?:for )?publi\w+|(?P<weak>internes?|internal|privee?s?|private))\b"
)
MAX_REMARK_WORDS = 20  # in a longer text, a weak stem is part of a description: “ouvrages publics ou privés”
HARMLESS = re.compile(
    r"\b(?:ecole|college|lycee|clinique|creche|hopital|enseignement|secteur|parking|medecine|vie)s?"
    r" (?:prive|interne)\w*"
    r"|\b(?:ecoute|accueil|entretien|consultation|depistage|anonyme|gratuit|free)\w*(?:,| et| and)? confidenti\w+"
    r"|\b(?:code|rue) secret\w*|\bpas (?:communiquer|divulguer) (?:vos|votre)"
)


def find_hint(cell: str) -> str:
    """Return a word suggesting that the cell is confidential, such as “interne”, or "".

    Such a word is weaker evidence than a phrase from `find_request`, so a person should review the row. To check
    several cells at once, join them with " | ".
    """
    found = [
        match
        for part in filter(STEMS.search, map(text.fold, cell.split(" | ")))
        for match in STEMS.finditer(HARMLESS.sub("", part))
        if not match["weak"] or len(part.split()) <= MAX_REMARK_WORDS
    ]
    return min(found, key=lambda each: bool(each["weak"]))[0] if found else ""


def is_weak_hint(words: str) -> bool:
    """Return whether a result of `find_hint` also has common harmless meanings, as “interne” and “privé” do."""
    found = STEMS.fullmatch(words)
    return bool(found and found["weak"])


def find_request(cell: str) -> str:
    """Return the phrase that clearly forbids disclosure, such as “adresse confidentielle”, or "".

    Other words inside the phrase are replaced with “…”, because they may be personal data.
    """
    if not HINT.search(cell):
        return ""
    cell = text.clean_line(cell)
    for phrase in PHRASES:
        if found := phrase.search(cell):
            if any(map(str.isalnum, found.groupdict().get("gap", "")[2:])):
                return f"{cell[found.start() : found.start('gap')]} … {cell[found.end('gap') : found.end()]}"
            return found[0]
    label = LABEL.search(cell)
    return label[1] if label and not SERVICE.search(cell) else ""
