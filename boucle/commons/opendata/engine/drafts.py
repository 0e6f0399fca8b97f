"""Turn a row's cells into form data, recording every automatic fix."""

from collections.abc import Callable, Container, Iterable, Mapping
from dataclasses import dataclass, field

from boucle.commons.opendata.engine import cells as opendata_cells
from boucle.commons.opendata.engine import synonyms
from boucle.foundation.files.cells import opening_hours, scalars
from boucle.foundation.files.cells.result import ParsedCell

SEPARATORS = {"address": " ", "text": "\n\n", "keywords": ", ", "theme": ", ", "contact_phone": ", "}
CLEANERS: dict[str, Callable[[str], str]] = {
    "lat": opendata_cells.normalize_degrees,
    "lon": opendata_cells.normalize_degrees,
    "postal_code": opendata_cells.normalize_postal_code,
    "is_full": opendata_cells.normalize_boolean,
    "public_phone": scalars.format_phones,
    "contact_phone": scalars.format_phones,
}
PARSERS: dict[str, Callable[[str], ParsedCell[str]]] = {  # may add a note on how the cell was read
    "starts_on": opendata_cells.parse_start_date,
    "ends_on": opendata_cells.parse_end_date,
    "hours": opening_hours.parse_opening_hours,
}
NON_FORM_TARGETS = {
    synonyms.ID,
    synonyms.KEYWORDS,
    synonyms.DETAILS,
    synonyms.POSTAL_CODE,
    synonyms.SOURCE,
    *synonyms.CONTACTS,
}
DESCRIPTION_FALLBACKS = ("theme", synonyms.KEYWORDS, synonyms.DETAILS)  # the columns used when a row has no description


@dataclass
class Draft:
    """A row converted to form data.

    `fixes` lists the automatic corrections: "title_cut", "title_made" or "text_made". `readings` holds the parsers'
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
    readings: list[ParsedCell[str]] = field(default_factory=list)


def build_draft(cells: Mapping[str, str], mapping: Mapping[str, str], shared: Container[str] = ()) -> Draft:
    """Convert a row's cells to a draft, using the column mapping. The theme is not resolved yet.

    `shared` lists the identifiers that several rows use. For those, the row's title is appended to make its key unique.
    """
    readings: list[ParsedCell[str]] = []
    fields = _group_cells(cells, mapping, readings)
    fixes: list[str] = []
    category = fields.get("theme", "")
    data = {name: value for name, value in fields.items() if name not in NON_FORM_TARGETS}
    data["title"] = _build_title(fields, category, fixes)
    data["text"] = _build_text(fields, cells, mapping, fixes)
    data.pop("commune", None)
    identifier = fields.get(synonyms.ID, "")
    if identifier in shared:
        identifier = f"{identifier[:100]} {data['title'][:90]}"
    where = [fields.get(name, "") for name in ("commune", "address", "lat", "lon", "point")]
    contact = {name.removeprefix("contact_"): fields[name] for name in synonyms.CONTACTS if fields.get(name)}
    return Draft(
        data,
        category,
        fields.get(synonyms.POSTAL_CODE, ""),
        fields.get("commune", ""),
        fields.get(synonyms.KEYWORDS, ""),
        contact,
        identifier[:200] or opendata_cells.make_row_key([data["title"], *where]),
        bool(identifier),
        fields.get(synonyms.SOURCE, ""),
        fixes,
        readings,
    )


def _group_cells(
    cells: Mapping[str, str], mapping: Mapping[str, str], readings: list[ParsedCell[str]]
) -> dict[str, str]:
    found: dict[str, list[str]] = {}
    for column, target in mapping.items():
        value = cells.get(column, "")
        if target and value:
            found.setdefault(target, []).append(_clean_cell(target, value, readings))
    return {target: SEPARATORS.get(target, " ").join(parts) for target, parts in found.items()}


def _clean_cell(target: str, value: str, readings: list[ParsedCell[str]]) -> str:
    if target not in PARSERS:
        return CLEANERS.get(target, str)(value)
    reading = PARSERS[target](value)
    if reading.note:
        readings.append(reading)
    return reading.value or ""


def _build_title(fields: Mapping[str, str], category: str, fixes: list[str]) -> str:
    if not fields.get("title"):
        if category:
            fixes.append("title_made")
        return ", ".join(
            part for part in (category[:1].upper() + category[1:80], fields.get("address", "")[:30]) if part
        )
    short, full_title = opendata_cells.truncate_title(fields["title"])
    if full_title:
        fixes.append("title_cut")
    return short


def _build_text(
    fields: Mapping[str, str], cells: Mapping[str, str], mapping: Mapping[str, str], fixes: list[str]
) -> str:
    """Return the description, preceded by the full title if the title was truncated.

    Without a description, use the DESCRIPTION_FALLBACKS columns, then the title. Unmapped columns are never used,
    because they may hold personal data.
    """
    parts: Iterable[str] = [fields.get("text", "")]
    if not fields.get("text"):
        listed = opendata_cells.format_cell_list(
            cells, (column for column in cells if mapping.get(column) in DESCRIPTION_FALLBACKS)
        )
        parts = [listed or fields.get("title", "")]
        fixes += ["text_made"] if any(parts) else []
    if "title_cut" in fixes:
        parts = [fields["title"], *parts]
    return "\n\n".join(dict.fromkeys(part for part in parts if part))
