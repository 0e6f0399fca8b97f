"""Script that lists the hidden, struck-through, commented and coloured rows of an xlsx or ods worksheet.

It reads the file on standard input, and prints JSON lines: `[line, "hidden" or "struck" or "comment" or "colour",
text]`. For a hidden column, `line` is the negated column number. Like `workbook_process`, it runs in its own process
under a memory limit, and imports nothing from Boucle.
"""

import contextlib
import io
import json
import posixpath
import resource
import sys
from collections.abc import Iterator
from xml.etree.ElementTree import Element, iterparse
from zipfile import ZipFile

MAX_MEMORY_BYTES, MAX_MARKS, MAX_COMMENT_LENGTH = 768 << 20, 250_000, 200
MAX_COLUMNS = 1024
FALSE = ("0", "false")
Mark = tuple[int, str, str]


def main() -> None:
    with contextlib.suppress(ValueError, OSError):  # a lower limit is already in force, or the system has none
        resource.setrlimit(resource.RLIMIT_AS, (MAX_MEMORY_BYTES, MAX_MEMORY_BYTES))
    archive = ZipFile(io.BytesIO(sys.stdin.buffer.read()))
    scan = _scan_ods if "content.xml" in archive.namelist() else _scan_xlsx
    for count, (line, kind, text) in enumerate(scan(archive, json.loads(sys.argv[1]))):
        if count > MAX_MARKS:
            raise MemoryError
        sys.stdout.write(json.dumps([line, kind, " ".join(text.split())[:MAX_COMMENT_LENGTH]]) + "\n")


def _iter_elements(archive: ZipFile, path: str, *names: str) -> Iterator[Element]:
    """Yield the XML elements with these local names, clearing each after use. Yield nothing if `path` is missing."""
    if path not in archive.namelist():
        return
    endings = tuple("}" + name for name in names)
    with archive.open(path) as part:
        for _event, element in iterparse(part):  # this process has memory and time limits
            if element.tag.endswith(endings):
                yield element
                element.clear()


def _get_attribute(element: Element, name: str) -> str:
    return next((value for key, value in element.items() if key.endswith("}" + name)), "")


def _list_relations(archive: ZipFile, path: str) -> Iterator[tuple[str, str, str]]:
    """Yield the id, type and path of each part that an xlsx part refers to."""
    folder, name = posixpath.split(path)
    for each in _iter_elements(archive, f"{folder}/_rels/{name}.rels", "Relationship"):
        target = posixpath.normpath(posixpath.join(folder, each.get("Target", ""))).lstrip("/")
        yield each.get("Id", ""), each.get("Type", "").rpartition("/")[2], target


def _has_strike(element: Element) -> bool:
    return any(each.get("val") not in FALSE for each in element.iterfind(".//{*}strike"))


def _find_struck_styles(archive: ZipFile) -> set[str]:
    fonts: set[str] = set()
    for group in _iter_elements(archive, "xl/styles.xml", "fonts", "cellXfs"):
        if group.tag.endswith("cellXfs"):
            return {str(index) for index, style in enumerate(group) if style.get("fontId") in fonts}
        fonts = {str(index) for index, font in enumerate(group) if _has_strike(font)}
    return set()


def _find_coloured_styles(archive: ZipFile) -> dict[str, str]:
    """Map each coloured xlsx style to a name for its colours. Both the fill and the text colour count."""
    colours: dict[str, list[str]] = {"fonts": [], "fills": []}
    for group in _iter_elements(archive, "xl/styles.xml", "fonts", "fills", "cellXfs"):
        name = group.tag.rpartition("}")[2]
        if name == "cellXfs":
            fonts, fills = ({str(index): colour for index, colour in enumerate(each)} for each in colours.values())
            found = (fonts.get(style.get("fontId", ""), "") + fills.get(style.get("fillId", ""), "") for style in group)
            return {str(index): colour for index, colour in enumerate(found) if colour}
        colours[name] = [_get_colour(each) for each in group]
    return {}


def _get_colour(style: Element) -> str:
    """Return a font's or a fill's colour, or "" for black, white and links."""
    colour = style.find("{*}color") if style.find("{*}u") is None else None
    colour = style.find("{*}patternFill[@patternType='solid']/{*}fgColor") if colour is None else colour
    name = "" if colour is None else colour.get("rgb", "")[-6:] or colour.get("theme", "") + colour.get("tint", "")
    return "" if name in ("000000", "FFFFFF", "0", "1") else name


def _mark_columns(first: int, last: int) -> list[Mark]:
    return [(-number, "hidden", "") for number in range(first, min(last, MAX_COLUMNS) + 1)]


def _scan_xlsx(archive: ZipFile, sheet: str) -> Iterator[Mark]:
    sheets = _iter_elements(archive, "xl/workbook.xml", "sheet")
    ids = {each.get("name"): _get_attribute(each, "id") for each in sheets}
    path = {key: target for key, _type, target in _list_relations(archive, "xl/workbook.xml")}[ids[sheet]]
    styles, colours = _find_struck_styles(archive), _find_coloured_styles(archive)
    strings = _iter_elements(archive, "xl/sharedStrings.xml", "si")
    texts = {str(index) for index, each in enumerate(strings) if _has_strike(each)}
    line = 0
    for row in _iter_elements(archive, path, "row", "col"):
        if row.tag.endswith("}col"):
            if row.get("hidden", "0") not in FALSE or row.get("width") == "0":
                yield from _mark_columns(int(row.get("min", 1)), int(row.get("max", 1)))
            continue
        line = int(row.get("r") or line + 1)
        filled = [cell for cell in row if len(cell)]
        if filled and row.get("hidden", "0") not in FALSE:
            yield line, "hidden", ""
        if _has_strike(row) or any(
            cell.get("s", "0") in styles or (texts and cell.get("t") == "s" and cell.findtext("{*}v") in texts)
            for cell in filled
        ):
            yield line, "struck", ""
        if used := colours and {colours[style] for cell in filled if (style := cell.get("s", "0")) in colours}:
            yield line, "colour", " ".join(sorted(used))
    for _key, type_, target in _list_relations(archive, path):
        for comment in _iter_elements(archive, target, "comment") if type_ == "comments" else ():
            text = "".join(each.text or "" for each in comment.iterfind(".//{*}t"))
            yield int("".join(filter(str.isdigit, comment.get("ref", "")))), "comment", text


def _scan_ods(archive: ZipFile, sheet: str) -> Iterator[Mark]:
    styles: set[str] = set()
    marks: list[Mark] = []
    line = column = 1
    for element in _iter_elements(archive, "content.xml", "style", "table-column", "table-row", "table"):
        if element.tag.endswith("}style"):
            if any(_get_attribute(each, "text-line-through-style") not in ("", "none") for each in element):
                styles.add(_get_attribute(element, "name"))
        elif element.tag.endswith("}table-column"):
            first, column = column, column + int(_get_attribute(element, "number-columns-repeated") or 1)
            marks += _mark_columns(first, column - 1) if _get_attribute(element, "visibility") == "collapse" else []
        elif element.tag.endswith("}table-row"):
            marks += [(line, kind, text) for kind, text in _scan_ods_row(element, styles)]
            line += int(_get_attribute(element, "number-rows-repeated") or 1)
        elif _get_attribute(element, "name") == sheet:
            yield from marks
            return
        else:
            marks, line, column = [], 1, 1


def _scan_ods_row(row: Element, struck_styles: set[str]) -> Iterator[tuple[str, str]]:
    filled = [cell for cell in row if cell.find("{*}p") is not None]
    if filled and _get_attribute(row, "visibility") in ("collapse", "filter"):
        yield "hidden", ""
    parts = (part for cell in filled for part in cell.iter())
    if struck_styles and any(_get_attribute(part, "style-name") in struck_styles for part in parts):
        yield "struck", ""
    for comment in row.iterfind("*/{*}annotation"):
        yield "comment", " ".join("".join(each.itertext()) for each in comment.iterfind("{*}p"))


if __name__ == "__main__":
    main()
