"""A consultation's report and method checklist, rendered as a page, PDF or JSON.

Typst builds the PDF from this package's template and bundled fonts, without network access.
"""

from collections.abc import Iterable
from dataclasses import asdict, dataclass
from pathlib import Path
from typing import Any

from django.conf import settings
from django.utils import translation
from django.utils.text import capfirst
from django.utils.translation import gettext as _

from boucle.foundation.core import clock, formatting
from boucle.foundation.documents import engine as documents_engine
from boucle.foundation.documents import exports as documents_exports
from boucle.together.consultations.models import Consultation

TEMPLATE = Path(__file__).parents[1] / "templates" / "consultations" / "report.typ"


class NotReadyError(Exception):
    """The results are still being computed."""


@dataclass(frozen=True)
class Table:
    caption: str
    head: tuple[str, ...]
    rows: tuple[tuple[str, ...], ...]

    @property
    def labelled(self) -> list[list[tuple[str, str]]]:
        return [list(zip(self.head, row, strict=True)) for row in self.rows]


@dataclass(frozen=True)
class File:
    name: str
    path: str


@dataclass(frozen=True)
class Section:
    title: str
    paragraphs: tuple[str, ...] = ()
    table: Table | None = None
    command: str = ""
    files: tuple[File, ...] = ()


@dataclass(frozen=True)
class Line:
    """A line of the method checklist. `said` is its answer, empty if the facilitator must fill it in."""

    topic: str
    said: str


@dataclass(frozen=True)
class Report:
    title: str
    place: str
    method: str
    made_on: str
    reference: str
    sections: tuple[Section, ...]
    checklist_source: str
    checklist: tuple[Line, ...]

    @property
    def filled(self) -> int:
        return sum(bool(line.said) for line in self.checklist)


def build_report(
    consultation: Consultation, sections: Iterable[Section], checklist_source: str, checklist: Iterable[Line]
) -> Report:
    return Report(
        title=consultation.contribution.title,
        place=consultation.contribution.territory.name,
        method=capfirst(consultation.get_method_display()),
        made_on=format_date(clock.now()),
        reference=consultation.contribution.reference,
        sections=tuple(sections),
        checklist_source=checklist_source,
        checklist=tuple(checklist),
    )


def _get_pdf_labels() -> dict[str, str]:
    return {
        "language": (translation.get_language() or "fr")[:2],
        "origin": settings.ORIGIN,
        "checklist": _("Method checklist"),
        "topic": _("Expected report sections"),
        "said": _("What the data say"),
        "unsaid": get_missing_label(),
    }


def get_missing_label() -> str:
    return _("Not in the data: to be completed by the facilitator.")


def render_pdf(report: Report) -> bytes:
    return documents_exports.render_pdf(TEMPLATE, {"report": asdict(report), "words": _get_pdf_labels()})


def format_date(timestamp: Any) -> str:
    return formatting.format_date(timestamp) if timestamp else "–"


def split_paragraphs(text: str) -> tuple[str, ...]:
    return tuple(paragraph for part in text.split("\n\n") if (paragraph := documents_engine.to_plain_text(part)))
