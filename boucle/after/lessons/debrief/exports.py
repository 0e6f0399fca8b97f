"""Render an after-action report as PDF or as editable OpenDocument text."""

import io
from dataclasses import asdict
from pathlib import Path

from odfdo import Cell, Document, Header, Paragraph, Row, Table

from boucle.after.lessons.debrief.report import Report, Section
from boucle.foundation.documents import exports as documents_exports

TYPST_TEMPLATE = Path(__file__).parents[1] / "templates" / "lessons" / "debrief" / "report.typ"


def render_pdf(report: Report) -> bytes:
    return documents_exports.render_pdf(TYPST_TEMPLATE, asdict(report))


def render_odt(report: Report) -> bytes:
    document = Document("text")
    document.meta.title, document.meta.language = report.title, report.language
    body = document.body
    body.clear()
    body.append(Header(1, f"{report.exercise_mark} {report.title}".strip()))
    for line in report.lines:
        body.append(Paragraph(line))
    for number, section in enumerate(report.sections, 1):
        body.append(Header(2, section.title))
        for paragraph in section.paragraphs:
            body.append(Paragraph(paragraph))
        if section.rows:
            body.append(_build_table(f"Table{number}", section))
    buffer = io.BytesIO()
    document.save(buffer)
    return buffer.getvalue()


def _build_table(name: str, section: Section) -> Table:
    rows = []
    for texts in (section.head, *section.rows):
        row = Row()
        for text in texts:
            cell = Cell()
            cell.append(Paragraph(text))
            row.append_cell(cell, clone=False)
        rows.append(row)
    table = Table(name)
    table.extend_rows(rows)
    return table
