"""Render a document as PDF. Users' text reaches Typst only as data, and is never evaluated."""

from dataclasses import fields, is_dataclass
from datetime import datetime
from pathlib import Path
from typing import Any

from django.utils import formats, timezone
from django.utils.translation import gettext as _
from django.utils.translation import pgettext

from boucle.foundation.core import clock, formatting
from boucle.foundation.core.icons import render_icon
from boucle.foundation.core.languages import get_language_code
from boucle.foundation.core.text import apply_french_spacing
from boucle.foundation.documents import engine as documents_engine
from boucle.foundation.documents import exports as documents_exports
from boucle.foundation.documents import registry
from boucle.foundation.documents.blocks import Document, Drawing, Markdown, Photo

TYPST_TEMPLATE = Path(__file__).parent / "templates" / "documents" / "document.typ"
ICON_STYLE = 'xmlns="http://www.w3.org/2000/svg" fill="none" stroke="#0b5f58" stroke-width="2" stroke-linecap="round"'


def render_pdf(document: Document) -> bytes:
    logo = registry.load_logo_png(document.logo)
    files = {"logo.png": logo}
    content = build_typst_data(document, files) | {"has_logo": bool(logo)}
    return documents_exports.render_pdf(TYPST_TEMPLATE, content, files)


def render_svg_png(svg: str, width_cm: float) -> bytes:
    # Small drawings are enlarged, to stay sharp in print.
    return documents_exports.render_png(TYPST_TEMPLATE.with_name("drawing.typ"), {"svg": svg, "cm": max(width_cm, 8)})


def render_icon_svg(name: str) -> str:
    return render_icon(name).replace('class="icon"', ICON_STYLE)


def build_typst_data(document: Document, files: dict[str, bytes] | None = None) -> dict[str, Any]:
    """Return the template's content, and add the photos that it names to `files`."""
    qr = document.address and documents_engine.render_qr_svg(document.qr_address or document.address)
    return {
        "paper": {**_serialize_block(document, {} if files is None else files), "address": document.address, "qr": qr},
        "words": _get_static_labels(),
    }


def _serialize_block(value: Any, files: dict[str, bytes]) -> Any:
    if isinstance(value, str):
        return apply_french_spacing(str(value))
    if isinstance(value, Markdown):
        return _serialize_nodes(documents_engine.parse_tree(value.source, value.photos), value, files)
    if isinstance(value, Drawing):
        return {"kind": "drawing", **{field.name: getattr(value, field.name) for field in fields(Drawing)}}
    if isinstance(value, Photo):
        name = f"{len(files)}.jpg"
        files[name] = value.load_jpeg()
        return {"kind": "photo", "file": name, "cm": value.width_cm, "description": value.description}
    if is_dataclass(value) and not isinstance(value, type):
        data = {field.name: _serialize_block(getattr(value, field.name), files) for field in fields(value)}
        if data.get("icon"):
            data["icon"] = render_icon_svg(data["icon"])
        return {"kind": type(value).__name__.lower(), **data}
    return [_serialize_block(each, files) for each in value] if isinstance(value, list | tuple) else value


def _serialize_nodes(nodes: list[dict[str, Any]], text: Markdown, files: dict[str, bytes]) -> list[dict[str, Any]]:
    return [
        _serialize_block(text.photos[node["name"]], files)
        if node["kind"] == "image"
        else {
            **node,
            "text": apply_french_spacing(node.get("text", "")),
            "children": _serialize_nodes(node.get("children", []), text, files),
        }
        for node in nodes
    ]


def _get_static_labels() -> dict[str, str]:
    return {
        "language": get_language_code(),
        "printed": _("Generated on %(moment)s") % {"moment": _format_datetime(clock.now())},
        "contents": _("Contents"),
        "scan": _("The live page, always up to date:"),
        "more": _("Not printed, see the site:"),
        "draft": _("Draft"),
        "staff_text": _("For the crisis staff only"),
        "unanswered": _("If nobody answers:"),
        "first": _("To call first, in this order"),
        "others": _("Other numbers"),
        "begins": pgettext("action card", "Trigger:"),
        "nothing": _("No content yet."),
        "signature": _("Done by, at:"),
    }


def _format_datetime(at: datetime) -> str:
    return f"{formatting.format_date(at)}, {formats.date_format(timezone.localtime(at), 'H:i')}"
