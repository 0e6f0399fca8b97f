"""Give each table of a breakout step a topic: one of the cards that won the preceding vote.

Topics are reassigned if the vote's result is corrected.
"""

from django.utils.translation import gettext as _

from boucle.together.workshops.enums import StepType
from boucle.together.workshops.models import Card, Step, Table, Workshop
from boucle.together.workshops.steps.actions import base
from boucle.together.workshops.steps.board import Board, load_board


def assign_topics(board: Board, breakout: Step) -> None:
    """Give the unassigned winning cards to the tables that need a topic.

    A table needs a topic if it has none, or if its topic is no longer a winner. Tables that have already produced work
    are skipped.
    """
    tables = [
        *_list_tables_with_outdated_topic(board, breakout),
        *(one for one in board.list_tables(breakout) if one.topic_id is None),
    ]
    idle = [table for table in tables if not _has_produced_work(board, table)]
    for table, card in zip(idle, _list_unassigned_cards(board, breakout), strict=False):
        table.topic = card
        table.save(update_fields=["topic"])
        if table.step:
            base.reload_pages(board.workshop, f"table-{table.pk}")
            base.reload_pages(board.workshop, f"step-{breakout.number}")


def reassign_topics(workshop: Workshop) -> None:
    board = load_board(workshop)
    for breakout in _list_breakouts_assigning_topics(board):
        assign_topics(board, breakout)


def list_warnings(board: Board) -> list[str]:
    """Describe where the tables' topics no longer match the result of the vote."""
    warnings = []
    for breakout in _list_breakouts_assigning_topics(board):
        message = _("%(table)s is working on a question that is no longer selected. Change it in “Edit the table”.")
        warnings += [message % {"table": table.name} for table in _list_tables_with_outdated_topic(board, breakout)]
        if any(one.type == StepType.DOTS and board.count(one).has_open_tie for one in board.list_sources(breakout)):
            continue  # until the tie is settled, the selected questions are not known
        leaders = board.list_inputs(breakout)[: len(board.list_tables(breakout))]
        message = _("This question is selected but has no table: %(question)s")
        warnings += [
            message % {"question": card.text} for card in _list_unassigned_cards(board, breakout) if card in leaders
        ]
    return warnings


def _list_breakouts_assigning_topics(board: Board) -> list[Step]:
    return [step for step in board.steps if step.settings.get("deals_topics") and step.began_at]


def _list_tables_with_outdated_topic(board: Board, breakout: Step) -> list[Table]:
    winners = board.list_inputs(breakout)
    return [
        table
        for table in board.list_tables(breakout)
        if table.topic and table.topic.step_id != breakout.pk and table.topic not in winners
    ]


def _list_unassigned_cards(board: Board, breakout: Step) -> list[Card]:
    taken = {table.topic_id for table in board.list_tables(breakout)}
    return [card for card in board.list_inputs(breakout) if card.pk not in taken]


def _has_produced_work(board: Board, table: Table) -> bool:
    """Return whether the table has begun and produced something. Cards prepared beforehand do not count."""
    steps = board.list_steps(table.pk)
    began_at = min((step.began_at for step in steps if step.began_at), default=None)
    return began_at is not None and (
        bool(table.summary)
        or any(card.written_at >= began_at for step in steps for card in board.list_created(step))
        or any(step.marks.exists() or step.photos.exists() for step in steps)
    )
