"""Export a report as a PDF. Figures about people come first, then the texts, then the other figures.

An exercise is marked as such on every page.
"""

from pathlib import Path
from typing import Any

from django.utils.translation import get_language
from django.utils.translation import gettext as _

from boucle.during.watch import queries
from boucle.during.watch.models import SituationReport
from boucle.during.watch.reports import citations, figures, sections
from boucle.during.watch.reports import queries as reports_queries
from boucle.during.watch.reports.exports import edxl
from boucle.foundation.core import formatting
from boucle.foundation.documents import engine as documents_engine
from boucle.foundation.documents import exports

TEMPLATE = Path(__file__).parents[2] / "templates" / "watch" / "reports" / "report.typ"


def export_pdf(report: SituationReport) -> bytes:
    room, last = report.room, reports_queries.find_last_signed(report.room, report)
    rows = figures.compare_figures(report, last)
    section_texts = citations.load_marked_texts(report)
    content: dict[str, Any] = {
        "language": (get_language() or "fr")[:2],
        "title": edxl.format_title(report) if report.number else _("Draft of a situation report"),
        "place": room.situation.territory.name,
        "lines": _build_header_lines(report),
        "trial": _("THIS IS AN EXERCISE. None of it is real.") if queries.is_exercise(room) else "",
        "mark": _("EXERCISE") if queries.is_exercise(room) else "" if report.number else _("DRAFT"),
        "sections": [
            {
                "title": str(section.title),
                "since": _format_unchanged_since(section_texts[section.name].since),
                "text": documents_engine.parse_tree(section_texts[section.name].text),
            }
            for section in sections.SECTIONS
            if section_texts[section.name].text
        ],
        "people": [[row.label, row.value, row.change] for row in figures.list_people_figures(rows)],
        "groups": [
            {"title": str(group.title), "rows": [[row.label, row.value, row.change] for row in group.rows]}
            for group in figures.group_figures(rows)
        ],
        "words": {
            "people": _("Human impact"),
            "figures": _("Figures"),
            "compared": _("Beside each figure: what changed since report %(number)d.") % {"number": last.number or 0}
            if last
            else "",
        },
    }
    return exports.render_pdf(TEMPLATE, content)


def _build_header_lines(report: SituationReport) -> list[str]:
    room = report.room
    lines = [_("Figures of %(when)s") % {"when": formatting.format_datetime(report.to_at)}]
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
