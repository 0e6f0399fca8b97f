"""List the hidden, struck-through, commented and coloured rows of an xlsx or ods worksheet."""

import posixpath
import re
from collections.abc import Iterator
from xml.etree.ElementTree import Element, iterparse
from zipfile import ZipFile

MAX_MARKS, MAX_COMMENT_LENGTH = 250_000, 200
MAX_COLUMNS = 1024
FALSE = ("0", "false")
MAX_OUTPUT_CHARACTERS = 64 << 20
SEPARATORS = " \n/,;→"  # typed between an old value and the new one
ODS_WHITESPACE = {"s": " ", "tab": " ", "line-break": "\n"}
PARTLY_STRUCK = "partly struck:"
Mark = tuple[int, str, str]
Run = tuple[str, bool | None]  # a piece of text, and whether it is struck through; None if it follows its cell
OdsStyles = dict[str, tuple[bool | None, str]]  # name → whether it is struck through, if it says so, and its colours


def iter_marks(archive: ZipFile, sheet: str) -> Iterator[Mark]:
    """Yield `(line, "hidden" or "struck" or "comment" or "colour", text)`.

    For a hidden column, `line` is the negated column number. A cell that is only partly struck through gives
    `(line, "partly struck:" + its whole text without whitespace, remaining text)`.
    """
    scan = _scan_ods if "content.xml" in archive.namelist() else _scan_xlsx
    written = 0
    for count, (line, kind, text) in enumerate(scan(archive, sheet)):
        if count > MAX_MARKS or written > MAX_OUTPUT_CHARACTERS:
            raise MemoryError
        shown = text if kind.startswith(PARTLY_STRUCK) else " ".join(text.split())[:MAX_COMMENT_LENGTH]
        written += len(kind) + len(shown)
        yield line, kind, shown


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
    """Yield the id, type and path of each file in an xlsx archive that the file at `path` refers to."""
    folder, name = posixpath.split(path)
    for each in _iter_elements(archive, f"{folder}/_rels/{name}.rels", "Relationship"):
        target = posixpath.normpath(posixpath.join(folder, each.get("Target", ""))).lstrip("/")
        yield each.get("Id", ""), each.get("Type", "").rpartition("/")[2], target


def _has_strike(element: Element) -> bool:
    return any(each.get("val") not in FALSE for each in element.iterfind(".//{*}strike"))


def _mark_strike(runs: list[Run], is_cell_struck: bool) -> list[tuple[str, str]]:
    """Return a "struck" mark for a wholly struck cell, and the remaining text for a partly struck one."""
    pieces = [(text, is_cell_struck if is_struck is None else is_struck) for text, is_struck in runs]
    if not any(is_struck and text.strip() for text, is_struck in pieces):
        return [("struck", "")] if is_cell_struck else []
    # A space struck along with a word still separates its neighbours.
    rest = "".join(" " * (text != text.strip()) if is_struck else text for text, is_struck in pieces)
    if not any(map(str.isalnum, rest)):
        return [("struck", "")]
    rest = re.sub(" +", " ", rest).strip().strip(SEPARATORS)
    return [(PARTLY_STRUCK + "".join("".join(text for text, _is_struck in pieces).split()), rest)]


def _read_xlsx_runs(string: Element) -> list[Run]:
    """Return the runs of a rich text, or nothing for a plain text."""
    runs = string.findall("{*}r")
    if runs and string.find("{*}t") is not None:
        runs.insert(0, string)
    return [
        (run.findtext("{*}t", "").replace("_x000D_", ""), None if run.find("{*}rPr") is None else _has_strike(run))
        for run in runs
    ]


def _scan_xlsx_strikes(row: Element, styles: set[str], texts: dict[str, list[Run]]) -> Iterator[tuple[str, str]]:
    for cell in filter(len, row):
        inline = cell.find("{*}is")
        shared = texts.get(cell.findtext("{*}v", ""), []) if cell.get("t") == "s" else []
        yield from _mark_strike(shared if inline is None else _read_xlsx_runs(inline), cell.get("s", "0") in styles)


def _find_struck_styles(archive: ZipFile) -> set[str]:
    fonts: set[str] = set()
    for group in _iter_elements(archive, "xl/styles.xml", "fonts", "cellXfs"):
        if group.tag.endswith("cellXfs"):
            return {str(index) for index, style in enumerate(group) if style.get("fontId") in fonts}
        fonts = {str(index) for index, font in enumerate(group) if _has_strike(font)}
    return set()


def _find_coloured_styles(archive: ZipFile) -> dict[str, str]:
    """Map the index of each coloured xlsx cell style to a string that identifies its text and fill colours."""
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
    styles = _find_struck_styles(archive)
    colours = _find_coloured_styles(archive)
    strings = _iter_elements(archive, "xl/sharedStrings.xml", "si")
    texts = {str(index): runs for index, each in enumerate(strings) if (runs := _read_xlsx_runs(each))}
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
            yield from ((line, *mark) for mark in dict.fromkeys(_scan_xlsx_strikes(row, styles, texts)))
        if used := colours and {colours[style] for cell in filled if (style := cell.get("s", "0")) in colours}:
            yield line, "colour", " ".join(sorted(used))
    for _key, type_, target in _list_relations(archive, path):
        for comment in _iter_elements(archive, target, "comment") if type_ == "comments" else ():
            text = "".join(each.text or "" for each in comment.iterfind(".//{*}t"))
            yield int("".join(filter(str.isdigit, comment.get("ref", "")))), "comment", text


def _scan_ods(archive: ZipFile, sheet: str) -> Iterator[Mark]:
    styles: OdsStyles = {}
    marks: list[Mark] = []
    column_styles: list[str] = []
    line = 1
    for element in _iter_elements(archive, "content.xml", "style", "table-column", "table-row", "table"):
        if element.tag.endswith("}style"):
            styles[_get_attribute(element, "name")] = _read_ods_style(element)
        elif element.tag.endswith("}table-column"):
            first = len(column_styles) + 1
            count = _count_repeats(element, "columns")
            column_styles += [_get_attribute(element, "default-cell-style-name")] * min(count, MAX_COLUMNS)
            if _get_attribute(element, "visibility") == "collapse":
                marks += _mark_columns(first, len(column_styles))
        elif element.tag.endswith("}table-row"):
            first = line
            line = line + _count_repeats(element, "rows")
            if found := dict.fromkeys(_scan_ods_row(element, styles, column_styles)):
                marks += [(each, *mark) for each in range(first, min(line, first + MAX_MARKS)) for mark in found]
        elif _get_attribute(element, "name") == sheet:
            yield from marks
            return
        else:
            marks = []
            line = 1
            column_styles = []


def _count_repeats(element: Element, axis: str) -> int:
    return int(_get_attribute(element, f"number-{axis}-repeated") or 1)


def _read_ods_style(style: Element) -> tuple[bool | None, str]:
    values = {key.rpartition("}")[2]: value for each in style for key, value in each.items()}
    is_link = values.get("text-underline-style", "none") != "none"
    colours = ("" if is_link else values.get("color", ""), values.get("background-color", ""))
    colour = "".join(each for each in colours if each.lower() not in ("#000000", "#ffffff", "transparent"))
    strikes = [values[key] != "none" for key in ("text-line-through-style", "text-line-through-type") if key in values]
    return any(strikes) if strikes else None, colour


def _read_ods_runs(element: Element, styles: OdsStyles, inherited: bool | None = None) -> Iterator[Run]:
    own = styles.get(_get_attribute(element, "style-name"), (None, ""))[0]
    is_struck = inherited if own is None else own
    yield ODS_WHITESPACE.get(element.tag.rpartition("}")[2], element.text or ""), is_struck
    for child in element:
        yield from _read_ods_runs(child, styles, is_struck)
        yield child.tail or "", is_struck


def _scan_ods_row(row: Element, styles: OdsStyles, column_styles: list[str]) -> Iterator[tuple[str, str]]:
    cell_styles: set[str] = set()
    column = 0
    for cell in row:
        first = column
        column = column + _count_repeats(cell, "columns")
        if cell.find("{*}p") is not None:  # a cell without a style has that of its row, or else of its column
            own = _get_attribute(cell, "style-name") or _get_attribute(row, "default-cell-style-name")
            names = [own] if own else column_styles[first:column] or [""]
            cell_styles.update(names)
            is_struck = any(styles[name][0] for name in names if name in styles)
            if is_struck or cell.find("{*}p/*") is not None:
                runs = [run for each in cell.iterfind("{*}p") for run in (*_read_ods_runs(each, styles), ("\n", False))]
                yield from _mark_strike(runs, is_struck)
    if cell_styles and _get_attribute(row, "visibility") in ("collapse", "filter"):
        yield "hidden", ""
    if colours := {styles[name][1] for name in cell_styles & styles.keys()} - {""}:
        yield "colour", " ".join(sorted(colours))
    for comment in row.iterfind("*/{*}annotation"):
        yield "comment", " ".join("".join(each.itertext()) for each in comment.iterfind("{*}p"))
