"""Render report blocks as PDF, or as editable OpenDocument text."""

import io
import re
from pathlib import Path
from typing import Any

from django.utils.translation import get_language
from odfdo import Cell, Document, Element, Frame, Header, List, ListItem, Paragraph, Row, Table
from PIL import Image

from boucle.foundation.core import formatting
from boucle.foundation.core import text as core_text
from boucle.foundation.documents import engine as documents_engine
from boucle.foundation.documents import exports
from boucle.together.workshops.models import Photo
from boucle.together.workshops.results import report
from boucle.together.workshops.results.result import Result

TEMPLATE_DIR = Path(__file__).parents[1] / "templates" / "workshops"
LONG_WORD = re.compile(r"[^ \n]{24,}")
BREAK_EVERY = 6  # characters of a long word
PHOTO_WIDTH_CM = 12


def render_pdf(result: Result, url: str) -> bytes:
    return render_blocks(result.board.workshop.contribution.title, _list_blocks(result, url), paper="a4")


def render_blocks(title: str, blocks: list[report.Block], *, paper: str) -> bytes:
    files = {f"{block.photo.key}.jpg": _convert_photo(block.photo) for block in blocks if block.photo}
    return render_template(
        "report.typ", {"title": title, "paper": paper, "blocks": [_serialize(block) for block in blocks]}, files
    )


def render_template(name: str, content: dict[str, Any], files: dict[str, bytes]) -> bytes:
    return exports.render_pdf(
        TEMPLATE_DIR / name, {"language": (get_language() or "fr")[:2], **_allow_breaks(content)}, files
    )


def render_odt(result: Result, url: str) -> bytes:
    document = Document("text")
    document.meta.title, document.meta.language = result.board.workshop.contribution.title, (get_language() or "fr")[:2]
    document.body.clear()
    document.body.append(Header(1, result.board.workshop.contribution.title))
    for number, block in enumerate(_list_blocks(result, url)):
        if block.kind != "plane":  # skip the chart, because a table with its figures follows
            document.body.append(_build_element(document, block, f"block{number}"))
    buffer = io.BytesIO()
    document.save(buffer)
    return buffer.getvalue()


def _list_blocks(result: Result, url: str) -> list[report.Block]:
    workshop = result.board.workshop
    held_at = workshop.held_at or workshop.opened_at
    day = formatting.format_date(held_at) if held_at else ""
    return [
        report.Block("paragraph", " · ".join(filter(None, [day, workshop.where]))),
        report.Block("markdown", workshop.contribution.text),
        *report.build_report(result),
        report.Block("paragraph", url if workshop.has_public_report else ""),
    ]


def _serialize(block: report.Block) -> dict[str, Any]:
    data = {name: getattr(block, name) for name in ("kind", "text", "level", "items", "head", "rows", "wide")}
    if block.kind == "markdown":
        data["nodes"] = documents_engine.parse_tree(block.text)
    if block.photo is not None:
        data["file"] = f"{block.photo.key}.jpg"
    if block.result is not None:
        data["axes"] = block.result.step.settings
        data["points"] = [{"places": one.places, "median": one.median} for one in block.result.count.tallies]
    return data


def _allow_breaks(value: Any) -> Any:
    """Insert zero-width spaces in long words such as URLs, which would otherwise run off the PDF page.

    Also apply French spacing. `value` may be a string, or nested lists and dicts.
    """
    if isinstance(value, dict):
        return {key: item if key in ("href", "file") else _allow_breaks(item) for key, item in value.items()}
    if isinstance(value, list):
        return [_allow_breaks(item) for item in value]
    if not isinstance(value, str):
        return value
    spaced = core_text.apply_french_spacing(value)
    return LONG_WORD.sub(lambda word: "\u200b".join(re.findall(f".{{1,{BREAK_EVERY}}}", word[0])), spaced)


def _convert_photo(photo: Photo) -> bytes:
    buffer = io.BytesIO()
    with Image.open(io.BytesIO(bytes(photo.image))) as image:
        image.convert("RGB").save(buffer, "JPEG", quality=85)
    return buffer.getvalue()


def _build_element(document: Document, block: report.Block, name: str) -> Element:
    if block.kind == "heading":
        return Header(block.level, block.text)
    if block.kind == "list":
        return _build_list(block.items)
    if block.kind == "table":
        return _build_table(block, name)
    paragraph = Paragraph(documents_engine.to_plain_text(block.text) if block.kind == "markdown" else block.text)
    if block.photo is not None:
        image = io.BytesIO(_convert_photo(block.photo))
        size = (f"{PHOTO_WIDTH_CM}cm", f"{PHOTO_WIDTH_CM * block.photo.height / block.photo.width:.2f}cm")
        paragraph.append(Frame.image_frame(document.add_file(image), size=size, anchor_type="as-char", name=name))
    return paragraph


def _build_list(items: list[list[str]]) -> List:
    odf_list = List()
    for text, *children in items:
        item = ListItem()
        item.append(Paragraph(text))
        if children:
            item.append(_build_list([[child] for child in children]))
        odf_list.append(item)
    return odf_list


def _build_table(block: report.Block, name: str) -> Table:
    table = Table(name)
    for cells in filter(None, [[[title] for title in block.head], *block.rows]):
        row = Row()
        for lines in cells:
            cell = Cell()
            for line in lines:
                cell.append(Paragraph(line))
            row.append_cell(cell)
        table.append_row(row)
    return table
