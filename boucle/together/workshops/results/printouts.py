"""Printable PDFs: a step's board on A3, paper ballots, and the facilitator's kit (agenda and blank cards)."""

from pathlib import Path
from typing import Any

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from boucle.foundation.core import text as core_text
from boucle.foundation.core.languages import get_language_code
from boucle.foundation.documents import engine as documents_engine
from boucle.foundation.documents import exports
from boucle.foundation.documents.blocks import (
    Bullet,
    Bullets,
    Document,
    Markdown,
    Paragraph,
    Prose,
    Table,
    group_parts,
)
from boucle.together.workshops.enums import StepType
from boucle.together.workshops.results import report
from boucle.together.workshops.results.result import Result, StepResult

TEMPLATE_DIR = Path(__file__).parents[1] / "templates" / "workshops"


def build_board(result: StepResult) -> Document:
    step = result.step
    items: list[report.Item] = [Prose(Markdown(step.instruction))]
    for entry in filter(None, [result.topic, *result.starting_points] if step.is_writing else []):
        items += [Paragraph(card.full_text, "quote") for card in (entry.card, *entry.members)]
    if step.is_writing and len(step.lanes) > 1 and len(result.rows) == 1:
        cells = result.rows[0].cells
        head = [cell.name for cell in cells]
        row = ["\n\n".join(f"{one.card.number}. {one.card.full_text}" for one in cell.entries) for cell in cells]
        items.append(Table("", head, [row], widths=[1] * len(head), has_row_headers=False, row_height_mm=150))
    else:
        items += report.build_step(result, 2, set())
    if step.type == StepType.SUMMARY:
        items.append(
            Bullets([Bullet(one.table.name, [card.full_text for card in one.key_cards]) for one in result.tables])
        )
    return Document(
        _format_title(result), group_parts(items), layout="board", header=result.board.workshop.contribution.title
    )


def render_ballots_pdf(result: StepResult, url: str) -> bytes:
    dots = result.step.dots
    rule = ngettext("Tick at most %(dots)d box.", "Tick at most %(dots)d boxes, on one line or several.", dots)
    content = {
        "title": _format_title(result),
        "rule": rule % {"dots": dots},
        "boxes": dots,
        "cards": [f"{tally.number}. {tally.card.add_verdict(tally.text)}" for tally in result.count.tallies],
    }
    return _render("ballots.typ", content, url)


def render_kit_pdf(result: Result, url: str) -> bytes:
    workshop = result.board.workshop
    times = iter(report.build_programme(result).rows)
    steps = [
        {
            "title": _format_title(one),
            "time": f"{one.step.minutes} min"
            if one.step.table
            else ", ".join(cell for cell in next(times) if cell not in ("", one.step.title)),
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
        "words": {"join": _("Take part:"), "card": _("One idea per card, readable at two metres.")},
    }
    return _render("kit.typ", content, url)


def _format_title(result: StepResult) -> str:
    step = result.step
    return f"{step.table.name} – {step.title}" if step.table else step.title


def _render(name: str, content: dict[str, Any], url: str) -> bytes:
    content = {"language": get_language_code(), **_apply_spacing(content)}
    return exports.render_pdf(TEMPLATE_DIR / name, content, {"code.svg": documents_engine.render_qr_svg(url).encode()})


def _apply_spacing(value: Any) -> Any:
    """Apply French spacing to a string, or to those of nested lists and dicts."""
    if isinstance(value, dict):
        return {key: _apply_spacing(item) for key, item in value.items()}
    if isinstance(value, list):
        return [_apply_spacing(item) for item in value]
    return core_text.apply_french_spacing(value) if isinstance(value, str) else value
