"""House numbers, in the French and the Belgian order."""

import re

STREET = (
    r"(?:rue|avenue|av|boulevard|bd|bld|place|chemin|impasse|quai|all[ée]es?|route|clos|cours|square|sentier|chauss[ée]e"
    r"|ruelle|r[ée]sidence|passage|mont[ée]e|faubourg|dr[èe]ve|street|road)"
)
HOUSE_NUMBER = r"\d{1,4}\s?(?:bis|ter|quater|[a-d])?"
NUMBER_BEFORE_STREET = re.compile(
    rf"\b{HOUSE_NUMBER}(?:\s?[-/]\s?\d{{1,4}})?\s?,?\s+(?=(?:de\s+la\s+|la\s+)?{STREET}\b)", re.IGNORECASE
)
# Matches the Belgian order, `rue des Lilas 12`, but not `rue du 11 Novembre` or `rue des Lilas, 18 h`.
NUMBER_AFTER_STREET = re.compile(
    rf"(?<!\S)(?P<street>{STREET}\s+[^\d\n.;:]{{3,60}}?)\s?,?\s(?P<house>(?!(?:19|20)\d\d\b){HOUSE_NUMBER})"
    r"(?![,.]\d+\s?(?:m|cm|km|mètres?)\b)"  # a measure: `quai Brizeux, 4,10 m`
    r"(?=\s*(?:$|[,.;)\n]|\d{4}\s|à\s+[A-ZÉ]))",
    re.IGNORECASE,
)


def strip_house_number(address: str) -> str:
    """Reduce `12 bis, rue des Lilas` or `rue des Lilas 12` to `rue des Lilas`."""
    street = NUMBER_AFTER_STREET.sub(lambda match: match["street"].rstrip(" ,"), address)
    return NUMBER_BEFORE_STREET.sub("", street).strip(" ,")
