"""Parse yes/no cells, email addresses, phone numbers and postal codes. Restore the zeros that spreadsheets drop."""

import re
from collections.abc import Iterable

from boucle.foundation.core import phones, text
from boucle.foundation.core.errors import gettext_noop as _

YES = frozenset("oui o yes y x vrai true 1 ok ✓ ✔ ☑ coche checked".split())
NO = frozenset("non no n faux false 0 - ☐ ✗ ✘ aucun aucune none".split())
REMARK = re.compile(r"(?:(?<=^oui)|(?<=^non)|(?<=^yes)|(?<=^no))\s*[(,;:–-]\s*(?<!\w-).*", re.DOTALL)
RESERVATION = re.compile(
    r"\b(sauf|mais|pas|ne|non|sans|si|hors|hormis|excepte|uniquement|seulement|seule?|jusqu|condition|reserve|confirmer"
    r"|except|but|not|only|if|unless|until|without)\b|\?"
)
REMARK_NOTE = _("In “%(cell)s”, only the yes or no is imported.")
OUTDATED = re.compile(
    r"\b(ancien(ne)?s?|obsolete|perimee?|resiliee?|erronee?|invalide|hs|hors service|plus (attribue|valable|utilise)e?"
    r"|ne (marche|fonctionne) plus|ne (plus|pas) utiliser|ne plus appeler|old)\b"
)
PHONE_NUMBER = re.compile(r"\+?\(?\d[\d\s.()\u00a0\u202f-]*")
SECOND_ENDING = re.compile(r"(?<![\d/])(0\d(?:[ .]?\d\d){3}[ .]?)(\d\d) ?/ ?(\d\d)(?=\s*(?:$|[,;(]))")


def parse_boolean(cell: str) -> bool | None:
    """Return the cell's yes or no, even if a remark follows it: “non (reste 12 places)”."""
    folded = REMARK.sub("", text.fold(cell).strip()).rstrip(". !")
    if folded in YES:
        return True
    return False if folded in NO else None


def has_remark(cell: str) -> bool:
    """Return whether words follow a yes or a no, as in “oui (sur RDV)”. `parse_boolean` ignores such words."""
    return REMARK.search(text.fold(cell).strip()) is not None


def parse_consent(cell: str) -> bool | None:
    """Return the cell's yes or no, or None for a yes with a reservation: “oui (sauf le téléphone)”."""
    answer = parse_boolean(cell)
    return None if answer and RESERVATION.search(text.fold(cell)) else answer


def is_yes_no_column(cells: Iterable[str]) -> bool:
    """Return whether at least half of a column's filled cells are a yes, a no or a tick."""
    answers = [parse_boolean(cell) for cell in cells if cell and cell != "-"]
    return bool(answers) and 2 * answers.count(None) <= len(answers)


def find_first_email(cell: str) -> str:
    """Return the first of several email addresses in a cell.

    Return "" if the cell has fewer than two, or says that one is outdated.
    """
    emails = [word for word in re.split(r"[\s,;/<>()]+", cell) if "@" in word]
    return emails[0] if len(emails) > 1 and not OUTDATED.search(text.fold(cell)) else ""


def parse_phones(cell: str, country: str = "FR") -> list[str]:
    expanded = SECOND_ENDING.sub(_expand_second_ending, text.clean_line(cell))
    return [restore_phone_prefix(part, country) for part in phones.split(expanded)]


def _expand_second_ending(found: re.Match[str]) -> str:
    """Expand the shorthand `04 65 71 00 04/05` into two full numbers.

    A text such as `04 65 71 00 04 / 18` is left unchanged, because 18 is an emergency number.
    """
    start, first, second = found.groups()
    is_emergency = second in phones.TWO_DIGIT_NUMBERS and int(second) != int(first) + 1
    return found[0] if is_emergency else f"{start}{first}, {start}{second}"


def format_phones(cell: str, country: str = "FR", max_length: int = 30) -> str:
    """Join a cell's phone numbers with commas, the outdated ones last.

    If the result is longer than `max_length` characters, the spaces and punctuation inside the numbers are removed.
    """
    numbers = parse_phones(cell, country)
    if OUTDATED.search(text.fold(cell)):
        parts = [part.strip() for each in numbers for part in phones.split_after_numbers(each) if part.strip()]
        ordered = sorted(parts, key=lambda each: bool(OUTDATED.search(text.fold(each))))
        numbers = numbers if ordered == parts else ordered
    joined = ", ".join(numbers)
    return joined if len(joined) <= max_length else ", ".join(_compact(each) for each in numbers)


def restore_phone_prefix(phone: str, country: str) -> str:
    """Restore the 0 or + that a spreadsheet dropped: `474000001` becomes `04 74 00 00 01`."""
    number = phone.removesuffix(".0").removesuffix(",0")
    if number.startswith(("+", "0", "(")) or not (complete := phones.to_e164(number, country)):
        return phone  # 18, 112, 3114
    has_calling_code = sum(map(str.isdigit, number)) > 9
    return complete if has_calling_code else phones.format_for_display(complete, country)


def drop_phone_comments(cell: str) -> str:
    """Keep only the numbers. An outdated one goes with its comment, or it would look valid."""
    parts = (part for each in phones.split(cell) for part in phones.split_after_numbers(each))
    current = (part for part in parts if not OUTDATED.search(text.fold(part)))
    return ", ".join(number for part in current for number in phones.list_as_written(part))


def _compact(phone: str) -> str:
    has_label = any(map(str.isalpha, phone))
    return re.sub(r"(?<=\d)[\s./-]+(?=\d)" if has_label else r"[\s./()-]", "", _drop_trunk_prefix(phone))


def _drop_trunk_prefix(phone: str) -> str:
    return phone.replace("(0)", "") if phone.startswith(("+", "00")) else phone


def list_postal_codes(cell: str) -> list[str]:
    """Return the postal codes that a cell may mean: `1000` is Brussels, or the French 01000 without its zero."""
    code = re.sub(r"[.,]0+$", "", re.sub(r"\s", "", cell))
    if not re.fullmatch(r"\d{4}", code):
        return [code] if code else []
    return [code, "0" + code]
