"""List the group and the projects that each of a participant's cards led to."""

from collections import defaultdict
from dataclasses import dataclass

from boucle.together.workshops.enums import StepType
from boucle.together.workshops.models import Card, Participant
from boucle.together.workshops.steps.board import Board


@dataclass(frozen=True)
class CardOutcome:
    card: Card
    group: Card | None
    projects: list[Card]


def list_card_outcomes(board: Board, participant: Participant) -> list[CardOutcome]:
    children: dict[int, list[Card]] = defaultdict(list)
    for card in board.cards.values():
        for origin in card.origins.all():
            children[origin.pk].append(card)
    projects = {step.pk for step in board.steps if step.way == StepType.PROJECT}
    outcomes = []
    for card in board.cards.values():
        if card.author_id == participant.pk:
            led_to = [item for item in _list_descendants(board, children, card) if item.step_id in projects]
            group = board.cards.get(card.group_id) if card.group_id else None
            outcomes.append(CardOutcome(card, group, led_to))
    return sorted(outcomes, key=lambda item: (not item.projects, item.card.pk))


def _list_descendants(board: Board, children: dict[int, list[Card]], card: Card) -> list[Card]:
    seen: dict[int, Card] = {card.pk: card}
    stack = [card]
    while stack:
        item = stack.pop()
        for led_to in [*children[item.pk], board.cards.get(item.group_id or 0)]:
            if led_to is not None and led_to.pk not in seen:
                seen[led_to.pk] = led_to
                stack.append(led_to)
    return [item for item in seen.values() if item is not card and not item.is_aside]
