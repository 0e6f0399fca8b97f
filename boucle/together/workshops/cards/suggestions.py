"""Suggest groups of similar cards for the facilitator to accept or ignore."""

from dataclasses import dataclass

from boucle.foundation.core import text
from boucle.together.workshops.engine import similarity
from boucle.together.workshops.models import Card, Step
from boucle.together.workshops.steps.board import Board

MAX_SUGGESTIONS = 8  # at a time; more appear as these are handled
MAX_COMPARED_CARDS = 1000


@dataclass(frozen=True)
class GroupSuggestion:
    cards: list[Card]
    name: str


def suggest_groups(board: Board, step: Step) -> list[GroupSuggestion]:
    ungrouped = [card for card in board.list_inputs(step) if card.group_id is None][:MAX_COMPARED_CARDS]
    groups = similarity.cluster_texts([card.text for card in ungrouped], text.list_stems)
    return [
        GroupSuggestion([ungrouped[index] for index in group.indexes], group.name) for group in groups[:MAX_SUGGESTIONS]
    ]
