"""Parse an alert subscriber's details and consent from a spreadsheet row.

The file is first read by `mutual_aid.register.parser`, which knows names, addresses and phone numbers. That parser puts
every other cell in `remarks`. This module extracts emails, language and refusals from those remarks.
"""

import re
from collections.abc import Sequence
from dataclasses import dataclass, field, replace

from django.utils.translation import gettext as _

from boucle.during.crisis.alerts.engine import phrases
from boucle.during.crisis.alerts.subscribers import consent
from boucle.during.crisis.models import AlertSubscriber
from boucle.during.mutual_aid.register import columns, labels, parser
from boucle.foundation.core import phones, text
from boucle.foundation.core.columns import fit
from boucle.foundation.files.cells import refusals, scalars
from boucle.foundation.territories.addresses import tokens

EMAIL = re.compile(r"(?<![\w.+'-])[\w.+'-]{1,64}@(?:[a-z\d-]{1,60}\.){1,3}[a-z]{2,20}(?![\w@-])")
LANGUAGE_COLUMN = re.compile(r"\b(langues?|lang|language|taal|sprache)\b")
CALLS_ONLY = re.compile(  # refuses calls but accepts SMS
    r"(?!.*\b(alert|ni\b)).*\bappel\w*.*\b(fixe|(sms|textos?) (uniquement|seulement)|(uniquement|seulement) (par )?sms)"
)
SMS_ONLY = re.compile(r"(?!.*\balert).*\b(sms|textos?)\b.*")
YES = ("oui", "o", "x", "1", "vrai", "true", "yes", "ja")
NO = ("non", "n", "0", "faux", "false", "no", "nee")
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
    has_language: bool = False  # False if `language` is only the default
    refusal: str = ""  # the cell that says that this person wants no alerts
    refused: list[str] = field(default_factory=list)  # the numbers and emails that this row declines
    withdrawn: list[str] = field(default_factory=list)  # the part of `refused` that is declined by an explicit no
    remarks: list[str] = field(default_factory=list)  # for whoever phones this person
    problems: list[str] = field(default_factory=list)

    @property
    def destinations(self) -> list[str]:
        return [*self.numbers, *self.emails]


def parse_row(
    person: parser.ListedPerson, country: str, consent_columns: Sequence[str], language: str = phrases.DEFAULT_LANGUAGE
) -> Row:
    numbers = [number for each in person.phones if (number := phones.to_e164(each, country))]
    row = Row(person.address, language, list(dict.fromkeys(numbers)))
    if refusals.ALERTS.search(_normalize(person.name)):
        row.refusal = person.name
    for line in person.remarks.splitlines():  # "column: value", or only the value if its column has no header
        header, _colon, value = (part.strip() for part in line.partition(":")) if ":" in line else ("", "", line)
        if any(line.startswith(each) and line.endswith(person.cells.get(each) or "\n") for each in consent_columns):
            continue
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
        elif not columns.THIRD_PARTY.search(column):
            _parse_cell(row, column, value, country)
        if value != row.address and _is_remark(column, value, country):
            row.remarks.append(line)
    unread = [cell for cell in person.unread_phones if not any(cell in each for each in row.problems)]
    row.problems += [
        _("check the phone cell “%(value)s”: all or part of it is not used") % {"value": each} for each in unread
    ]
    listed = [*numbers, *row.emails]
    answers = {column: person.cells[column] for column in consent_columns if column in person.cells}
    clear = {column: cell for column, cell in answers.items() if consent.is_yes(cell) or _normalize(cell) in NO}
    withdrawn = _list_declined(replace(row, problems=[]), clear, listed)
    row.refused = _list_declined(row, answers, listed)
    row.withdrawn = [each for each in withdrawn if each in row.refused]
    return row


def _list_declined(row: Row, answers: dict[str, str], listed: list[str]) -> list[str]:
    _apply_consent(row, answers)
    return [each for each in listed if row.refusal or each not in row.destinations]


def _apply_consent(row: Row, answers: dict[str, str]) -> None:
    """Mark the row as refused unless every answer is a clear yes.

    If a question is only about SMS or only about email, a refusal may remove just that channel.
    """
    accepted = [_normalize(column) for column, cell in answers.items() if consent.is_yes(cell)]
    has_yes = bool(accepted)
    accepts_sms = any(map(columns.SMS_COLUMN.search, accepted))
    landlines = [number for number in row.numbers if not phones.is_mobile(number)]
    for column, cell in answers.items():
        if consent.is_yes(cell):
            continue
        header = _normalize(column)
        quoted = _("%(who)s: %(words)s") % {"who": column, "words": cell[:120] or _("blank")}
        is_email = columns.EMAIL_COLUMN.search(header)
        is_sms = columns.SMS_COLUMN.search(header)
        has_only_landlines = landlines and row.destinations == landlines
        if is_email and not is_sms and (has_yes or (has_only_landlines and not cell and "alert" not in header)):
            if not row.emails:
                continue
            row.emails = []
        elif is_sms and not is_email and (has_yes or (landlines and SMS_ONLY.fullmatch(header))):
            row.numbers = [number for number in row.numbers if number in landlines]
        elif columns.CALL_COLUMN.search(header) and not is_sms and has_yes:
            row.numbers = [number for number in row.numbers if accepts_sms and number not in landlines]
        else:
            row.refusal = row.refusal or quoted
        row.problems.append(_("the row says “%(words)s”") % {"words": quoted})


def describe_column(header: str, default: str) -> str:
    """Return the import preview's label for a column, such as "their email address".

    `default` is the label from `mutual_aid.register.parser`. Look for a more precise label only if `default` is the
    catch-all "a remark".
    """
    column = _normalize(header)
    if default != _("a remark") or columns.THIRD_PARTY.search(column):
        return default
    labels_by_pattern = {
        consent.OPT_OUT_COLUMN: _("refusal: anything but a no keeps the person out"),
        columns.EMAIL_COLUMN: _("their email address"),
        LANGUAGE_COLUMN: _("the language of their alerts"),
        parser.BIRTH_DATE_COLUMN: str(columns.ROLE_LABELS["ignored"]),
    }
    return next((label for pattern, label in labels_by_pattern.items() if pattern.search(column)), default)


def _is_remark(column: str, value: str, country: str) -> bool:
    """Return whether to keep a cell as a remark for the staff who phone this person.

    Birth dates are dropped. So are the language, email address and opt-out answer, which the import already uses.
    """
    if columns.THIRD_PARTY.search(column) or phones.to_e164(value, country):
        return True
    is_tick = _normalize(value) in (*YES, *NO)
    if is_tick and consent.OPT_OUT_COLUMN.search(column):
        return False
    if LANGUAGE_COLUMN.search(column) or parser.BIRTH_DATE_COLUMN.search(column):
        return False
    return is_tick or any(map(str.isalnum, EMAIL.sub("", value.lower())))


def _normalize(cell: str) -> str:
    return " ".join(text.tokenize(cell))


def _is_refusal(column: str, value: str) -> bool:
    if consent.OPT_OUT_COLUMN.search(column):
        return value not in NO and bool(value)
    return bool(refusals.ALERTS.search(value)) and not consent.OTHER_SUBJECT.search(value)


def _parse_cell(row: Row, column: str, value: str, country: str) -> None:
    is_email = columns.EMAIL_COLUMN.search(column) or (column in ("", "contact", "coordonnees") and "@" in value)
    emails = EMAIL.findall(value.lower())
    is_own = is_email and not labels.NOT_THEIRS.search(column)
    own = EMAIL.findall(labels.remove_not_theirs(value.lower(), EMAIL)) if is_own else []
    row.emails += own
    row.problems += [
        _("the email address “%(value)s” is not used") % {"value": each} for each in emails if each not in own
    ]
    if is_email:
        if len(emails) < value.count("@") or not (emails or scalars.parse_boolean(value) is not None):
            row.problems.append(_("“%(value)s” is not a valid email address") % {"value": value})
    elif LANGUAGE_COLUMN.search(column):
        if language := _find_language(value):
            row.language = language
            row.has_language = True
        else:
            row.problems.append(_("“%(value)s” is not a language of the alerts") % {"value": value})
    elif _is_broken_number(column, value, country):
        row.problems.append(_("“%(value)s” is not a complete phone number") % {"value": value})
    elif not column and not row.address and _is_address(value):
        row.address = fit(AlertSubscriber, "address", value)


def _is_address(value: str) -> bool:
    return bool(tokens.names_street(value) or HOUSE_AND_NAME.match(value))


def _find_language(value: str) -> str:
    word = next(iter(text.tokenize(value)), "")
    for code, name in phrases.list_languages():
        if value == name or word in (code, text.fold(name), *LANGUAGE_NAMES.get(code, "").split()):
            return code
    return ""


def _is_broken_number(column: str, value: str, country: str) -> bool:
    if not column:
        return bool(re.fullmatch(r"[0+][\d .]{6,}", value))
    is_own = re.search(columns.COLUMN_ROLES["phone"], column) and not re.search(columns.COLUMN_ROLES["other"], column)
    return bool(is_own and re.search(r"\d\D?\d\D?\d\D?\d", value)) and not phones.is_acceptable(value, country)
