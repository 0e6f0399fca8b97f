"""Detect mentions of a door code or an illness."""

import re

from boucle.foundation.core.text import fold

PRIVATE_DETAILS = re.compile(
    r"\b(?:digicode|code (?:de la |de |d.)?(?:porte|entree|portail|acces|immeuble)|(?:door|entry) code"
    r"|code\W{1,3}[a-z]?\d"
    r"|oxygen|dialys|diabet|insulin|alzheimer|cancer|chimio|epilep|cardiaque|respirateur|grabataire|est enceinte)"
)


def list_mentions(text: str) -> list[str]:
    return list(dict.fromkeys(PRIVATE_DETAILS.findall(fold(text))))
