"""Render a document as PDF. Users' text reaches Typst only as data, and is never evaluated."""

from dataclasses import fields, is_dataclass
from datetime import datetime
from pathlib import Path
from typing import Any

from django.utils import formats, timezone, translation
from django.utils.translation import gettext as _
from django.utils.translation import pgettext

from boucle.foundation.core import clock, formatting
from boucle.foundation.core.icons import render_icon
from boucle.foundation.core.text import apply_french_spacing
from boucle.foundation.documents import engine as documents_engine
from boucle.foundation.documents import exports as documents_exports
from boucle.foundation.documents import registry
from boucle.foundation.documents.blocks import Document, Drawing, Markdown

TYPST_TEMPLATE = Path(__file__).parent / "templates" / "documents" / "document.typ"
ICON_STYLE = 'xmlns="http://www.w3.org/2000/svg" fill="none" stroke="#0b5f58" stroke-width="2" stroke-linecap="round"'


def render_pdf(document: Document) -> bytes:
    logo = registry.load_logo_png()
    content = build_typst_data(document) | {"has_logo": bool(logo)}
    return documents_exports.render_pdf(TYPST_TEMPLATE, content, {"logo.png": logo})


def render_drawing_png(drawn: Drawing) -> bytes:
    return documents_exports.render_png(TYPST_TEMPLATE.with_name("drawing.typ"), {"svg": drawn.svg})


def build_typst_data(document: Document) -> dict[str, Any]:
    qr = document.address and documents_engine.render_qr_svg(document.qr_address or document.address)
    return {
        "paper": {**_serialize_block(document), "address": document.address, "qr": qr},
        "words": _get_static_labels(),
    }


def _serialize_block(value: Any) -> Any:
    if isinstance(value, Markdown):
        return _add_french_spaces(documents_engine.parse_tree(value.source))
    if isinstance(value, Drawing):
        return {"kind": value.kind, **vars(value)}
    if is_dataclass(value) and not isinstance(value, type):
        data = {field.name: _serialize_block(getattr(value, field.name)) for field in fields(value)}
        if data.get("icon"):
            data["icon"] = render_icon(data["icon"]).replace('class="icon"', ICON_STYLE)
        return {"kind": type(value).__name__.lower(), **data}
    if isinstance(value, str):
        return apply_french_spacing(str(value))
    return [_serialize_block(each) for each in value] if isinstance(value, list | tuple) else value


def _add_french_spaces(nodes: list[dict[str, Any]]) -> list[dict[str, Any]]:
    return [
        {
            **node,
            "text": apply_french_spacing(node.get("text", "")),
            "children": _add_french_spaces(node.get("children", [])),
        }
        for node in nodes
    ]


def _get_static_labels() -> dict[str, str]:
    return {
        "language": (translation.get_language() or "fr")[:2],
        "printed": _("Generated on %(moment)s") % {"moment": _format_datetime(clock.now())},
        "contents": _("Contents"),
        "scan": _("The live page, always up to date:"),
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
