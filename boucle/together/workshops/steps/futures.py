"""Prospective scenarios: two uncertainties, each with two opposite outcomes, cross into four futures.

The outcomes are the cards of a grid. A future is a model sheet whose origins are one outcome of each uncertainty.
"""

from dataclasses import dataclass
from itertools import product

from django.utils.translation import gettext as _

from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.together.workshops.models import Card, Step
from boucle.together.workshops.steps.board import Board


@dataclass(frozen=True)
class Axis:
    uncertainty: Card
    outcomes: list[Card]


@dataclass(frozen=True)
class Matrix:
    vertical: Axis
    horizontal: Axis
    rows: list[tuple[Card, list[Card]]]  # an outcome of the vertical axis, and its two futures


def find_crossing(board: Board, step: Step) -> Step | None:
    """Return the step that holds the four futures, if it is this step or one of its sources."""
    return next((one for one in [step, *board.list_sources(step)] if one.settings.get("crosses_axes")), None)


def require_axes(board: Board, crossing: Step) -> list[Axis]:
    """Return the two axes that the room has chosen. Raise NotAllowedError, saying what is missing, until it has."""
    chosen = [(grid, card) for grid in board.list_sources(crossing) for card in board.list_inputs(grid)]
    if len(chosen) != 2:
        raise NotAllowedError(_("The four futures need exactly two uncertainties: go back to the vote."))
    chosen.sort(key=lambda pair: pair[1].pk)
    return [Axis(card, [_require_outcome(board, grid, card, lane) for lane in (0, 1)]) for grid, card in chosen]


def load_matrix(board: Board, crossing: Step) -> Matrix | None:
    """Arrange the futures on the axes from which they were made. Return None unless all four are on the board."""
    futures = _index_futures(board, crossing)
    outcomes = sorted({board.cards[pk] for pair in futures for pk in pair}, key=lambda card: card.lane)
    subjects = sorted({card.subject_id for card in outcomes if card.subject_id})
    axes = [Axis(board.cards[pk], [card for card in outcomes if card.subject_id == pk]) for pk in subjects]
    if len(axes) != 2 or _list_pairs(axes) != futures.keys():
        return None
    vertical, horizontal = axes
    rows = [
        (one, [futures[frozenset((one.pk, other.pk))] for other in horizontal.outcomes]) for one in vertical.outcomes
    ]
    return Matrix(vertical, horizontal, rows)


def list_warnings(board: Board) -> list[str]:
    message = _("The axes have changed since the futures were made. Go back to “%(step)s” to make them again.")
    crossings = [step for step in board.steps if step.settings.get("crosses_axes") and _index_futures(board, step)]
    return [message % {"step": step.title} for step in crossings if _is_outdated(board, step)]


def _require_outcome(board: Board, grid: Step, uncertainty: Card, lane: int) -> Card:
    cards = [card for card in board.list_created(grid) if (card.subject_id, card.lane) == (uncertainty.pk, lane)]
    chosen = [card for card in cards if card.is_highlighted] or cards
    if len(chosen) != 1:
        message = _("“%(text)s” needs two opposite outcomes. Where several are proposed, choose one for the axis.")
        raise NotAllowedError(message % {"text": uncertainty.text})
    return chosen[0]


def _index_futures(board: Board, crossing: Step) -> dict[frozenset[int], Card]:
    return {frozenset(board.origins[card.pk]): card for card in board.list_created(crossing) if board.origins[card.pk]}


def _list_pairs(axes: list[Axis]) -> set[frozenset[int]]:
    return {frozenset(card.pk for card in pair) for pair in product(*(axis.outcomes for axis in axes))}


def _is_outdated(board: Board, crossing: Step) -> bool:
    try:
        return _list_pairs(require_axes(board, crossing)) != _index_futures(board, crossing).keys()
    except NotAllowedError:
        return True
