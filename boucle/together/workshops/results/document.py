"""Render a workshop's report as PDF, or as editable OpenDocument text."""

import io
from pathlib import Path
from typing import Any

from django.utils.translation import get_language
from django.utils.translation import gettext as _
from odfdo import Document, Header, List, ListItem, Paragraph

from boucle.foundation.documents import engine as documents_engine
from boucle.foundation.documents import exports
from boucle.together.workshops.results import report
from boucle.together.workshops.steps.board import Board
from boucle.together.workshops.steps.context import DisplayCard

TEMPLATE_DIR = Path(__file__).parents[1] / "templates" / "workshops"


def _build_report_data(board: Board, url: str) -> dict[str, Any]:
    contribution = board.workshop.contribution
    return {
        "language": (get_language() or "fr")[:2],
        "title": contribution.title,
        "text": documents_engine.to_plain_text(contribution.text),
        "address": url,
        "words": {"projects": _("What came out of it"), "lineage": _("Where it comes from")},
        "projects": [_serialize_project(project) for project in report.list_projects(board)],
        "steps": [
            {
                "title": summary.step.title,
                "lanes": [
                    {"name": name, "cards": [_format_card(shown) for shown in cards]} for name, cards in summary.lanes
                ],
            }
            for summary in report.list_step_summaries(board)
        ],
    }


def _serialize_project(project: report.ProjectSummary) -> dict[str, Any]:
    task = project.card.task
    return {
        "title": project.card.text,
        "carrier": f"{task.role} · {task.get_standing_display()}" if task else "",
        "lines": [[str(label), text] for label, text in project.lines],
        "lineage": [[line[0].step.title, " / ".join(card.text for card in line)] for line in project.lineage],
    }


def _format_card(shown: DisplayCard) -> str:
    return f"{shown.card.text} ({shown.tally.dots} ●)" if shown.tally.dots else shown.card.text


def render_pdf(board: Board, url: str) -> bytes:
    return exports.render_pdf(TEMPLATE_DIR / "report.typ", _build_report_data(board, url))


def render_odt(board: Board, url: str) -> bytes:
    content = _build_report_data(board, url)
    document = Document("text")
    document.meta.title, document.meta.language = content["title"], content["language"]
    body = document.body
    body.clear()
    body.append(Header(1, content["title"]))
    body.append(Paragraph(content["text"]))
    body.append(Header(2, content["words"]["projects"]))
    for project in content["projects"]:
        body.append(Header(3, project["title"]))
        if project["carrier"]:
            body.append(Paragraph(project["carrier"]))
        for label, text in project["lines"]:
            body.append(Paragraph(f"{label} {text}"))
        body.append(Paragraph(content["words"]["lineage"]))
        body.append(_build_list([f"{step}: {text}" for step, text in project["lineage"]]))
    for step in content["steps"]:
        body.append(Header(2, step["title"]))
        for lane in step["lanes"]:
            if lane["name"]:
                body.append(Header(3, lane["name"]))
            body.append(_build_list(lane["cards"]))
    body.append(Paragraph(url))
    buffer = io.BytesIO()
    document.save(buffer)
    return buffer.getvalue()


def _build_list(lines: list[str]) -> List:
    odf_list = List()
    for line in lines:
        item = ListItem()
        item.append(Paragraph(line))
        odf_list.append(item)
    return odf_list
