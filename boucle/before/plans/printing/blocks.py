"""Document blocks, rendered by Typst as a PDF or by a template as the offline page.

User input reaches Typst only as data (Markdown as a tree, lines as strings) and is never evaluated.
"""

import base64
from collections.abc import Sequence
from dataclasses import dataclass, fields, is_dataclass
from datetime import datetime
from pathlib import Path
from typing import Any
from urllib.parse import quote

from django.conf import settings
from django.urls import reverse
from django.utils import formats, timezone, translation
from django.utils.translation import gettext as _
from django.utils.translation import pgettext

from boucle.before.plans import queries
from boucle.before.plans.models import Plan
from boucle.foundation.core import clock, formatting
from boucle.foundation.core.text import apply_french_spacing
from boucle.foundation.documents import engine as documents_engine
from boucle.foundation.documents import exports as documents_exports

TYPST_TEMPLATE = Path(__file__).parents[1] / "templates" / "plans" / "paper" / "paper.typ"


@dataclass(frozen=True)
class Markdown:
    source: str


class BaseBlock:
    """Base class of document blocks. Typst and the templates dispatch on `kind`, the lowercased class name."""

    @property
    def kind(self) -> str:
        return type(self).__name__.lower()


@dataclass(frozen=True)
class Prose(BaseBlock):
    text: Markdown
    is_staff: bool = False  # rendered in its own box


@dataclass(frozen=True)
class Table(BaseBlock):
    """A table whose first column holds row headers. `numbers` flags the right-aligned columns."""

    caption: str
    head: Sequence[str]
    rows: Sequence[Sequence[str]]
    numbers: Sequence[bool] = ()
    is_ticked: bool = False  # a checkbox before each row

    @property
    def labelled_rows(self) -> list[list[tuple[str, str]]]:
        return [list(zip(self.head, row, strict=True)) for row in self.rows]


@dataclass(frozen=True)
class Card(BaseBlock):
    title: str
    role: str
    trigger: str
    steps: Sequence[Markdown]


@dataclass(frozen=True)
class Message(BaseBlock):
    title: str
    tags: str  # channel, hazard, language
    text: str


@dataclass(frozen=True)
class Person:
    rank: str
    function: str
    affiliation: str  # organisation, discipline
    name: str
    phones: Sequence[str]
    mail: str = ""
    deputies: Sequence["Person"] = ()


@dataclass(frozen=True)
class Directory(BaseBlock):
    """A phone directory block. `chain` lists the people to call first, in order."""

    chain: Sequence[Person]
    others: Sequence[Person]


@dataclass(frozen=True)
class Lines(BaseBlock):
    """Blank ruled lines, to write on by hand."""

    count: int


@dataclass(frozen=True)
class Map(BaseBlock):
    svg: str
    description: str

    @property
    def data_url(self) -> str:
        return f"data:image/svg+xml;base64,{base64.b64encode(self.svg.encode()).decode()}"


Block = Prose | Table | Card | Message | Directory | Lines | Map


@dataclass(frozen=True)
class Part:
    title: str
    number: str = ""
    depth: int = 1
    marks: str = ""  # hazard, phase, role
    facts: str = ""  # responsible service, review date, revision
    blocks: Sequence[Block] = ()
    is_draft: bool = False
    begins_page: bool = False


@dataclass(frozen=True)
class Paper:
    """A whole printable document. `url` is the address of its online version.

    `layout` is "plan" (with a cover and a table of contents), "pages", "card" or "form".
    """

    layout: str
    title: str
    plan: str
    place: str
    is_staff: bool
    url: str
    state: str  # "Plan as of <date>"
    parts: Sequence[Part]
    lede: str = ""

    @property
    def audience(self) -> str:
        return _("For the crisis staff: do not publish") if self.is_staff else _("Public version")

    @property
    def address(self) -> str:
        return f"{settings.ORIGIN}{self.url}"

    @property
    def qr_address(self) -> str:
        """Return the URL for the QR code. A staff copy links to the sign-in page, because visitors get a 404."""
        return (
            f"{settings.ORIGIN}{reverse(settings.LOGIN_URL)}?next={quote(self.url)}" if self.is_staff else self.address
        )


def render_pdf(document: Paper) -> bytes:
    return documents_exports.render_pdf(TYPST_TEMPLATE, build_typst_data(document))


def render_map_png(drawn: Map) -> bytes:
    return documents_exports.render_png(TYPST_TEMPLATE.with_name("map.typ"), {"svg": drawn.svg})


def build_typst_data(document: Paper) -> dict[str, Any]:
    extras = {"audience": document.audience, "address": document.address}
    return {
        "paper": {**_serialize_block(document), **extras, "qr": documents_engine.render_qr_svg(document.qr_address)},
        "words": _get_static_labels(),
    }


def _serialize_block(value: Any) -> Any:
    if isinstance(value, Markdown):
        return _add_french_spaces(documents_engine.parse_tree(value.source))
    if isinstance(value, Map):
        return {"kind": value.kind, "svg": value.svg, "description": value.description}
    if is_dataclass(value) and not isinstance(value, type):
        data = {field.name: _serialize_block(getattr(value, field.name)) for field in fields(value)}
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


def get_document_metadata(plan: Plan, *, is_staff: bool, at: datetime | None, url: str = "") -> dict[str, Any]:
    return {
        "plan": plan.name,
        "place": plan.territory.name,
        "is_staff": is_staff,
        "url": url or queries.build_plan_url(plan),
        "state": _("Plan as of %(day)s") % {"day": formatting.format_date(at)} if at else _("Plan in preparation"),
    }
