"""Export a workshop's cards and vote results as CSV and JSON."""

from collections import defaultdict
from typing import Any

import orjson

from boucle.foundation.core import csv_writer
from boucle.together.workshops.cards import projects
from boucle.together.workshops.enums import StepType
from boucle.together.workshops.models import Card, Step
from boucle.together.workshops.results.result import Result
from boucle.together.workshops.steps.tallies import Tally

COLUMNS = (
    *("card", "step", "column", "text", "author", "group", "origins", "dots", "aside", "written_at"),
    *("table", "subject", "role", "key_point", "owner", "due_on", "x", "y", "number", "delphi"),
)
VOTE_COLUMNS = (
    *("step_number", "step", "table", "method", "closed", "card", "text", "rank", "dots", "paper", "selected", "tied"),
    *("yes", "no_objection", "objections", "verdict", "x", "y", "placements", "number", "version", "electorate"),
)


def render_cards_json(result: Result, *, with_aside: bool) -> bytes:
    contribution = result.board.workshop.contribution
    content = {
        "workshop": contribution.reference,
        "title": contribution.title,
        "cards": _list_cards(result, with_aside),
        "votes": _list_votes(result),
        "tables": [
            {"name": table.name, "topic": table.topic_id, "host": table.host, "summary": table.summary}
            for table in result.board.tables
        ],
    }
    return orjson.dumps(content, option=orjson.OPT_INDENT_2)


def render_cards_csv(result: Result, *, with_aside: bool) -> bytes:
    return _render_csv(COLUMNS, _list_cards(result, with_aside))


def render_votes_csv(result: Result) -> bytes:
    return _render_csv(VOTE_COLUMNS, _list_votes(result))


def _list_cards(result: Result, with_aside: bool) -> list[dict[str, Any]]:
    """Serialize the cards with their vote results. Cards that were set aside are included only if `with_aside`.

    `dots` is a card's total over all dot votes. `x` and `y` are its median position in the latest vote on two axes.
    """
    figures: dict[int, dict[str, Any]] = defaultdict(lambda: {"dots": 0, "x": None, "y": None})
    for vote in result.votes:
        for tally in vote.count.tallies:
            figures[tally.card.pk]["dots"] += tally.dots
            figures[tally.card.pk] |= dict(zip("xy", tally.median or (), strict=False))
    cards = [card for card in result.board.cards.values() if with_aside or not card.is_aside]
    return [_serialize_card(card) | {"origins": result.board.origins[card.pk]} | figures[card.pk] for card in cards]


def _serialize_card(card: Card) -> dict[str, Any]:
    step = card.step
    fields = projects.get_fields(card)
    has_column = step.is_writing and card.lane < len(step.lanes)
    return {
        "card": card.pk,
        "number": card.number,
        "step": step.title,
        "column": step.lanes[card.lane] if has_column else "",
        "text": card.text,
        "author": card.author.nickname if card.author else "",
        "group": card.group_id,
        "aside": card.is_aside,
        "written_at": card.written_at,
        "table": step.table.name if step.table else "",
        "subject": card.subject_id,
        "role": card.role,
        "delphi": card.delphi_verdict,
        "key_point": card.is_highlighted,
        "owner": fields.get("carrier", ""),
        "due_on": fields.get("due_on", ""),
        "sheet": dict(zip(step.lanes, card.sheet, strict=False)) or card.project,
    }


def _list_votes(result: Result) -> list[dict[str, Any]]:
    return [
        dict.fromkeys(VOTE_COLUMNS)
        | {"step_number": vote.step.number, "step": vote.step.title, "method": vote.step.type}
        | {"table": vote.step.table.name if vote.step.table else "", "closed": vote.step.closed_at is not None}
        | {"card": tally.card.pk, "text": tally.text, "number": tally.card.number, "version": tally.wording.version}
        | {"electorate": vote.count.electorate or None}
        | _serialize_figures(vote.step, tally)
        for vote in result.votes
        for tally in vote.count.ranked
    ]


def _serialize_figures(step: Step, tally: Tally) -> dict[str, Any]:
    if step.type == StepType.DOTS:
        return {
            "rank": tally.rank or None,
            "dots": tally.dots,
            "paper": tally.paper,
            "selected": tally.is_chosen,
            "tied": tally.is_tied,
        }
    if step.type == StepType.CONSENT:
        return {
            "yes": tally.yes,
            "no_objection": tally.no_objection,
            "objections": len(tally.objections),
            "verdict": tally.verdict,
        }
    return {
        "placements": len(tally.places),
        "points": sorted(tally.places),
        **dict(zip("xy", tally.median or (), strict=False)),
    }


def _render_csv(columns: tuple[str, ...], records: list[dict[str, Any]]) -> bytes:
    rows = ([_format_cell(record[name]) for name in columns] for record in records)
    return b"".join(csv_writer.stream_rows([columns, *rows]))


def _format_cell(value: Any) -> Any:
    # Keep the released format of this export: full timestamps, and "True" and "False".
    if hasattr(value, "isoformat"):
        return value.isoformat()
    return str(value) if isinstance(value, bool) else value
