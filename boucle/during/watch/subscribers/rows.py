"""Read a subscriber's details from a spreadsheet row.

The row comes from the parser of the register of vulnerable people. That parser leaves emails, language and consent in
the row's remarks, and this module extracts them.
"""

import re
from dataclasses import dataclass, field

from django.utils.translation import gettext as _

from boucle.during.exchange.register import parser
from boucle.during.watch.alerts.engine import phrases
from boucle.during.watch.subscribers import streets
from boucle.foundation.core import phones, text

EMAIL = re.compile(r"(?<![\w.+'-])[\w.+'-]{1,64}@(?:[a-z\d-]{1,60}\.){1,3}[a-z]{2,20}(?![\w@-])")
EMAIL_COLUMN = re.compile(r"mail|courriel|^mel")
LANGUAGE_COLUMN = re.compile(r"\b(langues?|lang|language|taal|sprache)\b")
CONSENT_COLUMN = re.compile(r"\b(accord|consentement|consent|alertes?|inscrite?|opt in|rgpd)\b")
OPT_OUT_COLUMN = re.compile(r"\b(desinscri\w+|desabonn\w+|refus|stop|opt out)\b")
REFUSAL = re.compile(
    r"\bne (veu|souhaite|desire)\w* (plus|pas) (\w+ ){0,4}?(recevoir|alert|sms|message|inscri|contact|appel|preven)"
    r"|\bne (plus|pas) (contacter|alerter|inscrire|envoyer)$|\b(desinscri|desabonn|unsubscrib|uitgeschreven)"
    r"|\brefus\w* (\w+ ){0,2}?(alert|sms|inscri)|^(stop|refus|refuse|ne (veut|souhaite) plus)$"
    r"|\ba (retirer|supprimer|rayer) de la liste\b|^pas d accord$"
)
CALLS_ONLY = re.compile(  # a refusal of calls that leaves SMS welcome
    r"(?!.*\b(alert|ni\b)).*\bappel\w*.*\b(fixe|(sms|textos?) (uniquement|seulement)|(uniquement|seulement) (par )?sms)"
)
SMS_ONLY = re.compile(r"(?!.*\balert).*\b(sms|textos?)\b.*")
OTHER_SUBJECT = re.compile(r"^(?!.*\balert).*\b(bulletin|journal|magazine|papier|newsletter)\b")
YES, NO = ("oui", "o", "x", "1", "vrai", "true", "yes", "ja"), ("non", "n", "0", "faux", "false", "no", "nee")
LANGUAGE_NAMES = {
    "fr": "french frans", "nl": "neerlandais flamand dutch vlaams", "de": "allemand german duits",
    "en": "anglais engels", "es": "espagnol spanish", "it": "italien italian", "pt": "portugais portuguese",
    "ar": "arabe arabic", "uk": "ukrainien ukrainian",
}  # fmt: skip
HOUSE_AND_NAME = re.compile(r"\d{1,3}\b.*[^\W\d_]{3}")


@dataclass
class Row:
    address: str
    language: str
    numbers: list[str]  # in E.164
    emails: list[str] = field(default_factory=list)
    refusal: str = ""  # the cell that says that this person wants no alerts
    remarks: list[str] = field(default_factory=list)  # for whoever phones this person
    problems: list[str] = field(default_factory=list)


def parse_row(person: parser.ListedPerson, country: str) -> Row:
    numbers = [number for each in person.phones if (number := phones.to_e164(each, country))]
    row = Row(person.address, phrases.list_languages(country)[0][0], list(dict.fromkeys(numbers)))
    if REFUSAL.search(_normalize(person.name)):
        row.refusal = person.name
    for line in person.remarks.splitlines():  # "column: value", or only the value if its column has no header
        header, _colon, value = (part.strip() for part in line.partition(":")) if ":" in line else ("", "", line)
        column = _normalize(header)
        is_refusal = _is_refusal(column, _normalize(value))
        landlines = [number for number in row.numbers if not phones.is_mobile(number)]
        if is_refusal and row.numbers != landlines and CALLS_ONLY.match(_normalize(line)):
            row.numbers = [number for number in row.numbers if number not in landlines]
        elif is_refusal and landlines and SMS_ONLY.fullmatch(_normalize(line)):
            row.numbers = landlines
            row.problems.append(_("refuses SMS, so only the landline is kept"))
        elif is_refusal:
            row.refusal = line
        elif not parser.THIRD_PARTY.search(column):
            _parse_cell(row, column, value, country)
        if value != row.address and _is_remark(column, value):
            row.remarks.append(line)
    return row


def _is_remark(column: str, value: str) -> bool:
    """Return whether a cell may help a caller. Dates, file numbers and the subscription's own details do not."""
    if parser.THIRD_PARTY.search(column):
        return True
    is_tick = _normalize(value) in (*YES, *NO)
    if LANGUAGE_COLUMN.search(column) or (is_tick and (CONSENT_COLUMN.search(column) or OPT_OUT_COLUMN.search(column))):
        return False
    return is_tick or any(map(str.isalpha, EMAIL.sub("", value.lower())))


def _normalize(cell: str) -> str:
    return " ".join(text.tokenize(cell))


def _is_refusal(column: str, value: str) -> bool:
    if OPT_OUT_COLUMN.search(column):
        return value in YES or (value[:1].isdigit() and value not in NO)  # a tick, or the date of the request
    is_worded = bool(REFUSAL.search(value)) and not OTHER_SUBJECT.search(value)
    return is_worded or (bool(CONSENT_COLUMN.search(column)) and value in NO)


def _parse_cell(row: Row, column: str, value: str, country: str) -> None:
    if EMAIL_COLUMN.search(column) or (not column and "@" in value):
        emails = EMAIL.findall(value.lower())
        row.emails += emails
        if len(emails) < max(value.count("@"), "." in value) or (not emails and len(value) > 8):
            row.problems.append(_("“%(value)s” is not a valid email address") % {"value": value})
    elif LANGUAGE_COLUMN.search(column):
        if language := _find_language(value, country):
            row.language = language
        else:
            row.problems.append(_("“%(value)s” is not a language of the alerts") % {"value": value})
    elif _is_broken_number(column, value, country):
        row.problems.append(_("“%(value)s” is not a complete phone number") % {"value": value})
    elif not column and not row.address and _is_address(value):
        row.address = value[:200]


def _is_address(value: str) -> bool:
    return bool(streets.parse_street(value) or streets.is_district(value) or HOUSE_AND_NAME.match(value))


def _find_language(value: str, country: str) -> str:
    word = next(iter(text.tokenize(value)), "")
    for code, name in phrases.list_languages(country):
        if value == name or word in (code, text.fold(name), *LANGUAGE_NAMES.get(code, "").split()):
            return code
    return ""


def _is_broken_number(column: str, value: str, country: str) -> bool:
    if not column:
        return bool(re.fullmatch(r"[0+][\d .]{6,}", value))
    is_own = re.search(parser.COLUMN_ROLES["phone"], column) and not re.search(parser.COLUMN_ROLES["other"], column)
    return bool(is_own and re.search(r"\d\D?\d\D?\d\D?\d", value)) and not phones.is_acceptable(value, country)
