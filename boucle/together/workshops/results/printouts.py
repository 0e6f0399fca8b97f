"""Printable PDFs: a step's board on A3, paper ballots, and the facilitator's kit (agenda and blank cards)."""

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from boucle.foundation.documents import engine as documents_engine
from boucle.together.workshops.enums import StepType
from boucle.together.workshops.results import document, report
from boucle.together.workshops.results.result import Result, StepResult


def render_board_pdf(result: StepResult) -> bytes:
    step = result.step
    blocks = [report.Block("heading", _format_title(result), 2), report.Block("markdown", step.instruction)]
    if step.is_writing and len(result.inputs) == 1:
        blocks.append(report.Block("quote", result.inputs[0].text))
    if step.is_writing and len(step.lanes) > 1 and len(result.rows) == 1:
        cells = result.rows[0].cells
        rows = [[[entry.card.text for entry in cell.entries] for cell in cells]]
        blocks.append(report.Block("columns", head=[cell.name for cell in cells], rows=rows))
    else:
        blocks += report.build_step(result, 3, set())
    if step.way == StepType.SUMMARY:
        blocks.append(
            report.Block(
                "list", items=[[one.table.name, *(card.text for card in one.key_cards)] for one in result.tables]
            )
        )
    return document.render_blocks(result.board.workshop.contribution.title, blocks, paper="a3")


def render_ballots_pdf(result: StepResult, url: str) -> bytes:
    dots = result.step.dots
    rule = ngettext("Tick at most %(dots)d box.", "Tick at most %(dots)d boxes, on one line or several.", dots)
    content = {
        "title": _format_title(result),
        "rule": rule % {"dots": dots},
        "boxes": dots,
        "cards": [card.text for card in result.inputs],
    }
    return document.render_template("ballots.typ", content, _build_qr_file(url))


def render_kit_pdf(result: Result, url: str) -> bytes:
    workshop = result.board.workshop
    times = iter(report.build_programme(result)[1].rows)
    steps = [
        {
            "title": _format_title(one),
            "time": f"{one.step.minutes} min"
            if one.step.table
            else ", ".join(cell[0] for cell in next(times) if cell[0] not in ("", one.step.title)),
            "instruction": documents_engine.to_plain_text(one.step.instruction),
            "help": documents_engine.to_plain_text(one.step.help),
        }
        for one in result.steps
    ]
    content = {
        "title": workshop.contribution.title,
        "code": workshop.code,
        "address": url,
        "steps": steps,
        "words": {"join": _("Take part"), "card": _("One idea per card, readable at two metres.")},
    }
    return document.render_template("kit.typ", content, _build_qr_file(url))


def _format_title(result: StepResult) -> str:
    step = result.step
    return f"{step.table.name} – {step.title}" if step.table else step.title


def _build_qr_file(url: str) -> dict[str, bytes]:
    return {"code.svg": documents_engine.render_qr_svg(url).encode()}
