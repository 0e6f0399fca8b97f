"""Convert Markdown (CommonMark 0.31, markdown-it-py and nh3) to safe HTML, text or a tree; draw QR codes."""

import html
import io
import re
from collections.abc import Collection, Mapping
from dataclasses import dataclass
from functools import lru_cache
from typing import Any
from urllib.parse import urlsplit
from xml.etree import ElementTree

import nh3
import segno
from markdown_it import MarkdownIt
from markdown_it.token import Token
from markdown_it.tree import SyntaxTreeNode
from mdit_py_plugins.footnote import footnote_plugin

from boucle.foundation.core.text import shorten

ALLOWED_TAGS = {
    "p",
    "br",
    "strong",
    "em",
    "s",
    "ul",
    "ol",
    "li",
    "a",
    "blockquote",
    "code",
    "pre",
    "hr",
    "h3",
    "h4",
    "h5",
    "h6",
    "sup",
    "section",
    *("table", "thead", "tbody", "tr", "th", "td"),
}
INLINE_TAGS = {"strong", "em", "s", "a", "code"}
# Ids are safe to allow: raw HTML is escaped, so users cannot write one.
ALLOWED_ATTRIBUTES = {
    "a": {"href", "title", "id"},
    "ol": {"start"},
    "li": {"id"},
    "section": {"class"},
    "img": {"src", "alt", "width", "height", "loading"},
}
ALLOWED_SCHEMES = {"http", "https", "mailto", "tel"}
NBSP = "\u00a0"
SPACE_BEFORE_PUNCTUATION = re.compile(r" (?=[;:!?»](?:[\s<]|$))")
BLOCK_END = re.compile(r"</(?:p|li|h[1-6]|blockquote|pre|th|td)>|<br>|<hr>")
FOOTNOTE_MARKER = re.compile(r"<sup>.*?</sup>|\u21a9\ufe0e")  # footnote reference and backlink
HEADING = re.compile(r"<(/?)h([1-6])>")
MARKDOWN_SPECIAL = re.compile(r"([\\`*_\[\]<>#|~])")
HIGHEST_HEADING, DEEPEST_HEADING = 3, 6
TEXT_NODES = {"text": "text", "code_inline": "code", "code_block": "pre", "fence": "pre"}
CONTAINER_NODES = {
    "paragraph": "paragraph",
    "bullet_list": "bullets",
    "list_item": "item",
    "blockquote": "quote",
    "strong": "strong",
    "em": "em",
    "s": "struck",
    "footnote": "item",
    "table": "table",
    "tr": "row",
    "th": "cell",
    "td": "cell",
}
EMPTY_NODES = {"softbreak": "break", "hardbreak": "break", "hr": "rule"}


@dataclass(frozen=True)
class Image:
    url: str
    width: int
    height: int


@lru_cache(maxsize=1)
def _get_parser() -> MarkdownIt:
    """Return the Markdown parser: it escapes raw HTML, and treats a single line feed as a line break."""
    converted = MarkdownIt("commonmark", {"html": False, "breaks": True}).enable(["strikethrough", "table"])
    return converted.use(footnote_plugin)


def render_markdown(text: str, images: Mapping[str, Image] | None = None, key: str = "") -> str:
    """Render Markdown as safe HTML, with French non-breaking spaces. Headings are shifted to start at h3.

    `images` maps the allowed sources to images. Any other image is replaced by its alt text. `key` keeps footnote ids
    unique when a page shows several texts.
    """
    environment = {"docId": key} if key else {}
    tokens = _get_parser().parse(text, environment)
    for token in tokens:
        _resolve_images(token.children or [], images or {})
    rendered = _get_parser().renderer.render(tokens, _get_parser().options, environment)
    highest = min((int(match[2]) for match in HEADING.finditer(rendered)), default=1)
    return _sanitize_html(
        HEADING.sub(lambda match: _shift_heading(match, HIGHEST_HEADING - highest), rendered),
        ALLOWED_TAGS | {"img"} if images else ALLOWED_TAGS,
    )


def _resolve_images(tokens: list[Token], images: Mapping[str, Image]) -> None:
    """Set the URL and size of each allowed image, and replace the other images with their alt text."""
    for token in tokens:
        if token.type != "image":
            continue
        image = images.get(str(token.attrGet("src")))
        if image is None:
            token.type = "text"
            token.tag = ""
            continue
        token.attrSet("src", image.url)
        token.attrs |= {"width": str(image.width), "height": str(image.height), "loading": "lazy"}


def render_markdown_inline(text: str) -> str:
    return _sanitize_html(_get_parser().renderInline(text), INLINE_TAGS)


def escape_markdown(plain: str) -> str:
    return MARKDOWN_SPECIAL.sub(r"\\\1", plain)


def to_plain_text(text: str) -> str:
    bare = nh3.clean(BLOCK_END.sub(" ", FOOTNOTE_MARKER.sub("", render_markdown(text))), tags=set())
    return " ".join(html.unescape(bare).split())


def parse_tree(text: str, images: Collection[str] = ()) -> list[dict[str, Any]]:
    """Parse Markdown into JSON nodes for typesetting; unknown constructs become text.

    Each node has a `kind`, and `text` or `children`. Headings add `level`, ordered lists `start`, links `href`, and
    images listed in `images` their `name`.
    """
    return _convert_nodes(SyntaxTreeNode(_get_parser().parse(text)).children, images)


def _convert_nodes(tree_nodes: list[SyntaxTreeNode], images: Collection[str]) -> list[dict[str, Any]]:
    return [converted for tree_node in tree_nodes for converted in _convert_node(tree_node, images)]


def _convert_node(tree_node: SyntaxTreeNode, images: Collection[str]) -> list[dict[str, Any]]:
    if tree_node.type in TEXT_NODES:
        return [{"kind": TEXT_NODES[tree_node.type], "text": tree_node.content}] if tree_node.content else []
    if tree_node.type in EMPTY_NODES:
        return [{"kind": EMPTY_NODES[tree_node.type]}]
    if tree_node.type == "footnote_ref":
        return [{"kind": "text", "text": f"[{tree_node.meta['id'] + 1}]"}]
    if tree_node.type == "footnote_anchor":
        return []
    children = _convert_nodes(tree_node.children, images)
    if tree_node.type == "image" and tree_node.attrs.get("src") in images:
        return [{"kind": "image", "name": str(tree_node.attrs["src"]), "children": children}]
    if tree_node.type == "footnote_block":
        return [{"kind": "numbers", "start": 1, "children": children}]
    if tree_node.type == "ordered_list":
        return [{"kind": "numbers", "start": int(tree_node.attrs.get("start", 1)), "children": children}]
    if tree_node.type in CONTAINER_NODES:
        return [{"kind": CONTAINER_NODES[tree_node.type], "children": children}]
    if tree_node.type == "heading":
        return [{"kind": "heading", "level": int(tree_node.tag[1]), "children": children}]
    if tree_node.type == "link" and urlsplit(href := str(tree_node.attrs.get("href", ""))).scheme in ALLOWED_SCHEMES:
        return [{"kind": "link", "href": href, "children": children}]
    return children


def summarize(text: str, max_length: int = 160) -> str:
    """Return plain text of at most `max_length` characters, cut between words with `…`."""
    return shorten(to_plain_text(text), max_length)


def _shift_heading(heading: re.Match[str], levels: int) -> str:
    return f"<{heading[1]}h{min(DEEPEST_HEADING, int(heading[2]) + levels)}>"


def _sanitize_html(rendered: str, tags: set[str]) -> str:
    safe = nh3.clean(
        rendered,
        tags=tags,
        attributes=ALLOWED_ATTRIBUTES,
        url_schemes=ALLOWED_SCHEMES,
        link_rel="nofollow noopener",
        strip_comments=True,
    )
    return SPACE_BEFORE_PUNCTUATION.sub(NBSP, safe.replace("« ", f"«{NBSP}"))


@lru_cache(maxsize=64)  # the overview draws the same few at each visit
def build_qr_path(url: str) -> tuple[int, str]:
    """Return a QR code's width in squares, margin included, and its SVG path (ISO/IEC 18004, error correction M)."""
    buffer = io.BytesIO()
    segno.make(url, error="m", micro=False).save(buffer, kind="svg", border=4, xmldecl=False, svgns=False)
    root = ElementTree.fromstring(buffer.getvalue())
    path = next(root.iter("path"))
    return int(root.attrib["width"]), path.attrib["d"]


def render_qr_svg(url: str) -> str:
    side, path = build_qr_path(url)
    box = f'<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 {side} {side}">'
    return f'{box}<path stroke="#000" d="{path}"/></svg>'
