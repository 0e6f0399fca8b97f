"""Render a publication as editable OpenDocument text (ISO/IEC 26300)."""

import io
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from odfdo import Document, Element, Frame, Header, Link, List, ListItem, Paragraph, Span, Style, Table

from boucle.after.library.articles import images
from boucle.after.library.engine.booklet import Booklet, Figure
from boucle.foundation.documents import engine as documents_engine

INLINE_STYLES = {"strong": "Strong", "em": "Emphasis"}
CM_PER_PIXEL, MAX_IMAGE_WIDTH_CM = 2.54 / 150, 16.0
CHAPTER_LEVEL = 2  # Markdown headings start one level below


def render_odt(booklet: Booklet) -> bytes:
    document = Document("text")
    document.meta.title = booklet.title
    document.meta.language = booklet.language
    for style in (Style("text", name="Strong", bold=True), Style("text", name="Emphasis", italic=True)):
        document.insert_style(style)
    renderer = OdtRenderer(_embed_images(document, booklet))
    body = document.body
    body.clear()
    body.append(Header(1, booklet.title))
    body.append(Paragraph(booklet.subtitle))
    for chapter in booklet.chapters:
        body.append(Header(CHAPTER_LEVEL, chapter.title))
        for element in renderer.render_blocks(documents_engine.parse_tree(chapter.text, booklet.figures_by_name)):
            body.append(element)
    body.append(Paragraph(f"{booklet.licence} · {booklet.address}"))
    buffer = io.BytesIO()
    document.save(buffer)
    return buffer.getvalue()


def _embed_images(document: Document, booklet: Booklet) -> dict[str, "EmbeddedImage"]:
    files = images.load_jpegs(booklet)
    return {
        figure.name: EmbeddedImage(figure, document.add_file(io.BytesIO(files[figure.file])))
        for figure in booklet.figures
    }


@dataclass(frozen=True)
class EmbeddedImage:
    figure: Figure
    uri: str

    def build_frame(self) -> Frame:
        width = min(self.figure.width * CM_PER_PIXEL, MAX_IMAGE_WIDTH_CM)
        height = width * self.figure.height / self.figure.width
        result = Frame.image_frame(self.uri, size=(f"{width:.2f}cm", f"{height:.2f}cm"), anchor_type="as-char")
        described = Element.from_tag("svg:desc")
        described.text = self.figure.description
        result.append(described)
        return result


@dataclass(frozen=True)
class OdtRenderer:
    images: Mapping[str, EmbeddedImage]

    def render_blocks(self, nodes: list[dict[str, Any]]) -> list[Element]:
        return [result for node in nodes for result in self.render_block(node)]

    def render_block(self, node: dict[str, Any]) -> list[Element]:
        kind = node["kind"]
        if kind == "heading":
            return [Header(node["level"], _get_node_text(node))]
        if kind in ("bullets", "numbers"):
            return [self.render_list(node)]
        if kind == "table":
            table = Table(f"table{id(node)}")
            table.set_values([[_get_node_text(cell) for cell in row["children"]] for row in node["children"]])
            return [table]
        if kind == "quote":
            return self.render_blocks(node["children"])
        if kind == "rule":
            return []
        return [self.render_paragraph(node)]

    def render_list(self, node: dict[str, Any]) -> Element:
        result = List()
        for item in node["children"]:
            list_item = ListItem()
            for element in self.render_blocks(item["children"]):
                list_item.append(element)
            result.append(list_item)
        return result

    def render_paragraph(self, node: dict[str, Any]) -> Element:
        result = Paragraph()
        for each in node.get("children") or [node]:
            self.append_inline(result, each)
        return result

    def append_inline(self, into: Element, node: dict[str, Any]) -> None:
        kind = node["kind"]
        if kind == "image":
            into.append(self.images[node["name"]].build_frame())
        elif kind == "break":
            into.append(Element.from_tag("text:line-break"))
        elif kind == "link":
            into.append(Link(node["href"], text=_get_node_text(node)))
        elif kind in INLINE_STYLES:
            into.append(Span(_get_node_text(node), style=INLINE_STYLES[kind]))
        elif "children" in node:
            for each in node["children"]:
                self.append_inline(into, each)
        else:
            into.append(node.get("text", ""))


def _get_node_text(node: dict[str, Any]) -> str:
    return str(node.get("text", "")) + "".join(_get_node_text(each) for each in node.get("children", []))
