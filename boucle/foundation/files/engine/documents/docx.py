"""Read a Word document (ECMA-376, part 1, §17)."""

import re
from collections.abc import Iterator
from xml.etree.ElementTree import Element

from boucle.foundation.files.engine.documents import blocks
from boucle.foundation.files.engine.documents.archives import Archive
from boucle.foundation.files.engine.documents.blocks import Block, Document, Paragraph, Run

HEADING_STYLE = re.compile(r"(?:heading|titre) ?(\d)")
MARGIN_PART = re.compile(r"word/(header\d*|footer\d*|comments)\.xml")
BODY_OUTLINE_LEVEL = 9
CHARACTERS = {"tab": " ", "ptab": " ", "br": "\n", "cr": "\n", "noBreakHyphen": "-"}
# Skip formatting properties, tracked deletions, and the copies of text boxes that Word keeps for old versions.
SKIPPED = {"pPr", "rPr", "sdtPr", "del", "moveFrom", "Fallback"}
OFF = (None, "0", "false", "off")
IMAGES = {"blip", "imagedata", "chart", "relIds"}


def read_docx(archive: Archive, is_flat: bool) -> Document:
    reader = _Reader(archive, is_flat)
    margins = [archive.parse(name) for name in sorted(archive.names) if MARGIN_PART.fullmatch(name)]
    return Document(
        list(reader.read_blocks(archive.parse("word/document.xml"))),
        [text for part in margins for text in blocks.list_texts(reader.read_blocks(part))],
    )


class _Reader:
    def __init__(self, archive: Archive, is_flat: bool) -> None:
        self.is_flat = is_flat
        styles = archive.parse("word/styles.xml").iterfind("{*}style")
        self.styles = {_get_attribute(style, "styleId"): style for style in styles}
        self.links = {each.get("Id"): each.get("Target", "") for each in archive.parse("word/_rels/document.xml.rels")}
        self.notes = {
            (f"{kind}Reference", _get_attribute(note, "id")): note
            for kind in ("footnote", "endnote")
            for note in archive.parse(f"word/{kind}s.xml")
            if not is_flat
        }
        self.note_count = 0
        numbering = archive.parse("word/numbering.xml")
        formats = {
            _get_attribute(each, "abstractNumId"): _get_value(each, "lvl/numFmt")
            for each in numbering.iterfind("{*}abstractNum")
        }
        self.numbered_lists = {
            _get_attribute(each, "numId")
            for each in numbering.iterfind("{*}num")
            if formats.get(_get_value(each, "abstractNumId") or "") not in (None, "bullet", "none")
        }

    def read_blocks(self, parent: Element) -> Iterator[Block]:
        for element in parent:
            name = _get_name(element)
            if name == "p":
                yield from self.read_paragraph(element)
            elif name == "tbl" and not self.is_flat:
                yield from self.read_table(element)
            elif name == "altChunk":
                yield Paragraph([Run(blocks.IMAGE)])
            elif name not in SKIPPED:
                yield from self.read_blocks(element)

    def read_table(self, table: Element) -> Iterator[Block]:
        rows: list[list[list[Block]]] = []
        for row in _find_children(table, "tr"):
            cells: list[list[Block]] = [[]] * min(int(_get_value(row, "trPr/gridBefore") or 0), blocks.MAX_COLUMNS)
            for cell in _find_children(row, "tc"):
                content = list(self.read_blocks(cell))
                is_merged = _get_value(cell, "tcPr/vMerge") in ("", "continue")
                if is_merged and not content and rows and len(cells) < len(rows[-1]):
                    content = rows[-1][len(cells)]
                span = min(int(_get_value(cell, "tcPr/gridSpan") or 1), blocks.MAX_COLUMNS)
                cells += [content, *([] for _column in range(span - 1))]
            rows.append(cells)
        return blocks.build_table(rows)

    def read_paragraph(self, element: Element) -> Iterator[Block]:
        style_id = _get_value(element, "pPr/pStyle") or ""
        styles = self.list_styles(style_id)
        name = ((_get_value(styles[0], "name") if styles else None) or style_id).lower()
        asides: list[Block] = []
        runs = list(self.read_runs(element, styles, asides))
        outline = int(_get_inherited_value([element, *styles], "pPr/outlineLvl") or BODY_OUTLINE_LEVEL)
        heading = HEADING_STYLE.fullmatch(name)
        list_id = _get_inherited_value([element, *styles], "pPr/numPr/numId") or "0"
        paragraph = Paragraph(
            runs,
            level=int(heading[1]) if heading else outline + 1 if outline < BODY_OUTLINE_LEVEL else 0,
            list_depth=0 if list_id == "0" else 1 + int(_get_value(element, "pPr/numPr/ilvl") or 0),
            is_numbered=list_id in self.numbered_lists,
            is_aside=name.startswith(("toc", "caption")),
            style=name,
        )
        if paragraph.text or self.is_flat:
            yield paragraph
        yield from asides

    def read_runs(self, parent: Element, styles: list[Element], asides: list[Block]) -> Iterator[Run]:
        """Yield a paragraph's text. Its text boxes and notes are added to `asides`."""
        for element in parent:
            name = _get_name(element)
            if name == "t" or name in CHARACTERS:
                sources = [parent, *self.list_styles(_get_value(parent, "rPr/rStyle") or ""), *styles]
                is_bold, is_italic = (_get_inherited_value(sources, path) not in OFF for path in ("rPr/b", "rPr/i"))
                size = _get_inherited_value(sources, "rPr/sz") or ""
                points = int(size) / 2 if size.isdecimal() else 0
                yield Run(CHARACTERS.get(name) or element.text or "", is_bold, points, is_italic)
            elif name in IMAGES:
                asides.append(Paragraph([Run(blocks.IMAGE)]))
            elif name == "txbxContent":
                asides += self.read_blocks(element)
            elif (note := self.notes.pop((name, _get_attribute(element, "id")), None)) is not None:
                self.note_count += 1
                mark = f"[{self.note_count}]"
                text = " ".join([mark, *blocks.list_texts(self.read_blocks(note))])
                asides.append(Paragraph([Run(text)], is_aside=True))
                yield Run(f" {mark}")
            elif name not in SKIPPED:
                runs = list(self.read_runs(element, styles, asides))
                url = self.links.get(_get_attribute(element, "id"), "") if name == "hyperlink" else ""
                is_shown = url.removeprefix("mailto:") in "".join(run.text for run in runs)
                yield from runs if is_shown else [*runs, Run(f" ({url})", url=url)]

    def list_styles(self, style_id: str) -> list[Element]:
        found: list[Element] = []
        while (style := self.styles.get(style_id)) is not None and style not in found:
            found.append(style)
            style_id = _get_value(style, "basedOn") or ""
        return found


def _get_name(element: Element) -> str:
    # Namespaces are ignored, because they differ between Word's transitional and strict formats.
    return element.tag.rpartition("}")[2]


def _get_attribute(element: Element, name: str) -> str:
    return next((value for key, value in element.items() if key.endswith(f"}}{name}")), "")


def _get_value(element: Element, path: str) -> str | None:
    for name in path.split("/"):
        child = element.find(element.tag[: element.tag.find("}") + 1] + name)
        if child is None:
            return None
        element = child
    return _get_attribute(element, "val")


def _get_inherited_value(sources: list[Element], path: str) -> str | None:
    return next((value for source in sources if (value := _get_value(source, path)) is not None), None)


def _find_children(parent: Element, name: str) -> Iterator[Element]:
    """Yield the rows or cells of `parent`, including those wrapped in content controls."""
    for element in parent:
        if _get_name(element) == name:
            yield element
        else:
            yield from _find_children(element, name)
