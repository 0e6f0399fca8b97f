"""Read an OpenDocument text (ISO 26300)."""

import re
from collections.abc import Iterator
from xml.etree.ElementTree import Element

from boucle.foundation.files.engine.documents import blocks, symbols
from boucle.foundation.files.engine.documents.archives import Archive
from boucle.foundation.files.engine.documents.blocks import Block, Document, Paragraph, Run

TEXT_NS = "{urn:oasis:names:tc:opendocument:xmlns:text:1.0}"
STYLE_NS = "{urn:oasis:names:tc:opendocument:xmlns:style:1.0}"
FORMAT_NS = "{urn:oasis:names:tc:opendocument:xmlns:xsl-fo-compatible:1.0}"
OFFICE_NS = "{urn:oasis:names:tc:opendocument:xmlns:office:1.0}"
HREF = "{http://www.w3.org/1999/xlink}href"
TABLE_NS = "{urn:oasis:names:tc:opendocument:xmlns:table:1.0}"
DRAW_NS = "{urn:oasis:names:tc:opendocument:xmlns:drawing:1.0}"
FORM_NS = "{urn:oasis:names:tc:opendocument:xmlns:form:1.0}"
XML_ID = "{http://www.w3.org/XML/1998/namespace}id"
CHARACTERS = {f"{TEXT_NS}s": " ", f"{TEXT_NS}tab": " ", f"{TEXT_NS}line-break": "\n"}
CELLS = (f"{TABLE_NS}table-cell", f"{TABLE_NS}covered-table-cell")


def read_odt(archive: Archive, is_flat: bool) -> Document:
    content = archive.parse("content.xml")
    styles = archive.parse("styles.xml")
    reader = _Reader([styles, content], is_flat)
    margins = [block for page in styles.iter(f"{STYLE_NS}master-page") for block in reader.read_blocks(page)]
    return Document(list(reader.read_blocks(content)), list(blocks.list_texts(margins)), left_out=reader.left_out)


class _Reader:
    def __init__(self, roots: list[Element], is_flat: bool) -> None:
        self.is_flat = is_flat
        self.styles = {each.get(f"{STYLE_NS}name"): each for root in roots for each in root.iter(f"{STYLE_NS}style")}
        self.list_styles = {
            each.get(f"{STYLE_NS}name", ""): each for root in roots for each in root.iter(f"{TEXT_NS}list-style")
        }
        # The content's own styles are generated; the name that the author sees is their parent's.
        self.style_names = {
            each.get(f"{STYLE_NS}name"): each.get(f"{STYLE_NS}parent-style-name", "")
            for each in roots[-1].iter(f"{STYLE_NS}style")
        }
        self.controls = {each.get(f"{FORM_NS}id"): each for each in roots[-1].iter(f"{FORM_NS}checkbox")}
        self.counts: dict[tuple[str, int], int] = {}  # a list's last number, by its style or id and its depth
        self.left_out: list[str] = []
        self.note_count = 0

    def read_list(self, element: Element, depth: int, inherited: str) -> Iterator[Block]:
        name = element.get(f"{TEXT_NS}style-name", inherited)
        level = next(iter(list(self.list_styles.get(name, ()))[depth - 1 :]), Element("bullet"))
        same = name if element.get(f"{TEXT_NS}continue-numbering") == "true" else ""
        earlier = element.get(f"{TEXT_NS}continue-list", same)
        count = self.counts.get((earlier, depth), int(level.get(f"{TEXT_NS}start-value", "1")) - 1)
        for item in element:
            count = int(item.get(f"{TEXT_NS}start-value", count + (item.tag == f"{TEXT_NS}list-item")))
            is_numbered = level.tag == f"{TEXT_NS}list-level-style-number"
            yield from self.read_blocks(item, depth, count if is_numbered else None, name)
        self.counts |= {(key, depth): count for key in (name, element.get(XML_ID), earlier) if key}

    def read_blocks(
        self, parent: Element, depth: int = 0, number: int | None = None, list_style: str = ""
    ) -> Iterator[Block]:
        for element in parent:
            if element.tag in (f"{TEXT_NS}p", f"{TEXT_NS}h"):
                asides: list[Block] = []
                runs = blocks.keep_valid(self.read_runs(element, Run(""), asides), self.left_out)
                level = int(element.get(f"{TEXT_NS}outline-level", "1")) if element.tag == f"{TEXT_NS}h" else 0
                name = element.get(f"{TEXT_NS}style-name", "")
                is_index = parent.tag == f"{TEXT_NS}index-body"
                style = self.style_names.get(name, name).lower()
                paragraph = Paragraph(runs, level, depth, number is not None, is_index, style, number or 0)
                yield from [paragraph, *asides] if paragraph.text or self.is_flat else asides
            elif element.tag == f"{TEXT_NS}list":
                yield from self.read_list(element, depth + 1, list_style)
            elif element.get(f"{TEXT_NS}display") == "none":
                self.left_out += list(blocks.list_texts(self.read_blocks(element)))
            elif element.tag == f"{TABLE_NS}table" and not self.is_flat:
                yield from self.read_table(element)
            elif element.tag in (f"{DRAW_NS}image", f"{DRAW_NS}object"):
                yield Paragraph([Run(blocks.IMAGE)], image=element.get(HREF, ""))
            elif element.tag != f"{TEXT_NS}tracked-changes":
                yield from self.read_blocks(element, depth, number, list_style)

    def read_table(self, table: Element) -> Iterator[Block]:
        rows: list[list[list[Block]]] = []
        spanned: dict[tuple[int, int], list[Block]] = {}  # a vertically merged cell is repeated on each of its rows
        for number, row in enumerate(_find_rows(table)):
            cells: list[list[Block]] = []
            for cell in (each for each in row if each.tag in CELLS):
                content = list(self.read_blocks(cell)) or spanned.get((number, len(cells)), [])
                height = min(int(cell.get(f"{TABLE_NS}number-rows-spanned", "1")), blocks.MAX_COLUMNS)
                spanned |= {(number + below, len(cells)): content for below in range(1, height)}
                repeats = int(cell.get(f"{TABLE_NS}number-columns-repeated", "1"))
                cells += [content] * max(1, min(repeats, blocks.MAX_COLUMNS - len(cells)))
            rows.append(cells)
        return blocks.build_table(rows)

    def read_runs(self, parent: Element, inherited: Run, asides: list[Block]) -> Iterator[Run]:
        """Yield a paragraph's text. Its frames, notes and comments are added to `asides`."""
        style = self.apply_style(parent.get(f"{TEXT_NS}style-name"), inherited)
        yield style._replace(text=(parent.text or "").replace("\n", " "))
        for element in parent:
            if text := CHARACTERS.get(element.tag) or self.read_field(element):
                yield style._replace(text=text)
            elif element.tag in (f"{TEXT_NS}note", f"{OFFICE_NS}annotation"):
                yield from () if self.is_flat else [self.read_note(element, asides)]
            elif element.tag.startswith(DRAW_NS):
                asides += self.read_blocks(element)
            else:
                yield from self.read_runs(element, style, asides)
                url = element.get(HREF, "")
                if url.startswith(("http", "mailto:")) and url.removeprefix("mailto:") not in "".join(
                    element.itertext()
                ):
                    yield Run(f" ({url})", url=url)
            yield style._replace(text=(element.tail or "").replace("\n", " "))

    def read_field(self, element: Element) -> str:
        """Return the sign of a tick box or of an unfilled field. LibreOffice keeps Word's in namespaces of its own."""
        values = {key.rpartition("}")[2]: value for key, value in element.items()}
        if element.tag == f"{TEXT_NS}placeholder" or values.get("showing-place-holder") == "true":
            return blocks.BLANK
        if values.get("type", "").endswith("FORMCHECKBOX"):
            is_ticked = any({"Checkbox_Checked", "true"} <= set(each.attrib.values()) for each in element)
        elif (control := self.controls.get(values.get("control", ""))) is not None:
            is_ticked = control.get(f"{FORM_NS}current-state", control.get(f"{FORM_NS}state")) == "checked"
        else:
            return ""
        return symbols.TICKED if is_ticked else symbols.UNTICKED

    def read_note(self, note: Element, asides: list[Block]) -> Run:
        self.note_count += 1
        mark = f"[{self.note_count}]"
        text = " ".join([mark, *blocks.list_texts(self.read_blocks(note))])
        asides.append(Paragraph([Run(text)], is_aside=True))
        return Run(f" {mark}")

    def apply_style(self, name: str | None, run: Run) -> Run:
        styles: list[Element] = []
        while (style := self.styles.get(name)) is not None and style not in styles:
            styles.insert(0, style)
            name = style.get(f"{STYLE_NS}parent-style-name")
        for properties in (each for style in styles for each in style.findall(f"{STYLE_NS}text-properties")):
            if weight := properties.get(f"{FORMAT_NS}font-weight"):
                run = run._replace(is_bold=weight in ("bold", "600", "700", "800", "900"))
            if slant := properties.get(f"{FORMAT_NS}font-style"):
                run = run._replace(is_italic=slant == "italic")
            if line := properties.get(f"{STYLE_NS}text-line-through-style"):
                run = run._replace(is_struck=line != "none")
            if display := properties.get(f"{TEXT_NS}display"):
                run = run._replace(is_hidden=display == "none")
            if position := properties.get(f"{STYLE_NS}text-position"):
                run = run._replace(is_raised=not position.startswith(("sub", "-", "0")))
            if font := properties.get(f"{STYLE_NS}font-name"):
                run = run._replace(font=re.sub(r"(?<=\w)\d$", "", font))  # a font declared twice gets a number
            if (size := properties.get(f"{FORMAT_NS}font-size", "")).endswith("pt"):
                run = run._replace(size=float(size[:-2]))
        return run


def _find_rows(parent: Element) -> Iterator[Element]:
    for element in parent:
        if element.tag == f"{TABLE_NS}table-row":
            yield element
        else:
            yield from _find_rows(element)
