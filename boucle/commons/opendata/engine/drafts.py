"""Turn a row's cells into form data, recording every automatic fix."""

import re
from collections.abc import Callable, Container, Iterable, Mapping
from dataclasses import dataclass, field

from boucle.commons.opendata.engine import cells as opendata_cells
from boucle.commons.opendata.engine import schedules, synonyms
from boucle.commons.opendata.engine.privacy import MAX_ACRONYM_LENGTH
from boucle.foundation.core import text
from boucle.foundation.core.errors import gettext_noop as _
from boucle.foundation.files.cells import scalars
from boucle.foundation.files.cells.result import ParsedCell

SEPARATORS = {
    "address": " ",
    "text": "\n\n",
    "keywords": ", ",
    "theme": ", ",
    "audiences": ", ",
    "contact_phone": ", ",
    "contact_email": ", ",
    "public_phone": ", ",
}
CLEANERS: dict[str, Callable[[str], str]] = {
    "lat": opendata_cells.normalize_degrees,
    "lon": opendata_cells.normalize_degrees,
    "point": opendata_cells.normalize_point,
    "postal_code": opendata_cells.normalize_postal_code,
    "public_phone": scalars.format_phones,
    "contact_phone": scalars.format_phones,
}
PARSERS: dict[str, Callable[[str], ParsedCell[str]]] = {  # a parser may add a note on how it read the cell
    "starts_on": opendata_cells.parse_start_date,
    "ends_on": opendata_cells.parse_end_date,
    "is_full": opendata_cells.parse_is_full,
}
NON_FORM_TARGETS = {
    synonyms.ID,
    synonyms.DATES,
    synonyms.KEYWORDS,
    synonyms.DETAILS,
    synonyms.POSTAL_CODE,
    synonyms.SOURCE,
    *synonyms.CONTACTS,
}
DESCRIPTION_FALLBACKS = ("theme", synonyms.KEYWORDS, synonyms.DETAILS)  # the columns used when a row has no description
DATE_TARGETS = (synonyms.DATES, "starts_on", "ends_on")
ISO_DATE = re.compile(r"\d{4}-\d\d-\d\d")
TIME_OF_DAY = re.compile(r" (?!00:00)\d{1,2} ?(h|:\d\d)", re.IGNORECASE)
MIN_STABLE_LENGTH = 6  # a shorter identifier may be a row number, which changes when the list is sorted
FULL_ADDRESS = re.compile(r"\d{1,3}\b.*[^\W\d_]{3}.* |(bp|cs) ?\d", re.IGNORECASE)
SECOND_ADDRESS_NOTE = _("The column “%(column)s” holds a second address, which is not imported.")
TOWN_IN_ADDRESS = re.compile(
    r"(?:(.*?)[\s,–-]+)?(?:[FB]-)?(\d{4,5})\s+([^\d,]{2,60}?)(?:\s+cedex\s*\d*)?(?:, ?(?:France|Belgique))?",
    re.IGNORECASE,
)


@dataclass
class Draft:
    """A row converted to form data.

    `fixes` lists the automatic corrections: "title_cut", "title_made" or "text_made". `parser_notes` holds the parsers'
    notes on ambiguous cells.
    """

    data: dict[str, str]
    category: str  # the theme, as written in the file
    postal_code: str
    commune: str  # as written in the file
    keywords: str
    contact: dict[str, str]
    key: str
    has_identifier: bool
    source: str
    fixes: list[str] = field(default_factory=list)
    parser_notes: list[ParsedCell[str]] = field(default_factory=list)
    has_stable_identifier: bool = False
    spare_key: str = ""  # used if another fiche of the source has the same identifier
    has_erased_contact: bool = False  # the row names somebody who was erased: the stored contact is left alone


def build_draft(cells: Mapping[str, str], mapping: Mapping[str, str], shared: Container[str] = ()) -> Draft:
    """Convert a row's cells to a draft. `mapping` maps each column to the field that it fills.

    The draft's `key` identifies the row across imports: it is the row's identifier, or else a hash of its title and
    place. `shared` lists the titles and identifiers that several rows use. To keep keys distinct, a shared title is
    combined with the row's dates and hours, and a shared identifier with the row's title.
    """
    parser_notes: list[ParsedCell[str]] = []
    fields = _group_cells(cells, mapping, parser_notes)
    fixes: list[str] = []
    category = fields.get("theme", "")
    data = {name: value for name, value in fields.items() if name not in NON_FORM_TARGETS}
    data["title"] = _build_title(fields, category, fixes)
    data["text"] = _build_description(fields, cells, mapping, fixes)
    data.pop("commune", None)
    identifier = fields.get(synonyms.ID, "")
    where = [fields.get(name, "") for name in ("commune", "address", "lat", "lon", "point")]
    when = [fields[name] for name in ("starts_on", "ends_on", "hours") if fields.get(name)]
    own_key = opendata_cells.make_row_key([data["title"], *where, *(when if data["title"] in shared else ())])
    if identifier in shared:
        identifier = f"{identifier[:100]} {data['title'][:90]}"
    postal_code = fields.get(synonyms.POSTAL_CODE, "")
    commune = fields.get("commune", "")
    if not commune and (town := _find_town(data.get("address", ""))):
        data["address"], postal_code, commune = town[1] or "", postal_code or town[2], town[3]
    return Draft(
        data,
        category,
        postal_code,
        commune,
        fields.get(synonyms.KEYWORDS, ""),
        {name.removeprefix("contact_"): fields[name] for name in synonyms.CONTACTS if fields.get(name)},
        identifier[:200] or own_key,
        bool(identifier),
        fields.get(synonyms.SOURCE, ""),
        fixes,
        parser_notes,
        has_stable_identifier=len(fields.get(synonyms.ID, "")) >= MIN_STABLE_LENGTH,
        spare_key=opendata_cells.make_row_key([identifier, own_key]),
    )


def _find_town(address: str) -> re.Match[str] | None:
    """Match an address that ends with a postal code and a town, but not a street address like “1250 route de Lyon”."""
    found = TOWN_IN_ADDRESS.fullmatch(address[:300])
    return found if found and not (not found[1] and synonyms.STREET.search(text.fold(found[3]))) else None


def _group_cells(
    cells: Mapping[str, str], mapping: Mapping[str, str], parser_notes: list[ParsedCell[str]]
) -> dict[str, str]:
    found: dict[str, list[str]] = {}
    for column, target in mapping.items():
        value = cells.get(column, "")
        if target == synonyms.DATES and value:
            for name, part in zip(("starts_on", "ends_on"), opendata_cells.split_period(value), strict=True):
                found.setdefault(name, [_clean_cell(name, part, parser_notes)])
        elif target == "address" and FULL_ADDRESS.match(value) and any(map(FULL_ADDRESS.match, found.get(target, ()))):
            parser_notes.append(ParsedCell(None, SECOND_ADDRESS_NOTE, {"column": text.truncate(column)}))
        elif target and target != "hours" and value:
            found.setdefault(target, []).append(_clean_cell(target, value, parser_notes))
    if columns := [column for column, target in mapping.items() if target == "hours"]:
        is_one_day = "starts_on" in found and found["starts_on"] == found.get("ends_on") != [""]
        hours = schedules.parse_hours(cells, columns, is_one_day=is_one_day)
        parser_notes += [hours] if hours.note else []
        found |= {"hours": [hours.value]} if hours.value else {}
    return {target: SEPARATORS.get(target, " ").join(parts) for target, parts in found.items()}


def _clean_cell(target: str, value: str, parser_notes: list[ParsedCell[str]]) -> str:
    if target not in PARSERS:
        return CLEANERS.get(target, str)(value)
    parsed = PARSERS[target](value)
    if parsed.note and str(parsed) not in map(str, parser_notes):
        parser_notes.append(parsed)
    return parsed.value or ""


def _build_title(fields: Mapping[str, str], category: str, fixes: list[str]) -> str:
    if not fields.get("title"):
        if category:
            fixes.append("title_made")
        category = category.lower() if category.isupper() and len(category) > MAX_ACRONYM_LENGTH else category
        return ", ".join(
            part for part in (category[:1].upper() + category[1:80], fields.get("address", "")[:30]) if part
        )
    short, full_title = opendata_cells.truncate_title(fields["title"])
    if full_title:
        fixes.append("title_cut")
    return short


def _build_description(
    fields: Mapping[str, str], cells: Mapping[str, str], mapping: Mapping[str, str], fixes: list[str]
) -> str:
    """Return the description, preceded by the full title if the title was truncated.

    Without a description, use the DESCRIPTION_FALLBACKS columns, then the title. Unmapped columns are never used,
    because they may hold personal data. A date cell is appended if it includes a time or could not be parsed.
    """
    parts: Iterable[str] = [fields.get("text", "")]
    if not fields.get("text"):
        fallbacks = (column for column, target in mapping.items() if target in DESCRIPTION_FALLBACKS)
        listed = opendata_cells.format_cell_list(
            cells, (column for column in fallbacks if column not in synonyms.HEADING_COLUMNS)
        )
        parts = [listed or fields.get("title", "")]
        fixes += ["text_made"] if any(parts) else []
    else:
        details = (column for column, target in mapping.items() if target == synonyms.DETAILS)
        parts = [*parts, opendata_cells.format_cell_list(cells, details)]
    dated = (column for column, target in mapping.items() if target in DATE_TARGETS and column in cells)
    is_unread = any(fields.get(name) and not ISO_DATE.fullmatch(fields[name]) for name in ("starts_on", "ends_on"))
    kept = [column for column in dated if is_unread or TIME_OF_DAY.search(cells[column])]
    parts = [*parts, opendata_cells.format_cell_list(cells, kept)]
    if "title_cut" in fixes:
        parts = [fields["title"], *parts]
    return "\n\n".join(dict.fromkeys(part for part in parts if part))
