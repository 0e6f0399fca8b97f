"""Normalize and parse place search input."""

import re
from dataclasses import dataclass

from boucle.foundation.core import text
from boucle.foundation.territories.engine import codes

MAX_INPUT_LENGTH = 200
ABBREVIATIONS = {"st": "saint", "ste": "sainte", "sts": "saints", "stes": "saintes", "cedex": ""}
ARTICLES = ("le", "la", "les", "l")
# `s/` abbreviates "sur"; expand it before punctuation is stripped.
SLASH_FORMS = re.compile(r"\bs/s?\s?|\bs/", re.IGNORECASE)
POSTAL_CODE = re.compile(r"(?<!\d)(?:(?:F|B|FR|BE)[-\s])?(\d{2}\s?\d{3}|\d{4})(?!\d)", re.IGNORECASE)
DEPARTMENT = re.compile(r"(?<!\w)\(?(\d{2,3}|2[ab])\)?$", re.IGNORECASE)
HINT = re.compile(r"^(?:.*,)?([^,(]+)[,(]([^,)]+)\)?$")
TRAILING_ARTICLE = re.compile(r"^(\d{4,5} )?(\D+?)\s*\((l['’]?|le|la|les)\)$", re.IGNORECASE)  # LONDE (LA)
OFFICIAL_CODE = re.compile(r"^(?:BE-\d{5}|\d{5}|2[AB]\d{3}|\d{9})$", re.IGNORECASE)
MAX_INTERPRETATIONS = 6
ORDINAL = re.compile(r"^(\d+)(?:er|e|eme|ere|nd|nde)$")


@dataclass(frozen=True)
class PlaceQuery:
    name: str = ""  # folded
    postal_code: str = ""
    code: str = ""  # official: 69266
    department: str = ""  # 93, 2A, or a folded name: haute vienne


def fold(name: str) -> str:
    """Normalize a place name: `Saint-Étienne` and `ST ETIENNE` give `saint etienne`. Keep at most 120 characters."""
    expanded = SLASH_FORMS.sub("sur ", name[:MAX_INPUT_LENGTH])
    words = [ABBREVIATIONS.get(word, word) for word in text.tokenize(expanded)]
    return " ".join(ORDINAL.sub(r"\1", word) for word in words if word)[:120].rstrip()


def strip_article(folded: str) -> str:
    first, _, rest = folded.partition(" ")
    return rest if first in ARTICLES and len(rest) > 2 else ""


def parse_place_queries(value: str) -> list[PlaceQuery]:
    """Return the possible interpretations of a place search, most likely first."""
    line = TRAILING_ARTICLE.sub(r"\1\3 \2", text.clean_line(value[:MAX_INPUT_LENGTH]))
    plain = [PlaceQuery(name=fold(line))]
    hinted = _parse_department_queries(line)
    candidates = [*_parse_postal_queries(line), *(hinted + plain if line.endswith(")") else plain + hinted)]
    if "," in line:
        candidates += [PlaceQuery(name=fold(part)) for part in reversed(line.split(","))][:2]
    if OFFICIAL_CODE.match(line):
        candidates.append(PlaceQuery(code=codes.resolve_current_code(line.upper())))
    valid = [
        candidate
        for candidate in candidates
        if candidate != PlaceQuery() and (candidate.name or not candidate.department)
    ]
    return list(dict.fromkeys(valid))[:MAX_INTERPRETATIONS]


def _parse_postal_queries(line: str) -> list[PlaceQuery]:
    """Parse input with a postal code: `69100`, `Villeurbanne (69100)`, `12 rue des Lilas, 69100 Villeurbanne`."""
    matches = list(POSTAL_CODE.finditer(line))
    if not matches:
        return [PlaceQuery(postal_code=line)] if line.isascii() and line.isdigit() and 2 <= len(line) <= 5 else []
    last = matches[-1]
    code = re.sub(r"\s", "", last[1])
    name = fold(line[last.end() :]) or fold(re.split(r",", line[: last.start()])[-1])
    both = [PlaceQuery(name=each, postal_code=code) for each in (name, strip_article(name)) if each]
    return [*both, PlaceQuery(postal_code=code), *([PlaceQuery(name=name)] if name else [])]


def _parse_department_queries(line: str) -> list[PlaceQuery]:
    """Parse a name with its department: `Saint-Denis (93)`, `Saint-Denis 93`, `Tulle, Corrèze`."""
    numbered = DEPARTMENT.search(line)
    match = HINT.match(line)
    candidates = [PlaceQuery(name=fold(line[: numbered.start()]), department=numbered[1].upper())] if numbered else []
    return [*candidates, PlaceQuery(name=fold(match[1]), department=fold(match[2]))] if match else candidates


def split_for_fuzzy_search(folded: str) -> tuple[str, str]:
    """Split a name into a prefix and a suffix, so that a single typo leaves at least one of them intact."""
    half = len(folded) // 2
    return folded[:half], folded[half + 1 :]
