"""Suggest groups of cards, either duplicates or cards on one theme, for the facilitator to accept or ignore."""

from dataclasses import dataclass

import numpy as np

from boucle.commons.search.fulltext import related
from boucle.foundation.core import text
from boucle.together.workshops.engine import similarity, themes
from boucle.together.workshops.models import Card, Step
from boucle.together.workshops.steps.board import Board

MAX_SUGGESTIONS = 8  # for themes and for duplicates separately
MAX_COMPARED_CARDS = 1000


@dataclass(frozen=True)
class GroupSuggestion:
    cards: list[Card]
    name: str
    is_theme: bool  # False: the cards seem to be duplicates


def suggest_groups(board: Board, step: Step) -> list[GroupSuggestion]:
    cards = [card for card in board.list_shown(step) if card.step_id != step.pk][:MAX_COMPARED_CARDS]
    texts = [card.text for card in cards]
    model = related.get_model() if texts else None
    vectors = None if model is None else np.asarray(model.encode(texts), dtype=np.float64)
    groups_by_is_theme = {
        True: themes.find_themes(texts, text.list_stems, vectors),
        False: similarity.cluster_texts(texts, text.list_stems),
    }
    return [
        GroupSuggestion([cards[index] for index in group.indexes], group.name, is_theme)
        for is_theme, groups in groups_by_is_theme.items()
        for group in groups[:MAX_SUGGESTIONS]
    ]
