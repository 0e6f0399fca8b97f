"""Export a workshop's cards as CSV and JSON, with their step, column, group and origins."""

from typing import Any

import orjson

from boucle.foundation.core import csv_writer
from boucle.together.workshops.models import Card
from boucle.together.workshops.steps.board import Board

COLUMNS = ("card", "step", "column", "text", "author", "group", "origins", "dots", "aside", "written_at")


def _list_records(board: Board) -> list[dict[str, Any]]:
    return [_serialize_card(board, card) for card in board.cards.values()]


def _serialize_card(board: Board, card: Card) -> dict[str, Any]:
    step = next(step for step in board.steps if step.pk == card.step_id)
    dots = sum(
        mark.value
        for (_, card_id), marks in board.marks.items()
        if card_id == card.pk
        for mark in marks
        if mark.x is None
    )
    return {
        "card": card.pk,
        "step": step.title,
        "column": step.lanes[card.lane] if card.lane < len(step.lanes) else "",
        "text": card.text,
        "author": card.author.nickname if card.author else "",
        "group": card.group_id,
        "origins": [origin.pk for origin in card.origins.all()],
        "dots": dots,
        "aside": card.is_aside,
        "written_at": card.written_at,
    }


def render_cards_json(board: Board) -> bytes:
    workshop = board.workshop
    content = {
        "workshop": workshop.contribution.reference,
        "title": workshop.contribution.title,
        "cards": _list_records(board),
    }
    return orjson.dumps(content, option=orjson.OPT_INDENT_2)


def render_cards_csv(board: Board) -> bytes:
    rows = ([_format_cell(record[name]) for name in COLUMNS] for record in _list_records(board))
    return b"".join(csv_writer.stream_rows([COLUMNS, *rows]))


def _format_cell(value: Any) -> Any:
    # This export was released with full timestamps and with "True" and "False".
    return value.isoformat() if hasattr(value, "isoformat") else str(value) if isinstance(value, bool) else value
