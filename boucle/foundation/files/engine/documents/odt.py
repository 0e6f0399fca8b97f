"""Read an OpenDocument text (ISO 26300)."""

from collections.abc import Iterator
from xml.etree.ElementTree import Element

from boucle.foundation.files.engine.documents import blocks
from boucle.foundation.files.engine.documents.archives import Archive
from boucle.foundation.files.engine.documents.blocks import Block, Document, Paragraph, Run

TEXT_NS = "{urn:oasis:names:tc:opendocument:xmlns:text:1.0}"
STYLE_NS = "{urn:oasis:names:tc:opendocument:xmlns:style:1.0}"
FORMAT_NS = "{urn:oasis:names:tc:opendocument:xmlns:xsl-fo-compatible:1.0}"
OFFICE_NS = "{urn:oasis:names:tc:opendocument:xmlns:office:1.0}"
HREF = "{http://www.w3.org/1999/xlink}href"
TABLE_NS = "{urn:oasis:names:tc:opendocument:xmlns:table:1.0}"
DRAW_NS = "{urn:oasis:names:tc:opendocument:xmlns:drawing:1.0}"
CHARACTERS = {f"{TEXT_NS}s": " ", f"{TEXT_NS}tab": " ", f"{TEXT_NS}line-break": "\n"}
CELLS = (f"{TABLE_NS}table-cell", f"{TABLE_NS}covered-table-cell")


def read_odt(archive: Archive, is_flat: bool) -> Document:
    content, styles = archive.parse("content.xml"), archive.parse("styles.xml")
    reader = _Reader([styles, content], is_flat)
    margins = [block for page in styles.iter(f"{STYLE_NS}master-page") for block in reader.read_blocks(page)]
    return Document(list(reader.read_blocks(content)), list(blocks.list_texts(margins)))


class _Reader:
    def __init__(self, roots: list[Element], is_flat: bool) -> None:
        self.is_flat = is_flat
        self.styles = {each.get(f"{STYLE_NS}name"): each for root in roots for each in root.iter(f"{STYLE_NS}style")}
        self.numbered_lists = {
            each.get(f"{STYLE_NS}name")
            for root in roots
            for each in root.iter(f"{TEXT_NS}list-style")
            if len(each) and each[0].tag == f"{TEXT_NS}list-level-style-number"
        }
        self.note_count = 0

    def read_blocks(self, parent: Element, depth: int = 0, is_numbered: bool = False) -> Iterator[Block]:
        for element in parent:
            if element.tag in (f"{TEXT_NS}p", f"{TEXT_NS}h"):
                asides: list[Block] = []
                runs = list(self.read_runs(element, Run(""), asides))
                level = int(element.get(f"{TEXT_NS}outline-level", "1")) if element.tag == f"{TEXT_NS}h" else 0
                paragraph = Paragraph(runs, level, depth, is_numbered, parent.tag == f"{TEXT_NS}index-body")
                yield from [paragraph, *asides] if paragraph.text or self.is_flat else asides
            elif element.tag == f"{TEXT_NS}list":
                has_numbers = is_numbered or element.get(f"{TEXT_NS}style-name") in self.numbered_lists
                yield from self.read_blocks(element, depth + 1, has_numbers)
            elif element.tag == f"{TABLE_NS}table" and not self.is_flat:
                yield from self.read_table(element)
            elif element.tag in (f"{DRAW_NS}image", f"{DRAW_NS}object"):
                yield Paragraph([Run(blocks.IMAGE)])
            elif element.tag != f"{TEXT_NS}tracked-changes":
                yield from self.read_blocks(element, depth, is_numbered)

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
            if element.tag in CHARACTERS:
                yield style._replace(text=CHARACTERS[element.tag])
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
            if (size := properties.get(f"{FORMAT_NS}font-size", "")).endswith("pt"):
                run = run._replace(size=float(size[:-2]))
        return run


def _find_rows(parent: Element) -> Iterator[Element]:
    for element in parent:
        if element.tag == f"{TABLE_NS}table-row":
            yield element
        else:
            yield from _find_rows(element)
