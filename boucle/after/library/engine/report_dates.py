"""Parse dates in reports: `20 Mai 2020`, `CONNECTEUR – 3 JUILLET 2020`, `12/05/2020`."""

import re
from datetime import date

from boucle.foundation.core import text

MONTHS = "janvier fevrier mars avril mai juin juillet aout septembre octobre novembre decembre".split()
TEXT_DATE_PATTERN = re.compile(rf"\b(\d{{1,2}})(?:er)?\s+({'|'.join(MONTHS)})\s+(\d{{4}})\b")
NUMERIC_DATE_PATTERN = re.compile(r"\b(\d{1,2})[/.](\d{1,2})[/.](\d{4})\b")
MAX_HEADING_LENGTH = 60


def parse_date(line: str) -> str:
    """Return the line's date in ISO 8601, or "" if it has none."""
    folded = text.fold(line)
    written = TEXT_DATE_PATTERN.search(folded)
    if written:
        return _to_iso_date(int(written[3]), MONTHS.index(written[2]) + 1, int(written[1]))
    numbers = NUMERIC_DATE_PATTERN.search(folded)
    return _to_iso_date(int(numbers[3]), int(numbers[2]), int(numbers[1])) if numbers else ""


def _to_iso_date(year: int, month: int, day: int) -> str:
    try:
        return date(year, month, day).isoformat()
    except ValueError:
        return ""


def is_date_heading(line: str) -> bool:
    bare = line.strip("#* \t")
    if not bare or len(bare) > MAX_HEADING_LENGTH or not parse_date(bare) or bare.endswith((".", "?", ":", ";")):
        return False
    rest = TEXT_DATE_PATTERN.sub("", NUMERIC_DATE_PATTERN.sub("", text.fold(bare))).strip(" –—-")
    return not rest or bare.isupper() or rest in {"le", "journee du", "seance du"}
