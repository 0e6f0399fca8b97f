"""Parse BibTeX (with common BibLaTeX fields) into CSL-JSON items, and serialise items back, using bibtexparser."""

import logging
from typing import Any

from bibtexparser import middlewares, model
from bibtexparser.entrypoint import parse_string, write_string
from bibtexparser.library import Library

from boucle.after.library.engine import bibtex_mappings, items, latex, names
from boucle.after.library.engine.items import Item, ParseResult
from boucle.after.library.engine.latex import strip_braces
from boucle.foundation.core import text as core_text
from boucle.foundation.files.cells import dates

# Silence the parser's log: this module reports the same errors to the user.
logging.getLogger("bibtexparser").setLevel(logging.CRITICAL)


def parse(text: str) -> ParseResult:
    """Parse a BibTeX file; unreadable entries are rejected individually, with their line number."""
    result = ParseResult()
    library = parse_string(text, append_middleware=_build_middlewares())
    lines = text.splitlines()
    for block in library.blocks:
        _parse_block(result, block, lines)
    return result


def _build_middlewares() -> list[Any]:
    return [
        middlewares.NormalizeFieldKeys(),  # HAL exports upper-case keys such as AUTHOR
        latex.LatexDecoder(),
        middlewares.SeparateCoAuthors(name_fields=bibtex_mappings.NAME_FIELDS),
        middlewares.SplitNameParts(name_fields=bibtex_mappings.NAME_FIELDS),
    ]


def _parse_block(result: ParseResult, block: model.Block, lines: list[str]) -> None:
    line = (block.start_line or 0) + 1
    raw = str(block.raw or "")
    if isinstance(block, model.Entry):
        result.add(line, _entry_to_item(block), raw)
    elif isinstance(block, model.DuplicateBlockKeyBlock):
        # A duplicate key is a typing mistake: import the entry anyway.
        duplicate = block.ignore_error_block
        if isinstance(duplicate, model.Entry):
            result.add(line, _entry_to_item(_decode_entry(duplicate)), raw)
    elif isinstance(block, model.MiddlewareErrorBlock):
        result.reject(line, _get_raw_entry(lines, line), "name")
    elif isinstance(block, model.ParsingFailedBlock) or (isinstance(block, model.ImplicitComment) and "@" in raw):
        result.reject(line, _get_raw_entry(lines, line), "syntax")


def _get_raw_entry(lines: list[str], line: int) -> str:
    """Return a broken entry's whole text, up to the next entry.

    bibtexparser keeps only the text before the error.
    """
    rest = lines[line:]
    end = next((index for index, each in enumerate(rest) if each.lstrip().startswith("@")), len(rest))
    return "\n".join([lines[line - 1], *rest[:end]])


def _decode_entry(entry: model.Entry) -> model.Entry:
    """Decode an entry that the parser left raw because its key is a duplicate."""
    library = Library([entry])
    for middleware in [middlewares.RemoveEnclosingMiddleware(), *_build_middlewares()]:
        library = middleware.transform(library)
    return library.entries[0] if library.entries else entry


def _entry_to_item(entry: model.Entry) -> Item:
    values = {name.lower(): field.value for name, field in entry.fields_dict.items()}
    csl_item: Item = {"id": entry.key, "type": _get_csl_type(entry.entry_type.lower(), values)}
    for name, csl in bibtex_mappings.CSL_FIELDS.items():
        if values.get(name):
            csl_item.setdefault(csl, strip_braces(values[name]))
    for name in values.keys() & {bibtex_mappings.CUSTOM_FIELD_PREFIX + each for each in items.TEXT_FIELDS}:
        csl_item[name.removeprefix(bibtex_mappings.CUSTOM_FIELD_PREFIX)] = strip_braces(values[name])
    for role in bibtex_mappings.NAME_FIELDS:
        if values.get(role):
            csl_item[role] = [_parse_person(each) for each in _as_list(values[role])]
    csl_item["issued"] = _parse_issued_date(values)
    for csl, name in (("accessed", "urldate"), ("event-date", "eventdate")):
        if values.get(name):
            csl_item[csl] = strip_braces(values[name])
    if "language" in csl_item:
        csl_item["language"] = bibtex_mappings.LANGUAGES.get(csl_item["language"].lower(), csl_item["language"])
    return csl_item


def _get_csl_type(name: str, values: dict[str, Any]) -> str:
    custom_type = strip_braces(values.get(bibtex_mappings.CUSTOM_FIELD_PREFIX + "type", ""))
    if custom_type in items.TYPES:
        return custom_type
    if name == "misc" and values.get("url"):
        return "webpage"
    return bibtex_mappings.CSL_TYPES.get(name, "document")


def _as_list(value: Any) -> list[Any]:
    return value if isinstance(value, list) else [value]


def _parse_person(name: Any) -> Item:
    if not isinstance(name, middlewares.NameParts):
        return items.parse_name(strip_braces(name))
    given = strip_braces(" ".join(name.first))
    family = strip_braces(" ".join([*name.von, *name.last]))
    if not given:
        return {"literal": family}
    suffix = strip_braces(" ".join(name.jr))
    return {"family": family, "given": given} | ({"suffix": suffix} if suffix else {})


def _parse_issued_date(values: dict[str, Any]) -> Any:
    if values.get("date"):
        return strip_braces(values["date"])
    month = core_text.fold(strip_braces(values.get("month", ""))).strip(" .")
    number = dates.MONTH_NUMBERS.get(month) or (int(month) if month.isdecimal() and len(month) < 3 else 0)
    year = strip_braces(values.get("year", ""))
    day = strip_braces(values.get("day", ""))
    return "-".join(filter(None, (year, f"{number:02}", day))) if number and len(year) == 4 else year


def serialize(csl_items: list[Item]) -> str:
    library = Library([_item_to_entry(each) for each in items.assign_unique_keys(csl_items)])
    return str(write_string(library))


def _item_to_entry(item: Item) -> model.Entry:
    kind = bibtex_mappings.BIBTEX_TYPES.get(item["type"], "misc")
    fields = {
        bibtex_mappings.BIBTEX_FIELDS[name]: str(item[name]) for name in bibtex_mappings.BIBTEX_FIELDS if item.get(name)
    }
    if item.get("container-title"):
        fields["booktitle" if item["type"] in bibtex_mappings.IN_BOOK_TYPES else "journal"] = item["container-title"]
    if item.get("page"):
        fields["pages"] = item["page"]
    rest = items.TEXT_FIELDS - bibtex_mappings.BIBTEX_FIELDS.keys() - {"container-title", "page"}
    fields |= {bibtex_mappings.CUSTOM_FIELD_PREFIX + name: str(item[name]) for name in sorted(rest) if item.get(name)}
    if _get_csl_type(kind, fields) != item["type"]:
        fields[bibtex_mappings.CUSTOM_FIELD_PREFIX + "type"] = item["type"]
    encoded_fields = {
        name: value if name in bibtex_mappings.VERBATIM_FIELDS else latex.escape(value)
        for name, value in fields.items()
    }
    encoded_fields |= {
        role: " and ".join(map(_format_name, item[role])) for role in bibtex_mappings.NAME_FIELDS if item.get(role)
    } | _build_date_fields(item)
    return model.Entry(kind, item["id"], [model.Field(name, value) for name, value in encoded_fields.items()])


def _build_date_fields(item: Item) -> dict[str, str]:
    parts = items.get_date_parts(item, "issued")
    date_fields = {"year": f"{parts[0]:04}"} if parts else {}
    if len(parts) > 1:
        date_fields["month"] = str(parts[1])
    if len(parts) > 2:
        date_fields["date"] = items.format_iso_date(parts)
    for csl, name in (("accessed", "urldate"), ("event-date", "eventdate")):
        if item.get(csl):
            date_fields[name] = items.format_iso_date(items.get_date_parts(item, csl))
    return date_fields


def _format_name(name: Item) -> str:
    """Format a name as `von Family, Jr, Given`. Braces protect the names that BibTeX would split wrongly."""
    if name == names.ET_AL:
        return names.OTHERS
    if name.get("literal"):
        return f"{{{latex.escape(name['literal'])}}}"
    particle = name.get("non-dropping-particle", "")
    family = name["family"]
    whole = f"{particle} {family}".strip()
    parts = [whole if _is_plain_name(particle.title()) and _is_plain_name(family) else f"{{{latex.escape(whole)}}}"]
    return ", ".join([*parts, *(f"{{{latex.escape(name[each])}}}" for each in ("suffix", "given") if name.get(each))])


def _is_plain_name(family: str) -> bool:
    return "--" not in family and all(word[0].isupper() and word.replace("-", "").isalpha() for word in family.split())
