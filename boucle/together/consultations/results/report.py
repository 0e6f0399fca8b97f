"""A consultation's report and method checklist, rendered as a page, PDF or JSON."""

import re
from collections.abc import Iterable, Iterator
from dataclasses import asdict, dataclass, replace
from typing import Any

from django.conf import settings
from django.utils.text import capfirst
from django.utils.translation import gettext as _

from boucle.foundation.core import clock, formatting
from boucle.foundation.documents import engine as documents_engine
from boucle.foundation.documents.blocks import (
    Block,
    Document,
    Markdown,
    Paragraph,
    Part,
    Prose,
    Table,
)
from boucle.together.consultations.models import Consultation

FIGURE = re.compile(r"[\W\d]{0,16}")
TABLE_KEYS = ("caption", "head", "rows")


class NotReadyError(Exception):
    """The results are still being computed."""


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
    """A line of the method checklist. `said` is its answer; a line without one is only in the JSON."""

    topic: str
    said: str = ""  # a key of the released JSON
    key: str = ""  # in `Consultation.method_notes`, if the data cannot give the answer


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
    def answered(self) -> list[Line]:
        return [line for line in self.checklist if line.said]

    @property
    def checklist_note(self) -> str:
        """The standard, and how much of it is answered, since the other lines are left out."""
        values = {"filled": len(self.answered), "total": len(self.checklist)}
        return f"{self.checklist_source} " + _("Topics documented: %(filled)d of %(total)d.") % values


def build_report(
    consultation: Consultation, sections: Iterable[Section], checklist_source: str, checklist: Iterable[Line]
) -> Report:
    notes = consultation.method_notes or {}
    return Report(
        title=consultation.contribution.title,
        place=consultation.contribution.territory.name,
        method=capfirst(consultation.get_method_display()),
        made_on=format_date(clock.now()),
        reference=consultation.contribution.reference,
        sections=tuple(sections),
        checklist_source=checklist_source,
        checklist=tuple(replace(line, said=line.said or notes.get(line.key, "")) for line in checklist),
    )


def serialize_report(report: Report) -> dict[str, Any]:
    """Return the published JSON, which says nothing of a table's layout."""
    data = asdict(report)
    for section in data["sections"]:
        section["table"] = section["table"] and {key: section["table"][key] for key in TABLE_KEYS}
    return data


def build_document(report: Report) -> Document:
    rows = [(line.topic, line.said) for line in report.answered]
    checklist = Table("", (_("Expected report sections"), _("In this consultation")), rows, widths=(2, 3))
    parts = [Part(section.title, blocks=list(_iter_blocks(section))) for section in report.sections]
    parts.append(Part(_("Method checklist"), blocks=[Paragraph(report.checklist_note), checklist]))
    return Document(
        report.title, parts, place=report.place, state=report.method, header=f"{report.title} · {report.reference}"
    )


def _iter_blocks(section: Section) -> Iterator[Block]:
    yield from map(Paragraph, section.paragraphs)
    if table := section.table:
        numbers = [at > 0 and all(FIGURE.fullmatch(row[at]) for row in table.rows) for at in range(len(table.head))]
        yield replace(table, numbers=numbers, has_row_headers=False)
    if section.command:
        yield Paragraph(section.command, "code")
    if section.files:
        links = (
            f"- {documents_engine.escape_markdown(each.name)} · <{settings.ORIGIN}{each.path}>"
            for each in section.files
        )
        yield Prose(Markdown("\n".join(links)))


def format_date(timestamp: Any) -> str:
    return formatting.format_date(timestamp) if timestamp else "–"


def split_paragraphs(text: str) -> tuple[str, ...]:
    return tuple(paragraph for part in text.split("\n\n") if (paragraph := documents_engine.to_plain_text(part)))
