"""Read a Word document (ECMA-376, part 1, §17)."""

import posixpath
import re
from collections.abc import Iterator
from xml.etree.ElementTree import Element

from boucle.foundation.files.engine.documents import blocks, symbols
from boucle.foundation.files.engine.documents.archives import Archive
from boucle.foundation.files.engine.documents.blocks import Block, Document, Paragraph, Run
from boucle.foundation.files.engine.documents.numbering import Numbering
from boucle.foundation.files.engine.documents.word_xml import (
    find_children,
    get_attribute,
    get_inherited_value,
    get_name,
    get_value,
)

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
        left_out=reader.left_out,
    )


class _Reader:
    def __init__(self, archive: Archive, is_flat: bool) -> None:
        self.is_flat = is_flat
        styles = archive.parse("word/styles.xml").iterfind("{*}style")
        self.styles = {get_attribute(style, "styleId"): style for style in styles}
        self.links = {each.get("Id"): each.get("Target", "") for each in archive.parse("word/_rels/document.xml.rels")}
        self.notes = {
            (f"{kind}Reference", get_attribute(note, "id")): note
            for kind in ("footnote", "endnote")
            for note in archive.parse(f"word/{kind}s.xml")
            if not is_flat
        }
        self.note_count = 0
        self.numbering = Numbering(archive.parse("word/numbering.xml"))
        self.left_out: list[str] = []

    def read_blocks(self, parent: Element) -> Iterator[Block]:
        for element in parent:
            name = get_name(element)
            if name == "p":
                yield from self.read_paragraph(element)
            elif name == "tbl" and not self.is_flat:
                yield from self.read_table(element)
            elif _is_unfilled(element):
                yield Paragraph([Run(blocks.BLANK)])
            elif name == "altChunk":
                yield Paragraph([Run(blocks.IMAGE)])
            elif name not in SKIPPED:
                yield from self.read_blocks(element)

    def read_table(self, table: Element) -> Iterator[Block]:
        rows: list[list[list[Block]]] = []
        for row in find_children(table, "tr"):
            cells: list[list[Block]] = [[]] * min(int(get_value(row, "trPr/gridBefore") or 0), blocks.MAX_COLUMNS)
            for cell in find_children(row, "tc"):
                content = list(self.read_blocks(cell))
                is_merged = get_value(cell, "tcPr/vMerge") in ("", "continue")
                if is_merged and not content and rows and len(cells) < len(rows[-1]):
                    content = rows[-1][len(cells)]
                span = min(int(get_value(cell, "tcPr/gridSpan") or 1), blocks.MAX_COLUMNS)
                cells += [content, *([] for _column in range(span - 1))]
            rows.append(cells)
        return blocks.build_table(rows)

    def read_paragraph(self, element: Element) -> Iterator[Block]:
        style_id = get_value(element, "pPr/pStyle") or ""
        styles = self.list_styles(style_id)
        name = ((get_value(styles[0], "name") if styles else None) or style_id).lower()
        asides: list[Block] = []
        runs = blocks.keep_valid(self.read_runs(element, styles, asides), self.left_out)
        outline = int(get_inherited_value([element, *styles], "pPr/outlineLvl") or BODY_OUTLINE_LEVEL)
        heading = HEADING_STYLE.fullmatch(name)
        list_id = get_inherited_value([element, *styles], "pPr/numPr/numId") or "0"
        depth = int(get_inherited_value([element, *styles], "pPr/numPr/ilvl") or 0)
        number = self.numbering.advance(list_id, depth)
        if heading:
            heading_level = int(heading[1])
        elif outline < BODY_OUTLINE_LEVEL:
            heading_level = outline + 1
        else:
            heading_level = 0
        paragraph = Paragraph(
            runs,
            level=heading_level,
            list_depth=0 if list_id == "0" else 1 + depth,
            is_numbered=number is not None,
            number=number or 0,
            is_aside=name.startswith(("toc", "caption")),
            style=name,
        )
        if paragraph.text or self.is_flat:
            yield paragraph
        yield from asides

    def read_runs(self, parent: Element, styles: list[Element], asides: list[Block]) -> Iterator[Run]:
        """Yield a paragraph's text. Its text boxes and notes are added to `asides`."""
        for element in parent:
            name = get_name(element)
            if (text := _read_character(element)) is not None:
                yield self.build_run(text, element, parent, styles)
            elif name in IMAGES:
                target = self.links.get(get_attribute(element, "embed") or get_attribute(element, "id"))
                path = posixpath.normpath(posixpath.join("/word", target))[1:] if target else ""
                asides.append(Paragraph([Run(blocks.IMAGE)], image=path))
            elif name == "txbxContent":
                asides += self.read_blocks(element)
            elif (note := self.notes.pop((name, get_attribute(element, "id")), None)) is not None:
                self.note_count += 1
                mark = f"[{self.note_count}]"
                text = " ".join([mark, *blocks.list_texts(self.read_blocks(note))])
                asides.append(Paragraph([Run(text)], is_aside=True))
                yield Run(f" {mark}")
            elif name not in SKIPPED:
                runs = list(self.read_runs(element, styles, asides))
                url = self.links.get(get_attribute(element, "id"), "") if name == "hyperlink" else ""
                is_void = all(run.is_struck or run.is_hidden for run in runs) and bool(runs)
                is_shown = is_void or url.removeprefix("mailto:") in "".join(run.text for run in runs)
                yield from runs if is_shown else [*runs, Run(f" ({url})", url=url)]

    def build_run(self, text: str, element: Element, run: Element, styles: list[Element]) -> Run:
        sources = [run, *self.list_styles(get_value(run, "rPr/rStyle") or ""), *styles]
        own = {get_name(each): each for source in reversed(sources) for each in source.iterfind("{*}rPr/*")}
        values = {name: get_attribute(each, "val") for name, each in own.items()}
        flags = {name for name, value in values.items() if value not in OFF}
        size = values.get("sz", "")
        return Run(
            text,
            is_bold="b" in flags,
            size=int(size) / 2 if size.isdecimal() else 0,
            is_italic="i" in flags,
            is_struck=bool(flags & {"strike", "dstrike"}),
            is_raised=values.get("vertAlign") == "superscript",
            is_hidden="vanish" in flags,
            font=get_attribute(element, "font") or get_attribute(own.get("rFonts", run), "ascii"),
        )

    def list_styles(self, style_id: str) -> list[Element]:
        found: list[Element] = []
        while (style := self.styles.get(style_id)) is not None and style not in found:
            found.append(style)
            style_id = get_value(style, "basedOn") or ""
        return found


def _read_character(element: Element) -> str | None:
    """Return the text, sign or tick box that an element stands for, or None if it is something else."""
    name = get_name(element)
    if name == "t":
        return element.text or ""
    if name == "sym":
        return chr(int(get_attribute(element, "char")[-4:] or "20", 16))
    if name == "checkBox":
        state = get_value(element, "checked")
        return (
            symbols.UNTICKED if (get_value(element, "default") if state is None else state) in OFF else symbols.TICKED
        )
    return blocks.BLANK if _is_unfilled(element) else CHARACTERS.get(name)


def _is_unfilled(element: Element) -> bool:
    return get_value(element, "sdtPr/showingPlcHdr") not in OFF
