"""Blank out another town's places and contact details in a copied text."""

import re
from collections.abc import Iterable

PROPER_NAME = r"(?:(?:de|du|des|la|le|les|aux?) |[dl]['’]){0,2}(?:[A-ZÀ-Þ]|\d+ [A-Za-z])[\w'’-]*"
PLACE_TYPES = (
    "rue|avenue|boulevard|place|chemin|route|quai|impasse|allée|chaussée|square|pont|quartier|hameau|lieu-dit|parc"
    "|salle|gymnase|école|collège|lycée|stade|église|résidence|ehpad|camping|ferme|usine|barrage|ruisseau|rivière"
)
PLACE = rf"(?:\b\d+,? )?\b(?i:{PLACE_TYPES})(?: {PROPER_NAME})+"
CONTACT = r"(?:\+|\b0)\d(?:[ \u00a0./-]?\d){7,}|[\w.+-]+@[\w-]+(?:\.[\w-]+)+"


def build_local_pattern(names: Iterable[str]) -> re.Pattern[str]:
    """Match the given names, named streets and buildings, phone numbers and email addresses."""
    known = sorted({name for name in names if len(name) > 1}, key=len, reverse=True)
    spellings = [rf"(?<!\w)(?:{re.escape(name)}|{re.escape(name.upper())})(?!\w)" for name in known]
    return re.compile("|".join([CONTACT, PLACE, *spellings]))
