"""Printable PDFs: a step's board on A3, ballots, and the facilitator's kit."""

from pathlib import Path

from django.utils.translation import get_language
from django.utils.translation import gettext as _

from boucle.foundation.documents import engine as documents_engine
from boucle.foundation.documents import exports
from boucle.together.workshops.models import Step
from boucle.together.workshops.steps.board import Board

MAX_BOXES = 5  # per ballot line
TEMPLATE_DIR = Path(__file__).parents[1] / "templates" / "workshops"


def render_board_pdf(board: Board, step: Step) -> bytes:
    lanes = [{"name": lane.name, "cards": [card.text for card in lane.cards]} for lane in board.list_lanes(step)]
    content = {
        "language": (get_language() or "fr")[:2],
        "title": board.workshop.contribution.title,
        "step": step.title,
        "instruction": documents_engine.to_plain_text(step.instruction),
        "lanes": lanes,
    }
    return exports.render_pdf(TEMPLATE_DIR / "board.typ", content)


def render_ballots_pdf(board: Board, step: Step, url: str) -> bytes:
    """Render a PDF of paper ballots for a dot vote. The facilitator enters their totals as a show of hands."""
    content = {
        "language": (get_language() or "fr")[:2],
        "title": step.title,
        "rule": _("Mark %(dots)d boxes, all on one line if you like.") % {"dots": step.dots},
        "boxes": min(step.dots, MAX_BOXES),
        "cards": [card.text for card in board.list_shown(step)],
    }
    return exports.render_pdf(
        TEMPLATE_DIR / "ballots.typ", content, {"code.svg": documents_engine.render_qr_svg(url).encode()}
    )


def render_kit_pdf(board: Board, url: str) -> bytes:
    steps = [
        {
            "title": step.title,
            "minutes": step.minutes,
            "instruction": documents_engine.to_plain_text(step.instruction),
            "help": documents_engine.to_plain_text(step.help),
        }
        for step in board.steps
    ]
    content = {
        "language": (get_language() or "fr")[:2],
        "title": board.workshop.contribution.title,
        "code": board.workshop.code,
        "address": url,
        "steps": steps,
        "words": {"join": _("Take part"), "minutes": _("min"), "card": _("One idea a card, readable at two metres.")},
    }
    return exports.render_pdf(
        TEMPLATE_DIR / "kit.typ", content, {"code.svg": documents_engine.render_qr_svg(url).encode()}
    )
