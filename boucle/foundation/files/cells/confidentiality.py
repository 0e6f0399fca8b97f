"""Recognise French, Dutch and English words that say a row or its address must not be disclosed."""

import re
from collections.abc import Mapping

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
LABEL = re.compile(rf"(?:strictement |strictly )?{SECRET}[.! ]*", re.IGNORECASE)
ASIDE = re.compile(r"[(\[]([^()\[\]]+)[)\]]|(?:^|\s[-–—]\s)([^-–—()\[\]]+)(?=$|\s[-–—]\s)")
# Beside these words, a lone “confidentiel” describes the service: “Écoute gratuite (confidentiel)”.
SERVICE = re.compile(r"\b(anon[iy]|gratuit|gratis|free\b|[ée]coute|entretien|consultation|d[ée]pistage)", re.I)
HINT = re.compile(r"confidenti|secr|vertrouw|geheim|undisclosed|\b(?:pas|jamais|non|not|don.t|never|niet)\b", re.I)
# A whole folded cell. The "weak" words also have common meanings that ask for nothing.
MARK = re.compile(
    r"(?:(?:a|sur|en|usage|garder|tenir|strictement|strictly|document|liste|fichier|donnees|infos?|informations?) )*"
    r"(?:confidenti[ea]l(?:le)?s?|secrete?s?|vertrouwelijke?|geheime?|liste rouge|diffusion (?:restr|limit)\w+"
    r"|(?:ne )?(?:pas|jamais|non) (?:a |etre |rendre )?(?:diffus|publi[ceq]|communi[qc]|divulg|affich)\w*"
    r"|not (?:for )?publi\w+|(?P<weak>internes?|internal(?: use)?|privee?s?|private))(?: uniquement| only)?"
    r"|(?:document|liste|fichier|annuaire) confidentiel(?:le)? .*"
)
MARK_HINT = re.compile(rf"{HINT.pattern}|rouge|diffus|intern|priv", re.IGNORECASE)
BARE_WEAK = re.compile(r"internes?|internal|privee?s?|private")
# Under such a header, “privé” is the opposite of the public sector.
SECTOR_HEADER = re.compile(
    r"\b(priv\w+|secteur|sector|contrat|juridique|gestion\w*|propriet\w+|operator|regime|enseignement|type|nature"
    r"|statut (?!.*(publi|diffus|fiche))\w+)\b"
)


def find_mark(cell: str, column: str = "") -> str:
    """Return the words that mark a cell as confidential, such as “usage interne”, or "".

    They must be the whole cell, or a label set apart in it, as in “Abri (confidentiel)”. They are weaker evidence than
    a phrase from `find_request`, so a person should review the row. `column` is the cell's header.
    """
    if not MARK_HINT.search(cell):
        return ""
    words = " ".join(text.tokenize(cell))
    if BARE_WEAK.fullmatch(words) and SECTOR_HEADER.search(" ".join(text.tokenize(column))):
        return ""
    if MARK.fullmatch(words):
        return words[:60]
    labels = (" ".join(text.tokenize(each)) for each in _list_labels(cell))
    return next((each[:60] for each in labels if MARK.fullmatch(each) and not BARE_WEAK.fullmatch(each)), "")


def find_row_mark(cells: Mapping[str, str]) -> str:
    """Return the strongest mark among a row's cells, or ""."""
    marks = filter(None, (find_mark(cell, column) for column, cell in cells.items()))
    return min(marks, key=is_weak_mark, default="")


def is_weak_mark(words: str) -> bool:
    """Return whether a result of `find_mark` also has common harmless meanings, as “interne” and “privé” do."""
    found = MARK.fullmatch(words)
    return bool(found and found["weak"])


def is_confidential(cell: str) -> bool:
    """Return whether a cell or a header leaves no doubt that it forbids disclosure."""
    mark = find_mark(cell)
    return bool(find_request(cell) or (mark and not is_weak_mark(mark)))


def _list_labels(cell: str) -> list[str]:
    if SERVICE.search(cell):
        return []
    return [(bracketed or dashed).strip() for bracketed, dashed in ASIDE.findall(cell)]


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
    return next(filter(LABEL.fullmatch, _list_labels(cell)), "")
