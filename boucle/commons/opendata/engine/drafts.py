"""From the cells of a row to what the form of its kind takes, with a word for everything that was mended."""

from collections.abc import Callable, Container, Iterable, Mapping
from dataclasses import dataclass, field

from boucle.commons.opendata.engine import cells as values
from boucle.commons.opendata.engine import words
from boucle.foundation.files.cells import marks, opening
from boucle.foundation.files.cells.reading import Reading

JOINED = {"address": " ", "text": "\n\n", "keywords": ", ", "theme": ", ", "contact_phone": ", "}
CLEANED: dict[str, Callable[[str], str]] = {
    "lat": values.degrees,
    "lon": values.degrees,
    "postal_code": values.postal_code,
    "is_full": values.truth,
    "public_phone": marks.write_phones,
    "contact_phone": marks.write_phones,
}
READ: dict[str, Callable[[str], Reading[str]]] = {  # with a word on what was understood
    "starts_on": values.read_start,
    "ends_on": values.read_end,
    "hours": opening.read_opening,
}
APART = {words.ID, words.KEYWORDS, words.DETAILS, words.POSTAL_CODE, words.SOURCE, *words.CONTACTS}
INSTEAD = ("theme", words.KEYWORDS, words.DETAILS)  # whose columns may stand in for a description


@dataclass
class Draft:
    """`data`: for the form. `mended`: codes of what was done ("title_cut", "title_made", "text_made"). `readings`: what
    was understood of cells that can mean more than they say."""

    data: dict[str, str]
    category: str  # the theme as the file says it
    postal_code: str
    commune: str  # as the file says it
    keywords: str
    contact: dict[str, str]
    key: str
    has_identifier: bool
    source: str
    mended: list[str] = field(default_factory=list)
    readings: list[Reading[str]] = field(default_factory=list)


def draft(cells: Mapping[str, str], mapping: Mapping[str, str], shared: Container[str] = ()) -> Draft:
    """Gathers the cells by target; `data["theme"]` is still the file's own word.

    `shared`: identifiers that several things of the file have, such as the number of a request for three of them."""
    readings: list[Reading[str]] = []
    told = gather(cells, mapping, readings)
    mended: list[str] = []
    category = told.get("theme", "")
    data = {name: value for name, value in told.items() if name not in APART}
    data["title"] = title(told, category, mended)
    data["text"] = text(told, cells, mapping, mended)
    data.pop("commune", None)
    identifier = told.get(words.ID, "")
    if identifier in shared:
        identifier = f"{identifier[:100]} {data['title'][:90]}"
    where = [told.get(name, "") for name in ("commune", "address", "lat", "lon", "point")]
    contact = {name.removeprefix("contact_"): told[name] for name in words.CONTACTS if told.get(name)}
    return Draft(
        data,
        category,
        told.get(words.POSTAL_CODE, ""),
        told.get("commune", ""),
        told.get(words.KEYWORDS, ""),
        contact,
        identifier[:200] or values.make_row_key([data["title"], *where]),
        bool(identifier),
        told.get(words.SOURCE, ""),
        mended,
        readings,
    )


def gather(cells: Mapping[str, str], mapping: Mapping[str, str], readings: list[Reading[str]]) -> dict[str, str]:
    found: dict[str, list[str]] = {}
    for column, target in mapping.items():
        value = cells.get(column, "")
        if target and value:
            found.setdefault(target, []).append(clean_cell(target, value, readings))
    return {target: JOINED.get(target, " ").join(several) for target, several in found.items()}


def clean_cell(target: str, value: str, readings: list[Reading[str]]) -> str:
    if target not in READ:
        return CLEANED.get(target, str)(value)
    reading = READ[target](value)
    if reading.note:
        readings.append(reading)
    return reading.value or ""


def title(told: Mapping[str, str], category: str, mended: list[str]) -> str:
    """The title, cut where it is too long (the whole of it then opens the text); a category stands in for none."""
    if not told.get("title"):
        if category:
            mended.append("title_made")
        return ", ".join(part for part in (category[:1].upper() + category[1:80], told.get("address", "")[:30]) if part)
    short, whole = values.cut_title(told["title"])
    if whole:
        mended.append("title_cut")
    return short


def text(told: Mapping[str, str], cells: Mapping[str, str], mapping: Mapping[str, str], mended: list[str]) -> str:
    """The description, after the whole of a title that was cut. The columns of `INSTEAD` stand in for none, else the
    title: a column that was left out, or that nobody chose, may hold anything of anybody."""
    parts: Iterable[str] = [told.get("text", "")]
    if not told.get("text"):
        listed = values.list_cells(cells, (column for column in cells if mapping.get(column) in INSTEAD))
        parts = [listed or told.get("title", "")]
        mended += ["text_made"] if any(parts) else []
    if "title_cut" in mended:
        parts = [told["title"], *parts]
    return "\n\n".join(dict.fromkeys(part for part in parts if part))
