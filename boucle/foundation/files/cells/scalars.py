"""Parse booleans, phone numbers and postal codes, restoring the leading zeros that spreadsheets drop."""

import re

from boucle.foundation.core import text

YES = frozenset("oui o yes y x vrai true 1 ok ✓ ✔ ☑ coche checked".split())
NO = frozenset("non no n faux false 0 - ☐ ✗ ✘ aucun aucune none".split())
PHONE_NUMBER = re.compile(r"\+?\(?\d[\d\s.()\u00a0\u202f-]*")
PHONE_SEPARATOR = re.compile(r"\s*(?:[/;,|\n]|\b(?:ou|et|or|and)\b)\s*")
NATIONAL_LENGTHS = {"FR": (9,), "BE": (8, 9)}  # digits without the leading zero


def parse_boolean(cell: str) -> bool | None:
    folded = text.fold(cell).strip().rstrip(".")
    return True if folded in YES else False if folded in NO else None


def parse_phones(cell: str, country: str = "FR") -> list[str]:
    return [restore_phone_prefix(part, country) for part in split_phones(cell)]


def split_phones(cell: str) -> list[str]:
    return [part for part in PHONE_SEPARATOR.split(text.clean_line(cell)) if part]


def format_phones(cell: str, country: str = "FR", most: int = 30) -> str:
    """Join a cell's phone numbers on one line. Digit separators are dropped if the line is longer than `most`."""
    phones = parse_phones(cell, country)
    joined = ", ".join(phones)
    return joined if len(joined) <= most else ", ".join(re.sub(r"[\s.()-]", "", phone) for phone in phones)


def restore_phone_prefix(phone: str, country: str) -> str:
    """`474000001` becomes `04 74 00 00 01`, `33474000001` becomes `+33474000001`."""
    number = phone.removesuffix(".0").removesuffix(",0")
    digits = re.sub(r"\D", "", number)
    if not PHONE_NUMBER.fullmatch(number) or number.startswith(("+", "0", "(")):
        return phone
    if (
        digits.startswith(("33", "32"))
        and len(digits) - 2 in NATIONAL_LENGTHS["BE" if digits.startswith("32") else "FR"]
    ):
        return "+" + digits
    if country not in NATIONAL_LENGTHS or len(digits) not in NATIONAL_LENGTHS[country]:
        return phone  # 18, 112, 3114
    return _group_digits("0" + digits)


def _group_digits(digits: str) -> str:
    if len(digits) == 9:
        return f"{digits[:2]} {digits[2:5]} {digits[5:7]} {digits[7:]}"
    pairs = [digits[at : at + 2] for at in range(0, len(digits), 2)]
    return " ".join(pairs)


def list_postal_codes(cell: str) -> list[str]:
    """Return the postal codes that a cell may mean: `1000` is Brussels, or the French 01000 without its zero."""
    code = re.sub(r"[.,]0+$", "", re.sub(r"\s", "", cell))
    if not re.fullmatch(r"\d{4}", code):
        return [code] if code else []
    return [code, "0" + code]
