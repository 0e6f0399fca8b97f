"""Normalise and compare bibliographic references, and collect the results of parsing a bibliography file.

An item is one reference, as a dict in CSL-JSON 1.0.2 (https://docs.citationstyles.org/en/v1.0.2/specification.html).
All parsers return items, and all serialisers take them.
"""

import re
from collections.abc import Iterable
from dataclasses import dataclass, field
from typing import Any

from boucle.after.library.engine import names
from boucle.foundation.core import text
from boucle.foundation.files.cells import dates

Item = dict[str, Any]

TYPES = frozenset(
    "article article-journal article-magazine article-newspaper bill book broadcast chapter dataset document entry"
    " interview legislation manuscript map motion_picture musical_score pamphlet paper-conference patent periodical"
    " personal_communication post post-weblog report review song speech standard thesis webpage".split()
)
TEXT_FIELDS = frozenset(
    "title container-title publisher publisher-place volume issue page DOI ISBN ISSN URL language genre event-title"
    " edition number collection-title source archive keyword note abstract".split()
)
NAME_FIELDS = frozenset("author editor translator interviewer contributor".split())
DATE_FIELDS = frozenset("issued accessed event-date".split())
MAX_FIELD_LENGTH, MAX_ABSTRACT_LENGTH, MAX_RAW_LENGTH = 1000, 5000, 20_000
YEAR_PATTERN = re.compile(r"\b(1[5-9]\d\d|20\d\d)\b")


@dataclass(frozen=True)
class Entry:
    line: int
    item: Item


@dataclass(frozen=True)
class RejectedEntry:
    """An entry that could not be imported.

    `why` is "syntax" (malformed), "title" (no title), "twice" (a duplicate), "name" (unreadable authors) or "empty"
    (the file has no reference).
    """

    line: int
    excerpt: str
    why: str
    key: str = ""
    raw: str = ""  # full source, so that it can be fixed


@dataclass
class ParseResult:
    """The result of parsing a file: every entry is either accepted or rejected."""

    entries: list[Entry] = field(default_factory=list)
    rejected: list[RejectedEntry] = field(default_factory=list)

    @property
    def items(self) -> list[Item]:
        return [entry.item for entry in self.entries]

    def add(self, line: int, item: Item, raw: str) -> None:
        """Add a reference to `entries`, or to `rejected` if it has no title or is a duplicate.

        `raw` is its source text.
        """
        cleaned = normalize_item(item)
        if not cleaned.get("title"):
            self.reject(line, raw, "title", str(cleaned.get("id", "")))
        elif any(_is_duplicate(cleaned, other) for other in self.items):
            self.reject(line, raw, "twice", str(cleaned["id"]))
        else:
            self.entries.append(Entry(line, cleaned))

    def reject(self, line: int, raw: str, why: str, key: str = "") -> None:
        self.rejected.append(RejectedEntry(line, _build_excerpt(raw), why, key, raw.strip()[:MAX_RAW_LENGTH]))


def _build_excerpt(value: str) -> str:
    return text.truncate(text.clean_line(value), 120)


def normalize_item(item: Item) -> Item:
    """Return a cleaned copy of the item with only its known fields. An unknown type becomes "document".

    The language defaults to French, because citation styles put titles of unknown language in English title case.
    """
    cleaned: Item = {"id": text.clean_line(str(item.get("id") or ""))[:80] or "ref"}
    cleaned["type"] = item["type"] if item.get("type") in TYPES else "document"
    for name in TEXT_FIELDS & item.keys():
        max_length = MAX_ABSTRACT_LENGTH if name == "abstract" else MAX_FIELD_LENGTH
        value = text.clean_line(str(item[name] or ""))[:max_length]
        if value:
            cleaned[name] = value
    if "page" in cleaned:
        cleaned["page"] = re.sub(r"\s*[-–—]+\s*", "-", cleaned["page"]).strip("-")
    if "URL" in cleaned:  # braces are invalid in URLs and would break BibTeX
        cleaned["URL"] = cleaned["URL"].replace("{", "%7B").replace("}", "%7D")
    if "keyword" in cleaned:
        cleaned["keyword"] = ", ".join(filter(None, (each.strip() for each in re.split("[,;]", cleaned["keyword"]))))
    cleaned = {name: value for name, value in cleaned.items() if value}
    for name in NAME_FIELDS & item.keys():
        people = [person for person in map(names.normalize_name, item[name] or []) if person]
        if people:
            cleaned[name] = people
    for name in DATE_FIELDS & item.keys():
        parts = _parse_date_parts(item[name])
        if parts:
            cleaned[name] = {"date-parts": [parts]}
    cleaned.setdefault("language", "fr")
    return cleaned


def _parse_date_parts(value: Any) -> list[int]:
    if isinstance(value, dict):
        first = next(iter(value.get("date-parts") or []), None) or []
        joined = "-".join(str(part).zfill(2 if index else 4) for index, part in enumerate(first))
        value = joined or value.get("raw") or value.get("literal")
    return parse_date(str(value or ""))


def get_date_parts(item: Item, name: str) -> list[int]:
    found: list[list[int]] = item.get(name, {}).get("date-parts", [[]])
    return found[0]


def format_iso_date(parts: list[int], separator: str = "-") -> str:
    return separator.join(f"{part:04}" if index == 0 else f"{part:02}" for index, part in enumerate(parts))


def parse_date(value: str) -> list[int]:
    """Parse `2020-05-12`, `2020/05` or `12 mai 2020` into [year, month, day], leaving out the missing parts."""
    if numeric := re.fullmatch(r"(\d{4}(?:[-/]\d{1,2}){0,2})(?:/+\D*|[T /]\d\d:.*)?", value.strip()):
        year, *rest = map(int, re.findall(r"\d+", numeric[1]))
        month = rest[:1] if rest and 1 <= rest[0] <= 12 else []
        day = rest[1:2] if month and len(rest) > 1 and 1 <= rest[1] <= 31 else []
        return [year, *month, *day]
    match = YEAR_PATTERN.search(value)
    parsed = dates.parse_date(value)
    if match and parsed.value and parsed.value.year == int(match[1]):
        return [parsed.value.year, parsed.value.month, *([] if parsed.note else [parsed.value.day])]
    return [int(match[1])] if match else []


def parse_name(name: str) -> Item:
    """Parse `Family, Given[, Suffix]` into a CSL name.

    Text with no comma, or with a trailing comma, is taken whole as an organisation's name.
    """
    if name.rstrip().endswith(","):
        return {"literal": name.rstrip()[:-1].strip()}
    family, comma, rest = (part.strip() for part in name.partition(","))
    given, _comma, suffix = (part.strip() for part in rest.partition(","))
    if not comma:
        return {"literal": name.strip()}
    return {"family": family, "given": given} | ({"suffix": suffix} if suffix else {})


def format_names(item: Item, role: str = "author") -> list[str]:
    return [names.format_name(each) for each in item.get(role, []) if each != names.ET_AL]


def get_year(item: Item) -> str:
    parts = get_date_parts(item, "issued")
    return str(parts[0]) if parts else ""


def _is_duplicate(item: Item, other: Item) -> bool:
    """Return whether two items are the same reference.

    If both have a DOI, only the DOIs are compared. Otherwise the title, year, first author and URL must all match.
    """
    if item.get("DOI") and other.get("DOI"):
        return str(item["DOI"]).lower() == str(other["DOI"]).lower()
    return get_fingerprint(item) == get_fingerprint(other)


def get_fingerprint(item: Item) -> tuple[str, str, str, str]:
    title = " ".join(text.tokenize(str(item.get("title", ""))))
    first = next(iter(format_names(item)), "")
    return title, get_year(item), text.fold(first), str(item.get("URL", ""))


def assign_unique_keys(items: Iterable[Item]) -> list[Item]:
    """Return copies of the items whose ids are valid, distinct citation keys, such as "ref" and "ref-2"."""
    uses: dict[str, int] = {}
    keyed = []
    for item in items:
        key = re.sub(r"[^A-Za-z0-9_:.-]+", "", text.fold(str(item.get("id", "")))) or "ref"
        uses[key] = uses.get(key, 0) + 1
        keyed.append({**item, "id": key if uses[key] == 1 else f"{key}-{uses[key]}"})
    return keyed
