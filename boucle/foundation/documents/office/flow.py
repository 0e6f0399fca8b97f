"""Convert a printable document into a flat list of paragraphs, tables and images, for the docx and ODT writers."""

import io
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from itertools import zip_longest
from typing import Any, NamedTuple

from django.utils.translation import gettext as _
from django.utils.translation import pgettext
from PIL import Image

from boucle.foundation.core.languages import get_language_code
from boucle.foundation.documents import blocks, exports, phone_numbers, registry
from boucle.foundation.documents import engine as documents_engine
from boucle.foundation.documents import pdf as documents_pdf
from boucle.foundation.documents.blocks import Document

MAX_HEADING_LEVEL = 6
MAX_CONTENTS_LEVEL = 3
MARGIN_CM, DRAWING_WIDTH_CM, QR_WIDTH_CM, ICON_WIDTH_CM, LOGO_HEIGHT_CM = 2, 16, 2.6, 0.8, 1.5
CONTENTS_WIDTH_PT = 481  # A4, less its margins
LINE_HEIGHT_MM = 9
MAX_ROW_LINES = 30
DIGIT_WIDTH_CM, CELL_PADDING_CM = 0.18, 0.3
PAGE_SIZES_CM = {"landscape": (29.7, 21.0), "board": (42.0, 29.7)}
BRAND, TINT, GREY, HAIR = "0b5f58", "e1f1ee", "4f5f69", "bebebe"  # as in `base.typ`
FONT = "Public Sans"
FONT_FILES = {"Regular": "400Regular", "Bold": "700Bold", "Italic": "400Regular_Italic"}
MIN_COLUMN_LENGTH, MAX_COLUMN_LENGTH = 20, 45

Node = dict[str, Any]


class Span(NamedTuple):
    text: str
    style: str = ""  # "strong" or "em"


class Picture(NamedTuple):
    data: bytes
    extension: str  # "png" or "jpeg"
    description: str
    width_cm: float
    height_cm: float


@dataclass(frozen=True)
class Text:
    spans: Sequence[Span | Picture]
    style: str = "Normal"  # a key of STYLES
    begins_page: bool = False
    bookmark: str = ""


@dataclass(frozen=True)
class Grid:
    rows: Sequence[Sequence[str]]
    has_head: bool = True  # the first row
    widths: Sequence[int] = ()
    numbers: Sequence[bool] = ()
    row_height_mm: int = 0

    def list_shares(self, width_cm: float) -> list[float]:
        """Share the width by length of text, but leave each column room for its phone numbers."""
        longest = [MIN_COLUMN_LENGTH] * len(self.rows[0])
        for row in self.rows:
            for index, cell in enumerate(row[: len(longest)]):
                longest[index] = max(longest[index], *map(len, cell.split("\n")))
        widths = self.widths or [min(length, MAX_COLUMN_LENGTH) for length in longest]
        shares = [width / sum(widths) for width in widths]
        lengths = [phone_numbers.measure_longest("\n".join(cells)) for cells in zip_longest(*self.rows, fillvalue="")]
        needs = [(length * DIGIT_WIDTH_CM + CELL_PADDING_CM) / width_cm for length in lengths]
        spares = [max(0, share - need) for share, need in zip(shares, needs, strict=False)]
        if sum(needs) >= 1:
            return shares
        return [need + spare * (1 - sum(needs)) / sum(spares) for need, spare in zip(needs, spares, strict=False)]

    @property
    def has_column_rules(self) -> bool:
        """Whether it is filled in by hand."""
        return bool(self.row_height_mm) or not "".join(self.rows[-1]).strip()

    @property
    def has_tall_rows(self) -> bool:
        """Whether a row may exceed a page. Unless it can split, a word processor cuts it off."""
        return any(
            len(cell) / MIN_COLUMN_LENGTH + cell.count("\n") > MAX_ROW_LINES for row in self.rows for cell in row
        )

    def iter_rows(self) -> Iterator[tuple[bool, list[Text]]]:
        """Yield whether each row is the header, and its cells."""
        styles = {at: "Number" for at, is_number in enumerate(self.numbers) if is_number}
        for index, row in enumerate(self.rows):
            is_head = self.has_head and not index
            yield (
                is_head,
                [Text([Span(cell, "strong" * is_head)], styles.get(at, "Cell")) for at, cell in enumerate(row)],
            )


@dataclass(frozen=True)
class Contents:
    """A table of contents. Only a word processor knows the page numbers: each is a field that it fills in."""

    lines: Sequence[tuple[str, int, str]]  # title, level, bookmark


class Style(NamedTuple):
    size: int = 10  # points, like the indent
    is_bold: bool = False
    indent: int = 0
    colour: str = "000000"
    align: str = "left"
    keeps_with_next: bool = False
    space_after: int = 5


Item = Text | Grid
STYLES = {
    "Normal": Style(),
    "Title": Style(22, is_bold=True, colour=BRAND, keeps_with_next=True),
    "CoverSpace": Style(space_after=180),
    "TOCHeading": Style(15, is_bold=True, colour=BRAND, keeps_with_next=True),
    **{f"TOC{level}": Style(indent=14 * (level - 1), space_after=3) for level in range(1, MAX_CONTENTS_LEVEL + 1)},
    "Item": Style(indent=18),
    "Subitem": Style(indent=36),
    "Cell": Style(9, space_after=0),
    "Number": Style(9, align="right", space_after=0),
    "Centred": Style(colour=BRAND, align="center", keeps_with_next=True),
    "Note": Style(9, colour=GREY, keeps_with_next=True),
    "Caption": Style(is_bold=True, keeps_with_next=True),
    **{
        f"Heading{level}": Style(max(11, 18 - 3 * level), is_bold=True, colour=BRAND, keeps_with_next=True)
        for level in range(1, MAX_HEADING_LEVEL + 1)
    },
}


def load_fonts() -> dict[str, bytes]:
    """Return the font's faces, to embed: few computers have it installed."""
    return {face: (exports.FONTS_DIR / f"PublicSans_{name}.ttf").read_bytes() for face, name in FONT_FILES.items()}


def get_page_size_cm(paper: Document) -> tuple[float, float]:
    return PAGE_SIZES_CM.get(paper.layout, (21.0, 29.7))


def get_content_language(paper: Document) -> str:
    return (paper.language or get_language_code())[:2]


def build_header(paper: Document) -> Text:
    return Text([Span(_join(paper.header, paper.audience))], "Note")


def list_items(paper: Document) -> Iterator[Item | Contents]:
    has_cover = paper.layout == "plan"
    if has_cover:
        yield Text([], "CoverSpace")
    yield from _list_opening(paper)
    if has_cover:
        yield from _list_contents(paper)
    is_page_ended = has_cover
    for index, part in enumerate(paper.parts):
        items = list(_convert_part(part, f"part{index}", has_headings=paper.layout == "booklet"))
        if is_page_ended or part.begins_page:
            if items and isinstance(items[0], Text):
                items[0] = replace(items[0], begins_page=True)
            else:
                items.insert(0, Text([], begins_page=True))
        yield from items
        is_page_ended = part.ends_page


def _join(*texts: str) -> str:
    return " · ".join(dict.fromkeys(filter(None, texts)))


def _list_opening(paper: Document) -> Iterator[Text]:
    if logo := registry.load_logo_png(paper.logo):
        width, height = Image.open(io.BytesIO(logo)).size
        yield Text([_build_picture(logo, paper.place, LOGO_HEIGHT_CM * min(width / height, 3))])
    yield Text([Span(paper.title)], "Title")
    spans = (Span(_join(paper.place, paper.state)), Span(paper.lede), Span(paper.audience, "strong"))
    yield from (Text([span]) for span in spans if span.text)
    if paper.address:
        label = paper.qr_label or _("The live page, always up to date:")
        yield Text([Span(f"{label} {paper.address}")], "Note")
        yield Text([_draw(documents_engine.render_qr_svg(paper.qr_address or paper.address), label, QR_WIDTH_CM)])


def _list_contents(paper: Document) -> Iterator[Text | Contents]:
    listed = [
        (f"{part.number} {part.title}".strip(), part.depth, f"part{index}")
        for index, part in enumerate(paper.parts)
        if part.title and part.depth <= MAX_CONTENTS_LEVEL
    ]
    if listed:
        yield Text([Span(_("Contents"))], "TOCHeading", begins_page=True)
        yield Contents(listed)


def _draw(svg: str, description: str, width_cm: float) -> Picture:
    return _build_picture(documents_pdf.render_svg_png(svg, width_cm), description, width_cm)


def _build_picture(data: bytes, description: str, width_cm: float) -> Picture:
    with Image.open(io.BytesIO(data)) as image:
        return Picture(data, str(image.format).lower(), description, width_cm, width_cm * image.height / image.width)


def _convert_photo(photo: blocks.Photo) -> Picture:
    return _build_picture(photo.load_jpeg(), photo.description, photo.width_cm)


def _convert_part(part: blocks.Part, bookmark: str, *, has_headings: bool) -> Iterator[Item]:
    if part.title:
        yield Text(
            [Span(f"{part.number} {part.title}".strip())],
            f"Heading{min(part.depth, MAX_HEADING_LEVEL)}",
            bookmark=bookmark,
        )
    if note := _join(_("Draft") if part.is_draft else "", part.marks, part.facts):
        yield Text([Span(note)], "Note")
    for block in part.blocks:
        if isinstance(block, blocks.Prose):
            yield from _build_caption(_("For the crisis staff only") if block.is_staff else "")
            nodes = documents_engine.parse_tree(block.text.source, block.text.photos)
            yield from _convert_nodes(nodes, block.text.photos, has_headings=has_headings)
        elif isinstance(block, blocks.Table | blocks.Directory | blocks.Boxes | blocks.Lines):
            yield from _convert_tabular(block)
        else:
            yield from _convert_block(block)


def _convert_tabular(block: blocks.Table | blocks.Directory | blocks.Boxes | blocks.Lines) -> Iterator[Item]:
    if isinstance(block, blocks.Table):
        yield from _build_caption(block.caption)
        body = [("☐ " * block.is_ticked + first, *others) for first, *others in block.rows]
        if rows := [*[block.head] * any(block.head), *body]:
            yield Grid(rows, any(block.head), block.widths, block.numbers, block.row_height_mm)
    elif isinstance(block, blocks.Directory):
        head = (_("Call order"), _("Function"), pgettext("entry", "Name"), _("Phone and email"))
        yield Grid([head, *(row for each in (*block.chain, *block.others) for row in _list_rows(each, each.rank))])
    elif isinstance(block, blocks.Boxes):
        for index, row in enumerate(block.rows):
            yield from [Text([Span("↓")], "Centred")] * bool(index)
            yield from (Grid(list(zip(*row[at : at + 4], strict=True))) for at in range(0, len(row), 4))
    elif block.count:
        yield Grid([[""]] * block.count, has_head=False, row_height_mm=LINE_HEIGHT_MM)


def _convert_block(block: blocks.Block) -> Iterator[Item]:
    if isinstance(block, blocks.Paragraph):
        style = {"": "Normal", "note": "Note"}.get(block.style, "Item")
        yield Text([Span(block.text, "em" if block.style == "quote" else "")], style)
    elif isinstance(block, blocks.Bullets):
        for item in block.items:
            yield Text([Span(f"• {_join(item.text, item.note)}")], "Item")
            yield from (Text([Span(f"– {child}")], "Subitem") for child in item.children)
        if block.total > len(block.items):
            yield Text([Span(f"{_('Not printed, see the site:')} {block.total - len(block.items)}", "strong")])
    elif isinstance(block, blocks.Card):
        yield from _convert_card(block)
    elif isinstance(block, blocks.Message):
        yield from (*_build_caption(_join(block.title, block.tags)), Text([Span(block.text)], "Item"))
    elif isinstance(block, blocks.Photo):
        yield Text([_convert_photo(block), Span(f"\n{block.description}", "em")])
    elif isinstance(block, blocks.Drawing):
        yield Text([_draw(block.svg, block.description, DRAWING_WIDTH_CM)])


def _convert_card(card: blocks.Card) -> Iterator[Item]:
    title: list[Span | Picture] = [Span(_join(card.title, *card.role.split(" · ")))]
    if card.icon:
        title[:0] = [_draw(documents_pdf.render_icon_svg(card.icon), "", ICON_WIDTH_CM), Span("\u00a0")]
    yield Text(title, "Caption")
    if card.trigger:
        yield Text([Span(f"{pgettext('action card', 'Trigger:')} {card.trigger}")])
    for number, step in enumerate(card.steps, start=1):
        yield from _convert_nodes(documents_engine.parse_tree(step.source), {}, f"{number}. ")


def _build_caption(caption: str) -> list[Text]:
    return [Text([Span(caption)], "Caption")] if caption else []


def _list_rows(person: blocks.Person, rank: str) -> Iterator[Sequence[str]]:
    function = f"{person.function}\n{person.affiliation}".strip()
    yield rank, function, person.name, "\n".join([*person.phones, person.mail]).strip()
    for deputy in person.deputies:
        yield from _list_rows(deputy, _("If nobody answers:"))


def _convert_nodes(
    nodes: list[Node], photos: Mapping[str, blocks.Photo], marker: str | None = None, *, has_headings: bool = False
) -> Iterator[Item]:
    """Convert Markdown blocks to paragraphs and tables.

    For the blocks of a list item, `marker` is the bullet or number to put before the first paragraph.
    """
    for node in nodes:
        kind = node["kind"]
        children = node.get("children", [])
        if kind in ("bullets", "numbers"):
            for number, item in enumerate(children, start=node.get("start", 1)):
                for each in _convert_nodes(item["children"], photos, "• " if kind == "bullets" else f"{number}. "):
                    yield replace(each, style="Subitem") if marker is not None and isinstance(each, Text) else each
        elif kind == "table":
            texts = [[_list_spans(cell, {}) for cell in row["children"]] for row in children]
            yield Grid(
                [["".join(span.text for span in cell if isinstance(span, Span)) for cell in row] for row in texts]
            )
        elif kind == "quote":
            yield from _convert_nodes(children, photos, "")
        elif kind == "heading" and has_headings:
            yield Text(_list_spans(node, photos), f"Heading{max(2, node['level'] - 1)}")
        else:
            spans = _list_spans(node, photos, "strong" if kind == "heading" else "")
            yield Text(spans) if marker is None else Text([Span(marker), *spans], "Item")
        marker = marker and ""


def _list_spans(node: Node, photos: Mapping[str, blocks.Photo], style: str = "") -> list[Span | Picture]:
    if node.get("name") in photos:
        return [_convert_photo(photos[node["name"]])]
    style = style or (node["kind"] if node["kind"] in ("strong", "em") else "")
    if "children" not in node:
        return [Span("\n" if node["kind"] == "break" else node.get("text", ""), style)]
    spans = [span for child in node["children"] for span in _list_spans(child, photos, style)]
    hides_address = node["kind"] == "link" and spans != [Span(node["href"], style)]
    return [*spans, Span(f" ({node['href']})")] if hides_address else spans
