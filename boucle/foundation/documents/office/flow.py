"""Convert a printable document into a flat list of paragraphs, tables and images, for the docx and ODT writers."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import Any, NamedTuple

from django.utils.translation import gettext as _
from django.utils.translation import pgettext

from boucle.foundation.documents import blocks
from boucle.foundation.documents import engine as documents_engine
from boucle.foundation.documents import pdf as documents_pdf
from boucle.foundation.documents.blocks import Document

MAX_HEADING_LEVEL = 6
IMAGE_WIDTH_CM, IMAGE_HEIGHT_CM = 16, 12
MIN_COLUMN_LENGTH, MAX_COLUMN_LENGTH = 20, 45

Node = dict[str, Any]


class Span(NamedTuple):
    text: str
    style: str = ""  # "strong" or "em"


@dataclass(frozen=True)
class Text:
    spans: Sequence[Span]
    style: str = "Normal"  # or Title, Heading1…, Item, Note, Caption


@dataclass(frozen=True)
class Grid:
    rows: Sequence[Sequence[str]]  # the first is the header

    @property
    def widths(self) -> list[int]:
        longest = [0] * len(self.rows[0])
        for row in self.rows:
            for index, cell in enumerate(row[: len(longest)]):
                longest[index] = max(longest[index], *map(len, cell.split("\n")))
        return [min(max(length, MIN_COLUMN_LENGTH), MAX_COLUMN_LENGTH) for length in longest]


@dataclass(frozen=True)
class Picture:
    png: bytes
    description: str


Item = Text | Grid | Picture
# Each paragraph style's size in points, whether it is bold, and its indent in points.
STYLES = {
    "Normal": (11, False, 0),
    "Title": (26, True, 0),
    "Item": (11, False, 18),
    "Note": (9, False, 0),
    "Caption": (11, True, 0),
    **{f"Heading{level}": (max(12, 20 - 3 * level), True, 0) for level in range(1, MAX_HEADING_LEVEL + 1)},
}


def keeps_with_next(style: str) -> bool:
    """Return whether a paragraph in this style must stay on the same page as the next paragraph."""
    return style not in ("Normal", "Item")


def list_items(paper: Document) -> Iterator[Item]:
    yield Text([Span(paper.title)], "Title")
    yield Text([Span(f"{paper.place} · {paper.state}\n{paper.address}\n"), Span(paper.audience, "strong")])
    for part in paper.parts:
        yield Text([Span(f"{part.number} {part.title}".strip())], f"Heading{min(part.depth, MAX_HEADING_LEVEL)}")
        if note := " · ".join(filter(None, (_("Draft") if part.is_draft else "", part.marks, part.facts))):
            yield Text([Span(note)], "Note")
        for block in part.blocks:
            yield from _convert_block(block)


def _convert_block(block: blocks.Block) -> Iterator[Item]:
    if isinstance(block, blocks.Prose):
        yield from _build_caption(_("For the crisis staff only") if block.is_staff else "")
        yield from _convert_nodes(documents_engine.parse_tree(block.text.source))
    elif isinstance(block, blocks.Table):
        yield from _build_caption(block.caption)
        yield Grid([block.head, *block.rows])
    elif isinstance(block, blocks.Card):
        yield from _build_caption(f"{block.title} · {block.role}")
        if block.trigger:
            yield Text([Span(f"{pgettext('action card', 'Trigger:')} {block.trigger}")])
        for number, step in enumerate(block.steps, start=1):
            yield from _convert_nodes(documents_engine.parse_tree(step.source), f"{number}. ")
    elif isinstance(block, blocks.Message):
        yield from (*_build_caption(f"{block.title} · {block.tags}"), Text([Span(block.text)], "Item"))
    elif isinstance(block, blocks.Directory):
        head = (_("Call order"), _("Function"), pgettext("entry", "Name"), _("Phone and email"))
        yield Grid([head, *(row for each in (*block.chain, *block.others) for row in _list_rows(each, each.rank))])
    elif isinstance(block, blocks.Boxes):
        for index, row in enumerate(block.rows):
            yield from [Text([Span("↓")])] * bool(index)
            yield Grid(list(zip(*row, strict=True)))
    elif isinstance(block, blocks.Drawing):
        yield Picture(documents_pdf.render_drawing_png(block), block.description)


def _build_caption(caption: str) -> list[Text]:
    return [Text([Span(caption)], "Caption")] if caption else []


def _list_rows(person: blocks.Person, rank: str) -> Iterator[Sequence[str]]:
    function = f"{person.function}\n{person.affiliation}".strip()
    yield rank, function, person.name, "\n".join([*person.phones, person.mail]).strip()
    for deputy in person.deputies:
        yield from _list_rows(deputy, _("If nobody answers:"))


def _convert_nodes(nodes: list[Node], marker: str | None = None) -> Iterator[Item]:
    """Convert Markdown blocks to paragraphs and tables.

    For the blocks of a list item, `marker` is the bullet or number to put before the first paragraph.
    """
    for node in nodes:
        kind, children = node["kind"], node.get("children", [])
        if kind in ("bullets", "numbers"):
            for number, item in enumerate(children, start=node.get("start", 1)):
                yield from _convert_nodes(item["children"], "• " if kind == "bullets" else f"{number}. ")
        elif kind == "table":
            texts = [[_list_spans(cell) for cell in row["children"]] for row in children]
            yield Grid([["".join(span.text for span in cell) for cell in row] for row in texts])
        elif kind == "quote":
            yield from _convert_nodes(children, "")
        else:
            spans = _list_spans(node, "strong" if kind == "heading" else "")
            yield Text(spans) if marker is None else Text([Span(marker), *spans], "Item")
        marker = marker and ""


def _list_spans(node: Node, style: str = "") -> list[Span]:
    style = style or (node["kind"] if node["kind"] in ("strong", "em") else "")
    if "children" not in node:
        return [Span("\n" if node["kind"] == "break" else node.get("text", ""), style)]
    spans = [span for child in node["children"] for span in _list_spans(child, style)]
    return [*spans, Span(f" ({node['href']})")] if node["kind"] == "link" else spans
