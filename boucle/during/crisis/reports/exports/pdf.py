"""Export a report as a PDF. People, the map and decisions come first, then the other texts and what is still open.

An exercise is marked as such on every page.
"""

from collections.abc import Iterator, Sequence

from django.utils.translation import gettext as _

from boucle.during.crisis import queries
from boucle.during.crisis.models import SituationReport
from boucle.during.crisis.phases.queries import describe_phase
from boucle.during.crisis.reports import citations, communes, comparison, crisis_map, sections
from boucle.during.crisis.reports import queries as reports_queries
from boucle.during.crisis.reports.exports import edxl
from boucle.foundation.core import formatting
from boucle.foundation.documents import pdf as documents_pdf
from boucle.foundation.documents.blocks import (
    Document,
    Markdown,
    Part,
    Prose,
    Table,
)


def export_pdf(report: SituationReport) -> bytes:
    return documents_pdf.render_pdf(build_document(report))


def build_document(report: SituationReport) -> Document:
    is_exercise = queries.is_exercise(report.room)
    title = edxl.format_title(report) if report.number else _("Draft of a situation report")
    state, *lines = _build_header_lines(report)
    if is_exercise:
        watermark = _("EXERCISE")
    elif report.number:
        watermark = ""
    else:
        watermark = _("DRAFT")
    return Document(
        title,
        list(_iter_parts(report)),
        place=report.room.situation.territory.name,
        logo=report.room.situation.territory.logo,
        state=state,
        lede="\n".join(lines),
        header=title,
        audience=_("THIS IS AN EXERCISE. None of it is real.") if is_exercise else "",
        watermark=watermark,
    )


def _iter_parts(report: SituationReport) -> Iterator[Part]:
    last = reports_queries.find_last_signed(report.room, report)
    rows = comparison.compare_figures(report, last)
    note = _("Beside each figure: what changed since report %(number)d.") % {"number": last.number or 0} if last else ""
    if people := comparison.list_people_figures(rows):
        yield Part(_("Human impact"), facts=note, blocks=[_build_table("", people)])
    for table in communes.build_tables(rows):
        numbers = (False, *[True] * len(table.head[1:]))
        yield Part(table.title, facts=table.note, blocks=[Table("", table.head, table.rows, numbers)])
    if any(row.figure.is_counter for row in rows):  # a report of an earlier release was signed without a map
        yield from crisis_map.list_public_parts(report.room, report.to_at)
    texts = citations.load_marked_texts(report)
    for section in sorted(sections.SECTIONS, key=lambda each: each.name != "decided"):
        if (text := texts[section.name]).text:
            yield Part(
                str(section.title), facts=_format_unchanged_since(text.since), blocks=[Prose(Markdown(text.text))]
            )
    if groups := comparison.group_figures(row for row in rows if not row.figure.is_counter):
        yield Part(_("Figures"), facts=note, blocks=[_build_table(str(group.title), group.rows) for group in groups])


def _build_table(caption: str, rows: Sequence[comparison.ComparedFigure]) -> Table:
    cells = [(row.label, row.value, row.change) for row in rows]
    return Table(caption, ("", "", ""), cells, (False, True, True), widths=(8, 3, 1), has_row_headers=False)


def _build_header_lines(report: SituationReport) -> list[str]:
    room = report.room
    lines = [_("Figures of %(when)s") % {"when": formatting.format_datetime(report.to_at)}]
    if phase := describe_phase(room, report.to_at):
        lines.append(phase)
    writer = reports_queries.format_member(room, report.written_by, report.written_at)
    if report.signed_by is not None and report.signed_at is not None:
        signer = reports_queries.format_member(room, report.signed_by, report.signed_at)
        lines.append(_("Written by %(writer)s, signed by %(signer)s") % {"writer": writer, "signer": signer})
        if report.override_reason:
            lines.append(_("Signed without independent review."))
    else:
        lines.append(_("Written by %(writer)s, not yet signed") % {"writer": writer})
    if report.next_at:
        lines.append(_("Next report: %(when)s") % {"when": formatting.format_datetime(report.next_at)})
    return lines


def _format_unchanged_since(number: int) -> str:
    return _("unchanged since report %(number)d") % {"number": number} if number else ""
