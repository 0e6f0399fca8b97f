"""Recognise words that mark a row as no longer valid: `fermé`, `annulé`, `en panne`, `décédée`."""

import re

# “Fermé” must have its accent, because “ferme” means a farm. “Fermé le lundi” and “annulé si pluie” do not match.
CLOSURE = re.compile(
    r"(?:^|[(\[:,;.]|\s[-–—])\s*((?:d[ée]finitivement |actuellement )?"
    r"(?:fermée?s?|annul[ée]e?s?|report[ée]e?s?|supprim[ée]e?s?|suspendue?s?|dissoute?|démolie?|vendue?s?"
    r"|d[ée]missionnaire|en travaux|en panne|en r[ée]paration|hors service|hors d.usage|h\.?s|r[ée]form[ée]e?s?"
    r"|indisponible|inutilisable|cessation d.activit[ée]|fermeture d[ée]finitive|n.existe plus))"
    r"\s*(?:$|[)\]!,.:(]|[-–—]\s|(?:pour|depuis|jusqu|d[ée]finitivement|temporairement|cause|faute|suite|en 20))",
    re.IGNORECASE,
)
CAPITALS = re.compile(r"\b(FERMÉE?|ANNUL[ÉE]E?|REPORTÉE?)\b(?! (?:LES?|EN|DU|SI|le|les|en|du|si)\b)")
PARTIAL_STATE = re.compile(r"\b(\d+) (?:sont |est )?(\D+)")
DEATH = re.compile(r"\b(?:d[ée]c[ée]d[ée]e?|dcd)\b|†|✝", re.IGNORECASE)
DEPARTURE = re.compile(
    r"\b(?:retraitée?|(?:en|[àa] la) retraite|retraite depuis|a (?:quitt|d[ée]missionn)[ée]|mutée?"
    r"|partie? (?:depuis|en 20\d\d)|ne travaille plus|plus en (?:poste|fonction))\b",
    re.IGNORECASE,
)


def find_closure(cell: str) -> str:
    """Return the words that say a place is closed, an event cancelled or a thing unusable, or ""."""
    found = CLOSURE.search(cell) or CAPITALS.search(cell)
    return found[1] if found else ""


def find_condition(remark: str) -> str:
    """Return the part of a remark that says a resource is out of order, such as “en panne” or “1 HS”."""
    for count, words in PARTIAL_STATE.findall(remark):
        if (state := find_closure(words)) and words.startswith(state):
            return f"{count} {state}"
    return find_closure(remark)


def mentions_death(cell: str) -> bool:
    return DEATH.search(cell) is not None


def mentions_departure(cell: str) -> bool:
    """Return whether a remark says that a person has left their post: `retraitée depuis mars`."""
    return DEPARTURE.search(cell) is not None
