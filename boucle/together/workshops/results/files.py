"""The cards of a workshop as CSV and JSON: all that was written, with its step, column, group and origins."""

from typing import Any

import orjson

from boucle.foundation.core import csv_writer
from boucle.together.workshops.models import Card
from boucle.together.workshops.steps.board import Board

COLUMNS = ("card", "step", "column", "text", "author", "group", "origins", "dots", "aside", "written_at")


def list_records(whole: Board) -> list[dict[str, Any]]:
    return [record_card(whole, card) for card in whole.cards.values()]


def record_card(whole: Board, card: Card) -> dict[str, Any]:
    step = next(step for step in whole.steps if step.pk == card.step_id)
    dots = sum(
        mark.value for (_, on), marks in whole.marks.items() if on == card.pk for mark in marks if mark.x is None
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


def write_cards_json(whole: Board) -> bytes:
    workshop = whole.workshop
    content = {
        "workshop": workshop.contribution.reference,
        "title": workshop.contribution.title,
        "cards": list_records(whole),
    }
    return orjson.dumps(content, option=orjson.OPT_INDENT_2)


def write_cards_csv(whole: Board) -> bytes:
    rows = ([write_cell(record[name]) for name in COLUMNS] for record in list_records(whole))
    return b"".join(csv_writer.stream_rows([COLUMNS, *rows]))


def write_cell(value: Any) -> Any:
    # This export was released with full timestamps and with "True" and "False".
    return value.isoformat() if hasattr(value, "isoformat") else str(value) if isinstance(value, bool) else value
