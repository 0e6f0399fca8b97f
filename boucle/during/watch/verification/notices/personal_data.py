"""Detect likely personal data in text meant for the public. No Django."""

import re

STREET = (
    r"(?:rue|avenue|av|boulevard|bd|bld|place|chemin|impasse|quai|all[ée]es?|route|clos|cours|square|sentier|chauss[ée]e"
    r"|ruelle|r[ée]sidence|passage|mont[ée]e|faubourg|drève|street|road)"
)
HOUSE_NUMBER = r"\d{1,4}\s?(?:bis|ter|quater|[a-d])?"
NUMBER_BEFORE_STREET = re.compile(
    rf"\b{HOUSE_NUMBER}(?:\s?[-/]\s?\d{{1,4}})?\s?,?\s+(?=(?:de\s+la\s+|la\s+)?{STREET}\b)", re.IGNORECASE
)
# Matches the Belgian order, `rue des Lilas 12`, but not `rue du 11 Novembre` or `rue des Lilas, 18 h`.
NUMBER_AFTER_STREET = re.compile(
    rf"(?<=\s)(?P<street>{STREET}\s+[^\d\n.;:]{{3,60}}?)\s?,?\s(?P<house>(?!(?:19|20)\d\d\b){HOUSE_NUMBER})"
    r"(?![,.]\d+\s?(?:m|cm|km|mètres?)\b)"  # a measure: `quai Brizeux, 4,10 m`
    r"(?=\s*(?:$|[,.;)\n]|\d{4}\s|à\s+[A-ZÉ]))",
    re.IGNORECASE,
)
PHONE = re.compile(r"(?<![\d.,])(?:\+|00)?\d(?:[\s./-]?\d){7,13}(?!\d)")
EMAIL = re.compile(r"[^\s@<>()]+@[^\s@<>()]+\.\w{2,}")
PERSON = re.compile(
    r"\b(?:M\.|Mr\.?|Mme|Mlle|Mrs\.?|Ms\.?|Monsieur|Madame|Mademoiselle|[Ff]amille|[Dd]octeur|Dr\.?)\s+"
    r"(?:[A-ZÀ-Ý]\.\s?)?[A-ZÀ-Ý][\w’'-]+"
)


def find_personal_data(text: str) -> list[str]:
    """Return the street addresses, phone numbers, email addresses and names (after "M.", "Mme"…) found in the text."""
    padded = f" {text}"
    found = [_extract_address(padded, match) for match in NUMBER_BEFORE_STREET.finditer(padded)]
    found += [
        match.group().strip()
        for pattern in (NUMBER_AFTER_STREET, PHONE, EMAIL, PERSON)
        for match in pattern.finditer(padded)
    ]
    return list(dict.fromkeys(found))


def _extract_address(text: str, match: re.Match[str]) -> str:
    return " ".join([match.group().strip(" ,"), *text[match.end() :].split()[:3]]).rstrip(",.;:")


def strip_house_number(address: str) -> str:
    """Reduce `12 bis, rue des Lilas` or `rue des Lilas 12` to `rue des Lilas`."""
    street = NUMBER_AFTER_STREET.sub(lambda match: match["street"].rstrip(" ,"), f" {address}")
    return NUMBER_BEFORE_STREET.sub("", street).strip(" ,")
