"""Content of a workshop's report: projects with their lineage, then each step's board."""

from dataclasses import dataclass
from typing import Any

from boucle.together.workshops.enums import StepType
from boucle.together.workshops.formats.projects import PROJECT_FIELDS
from boucle.together.workshops.models import Card, Step
from boucle.together.workshops.steps.board import Board
from boucle.together.workshops.steps.context import DisplayCard, build_display_card


@dataclass(frozen=True)
class ProjectSummary:
    card: Card
    lines: list[tuple[Any, str]]
    lineage: list[list[Card]]


@dataclass(frozen=True)
class StepSummary:
    step: Step
    lanes: list[tuple[str, list[DisplayCard]]]

    @property
    def cards(self) -> list[DisplayCard]:
        return [card for _name, cards in self.lanes for card in cards]


def list_projects(board: Board) -> list[ProjectSummary]:
    return [
        ProjectSummary(
            card,
            [(line.label, card.project[line.name]) for line in PROJECT_FIELDS if card.project.get(line.name)],
            board.list_lineage(card)[:-1],
        )
        for step in board.steps
        if step.way == StepType.PROJECT
        for card in board.list_created(step)
    ]


def list_step_summaries(board: Board) -> list[StepSummary]:
    steps = [
        step for step in board.steps if step.began_at is not None and step.way not in (StepType.TALK, StepType.PROJECT)
    ]
    summaries = [
        StepSummary(
            step,
            [
                (lane.name, [build_display_card(board, step, card, None) for card in lane.cards])
                for lane in board.list_lanes(step)
                if lane.cards
            ],
        )
        for step in steps
    ]
    return [summary for summary in summaries if summary.lanes]
