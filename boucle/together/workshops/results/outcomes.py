"""List what became of each card that a participant wrote."""

from collections import defaultdict
from dataclasses import dataclass

from boucle.together.workshops.lineage.queries import PlanChange
from boucle.together.workshops.models import Card, Participant
from boucle.together.workshops.results.result import ProjectSheet, Result


@dataclass(frozen=True)
class CardOutcome:
    card: Card
    group: Card | None
    projects: list[ProjectSheet]
    plan_changes: list[PlanChange]


def list_card_outcomes(result: Result, participant: Participant) -> list[CardOutcome]:
    board = result.board
    projects = defaultdict(list)
    changes = defaultdict(list)
    for sheet in result.projects:
        for card in [sheet.card, *(card for line in sheet.lineage for card in line)]:
            projects[card.pk].append(sheet)
    for change in result.plan_changes:
        for card in (card for line in board.list_lineage(board.cards[change.card.pk]) for card in line):
            changes[card.pk].append(change)
    outcomes = [
        CardOutcome(card, board.cards.get(card.group_id or 0), projects[card.pk], changes[card.pk])
        for card in board.cards.values()
        if card.author_id == participant.pk
    ]
    return sorted(outcomes, key=lambda one: not (one.projects or one.plan_changes))
