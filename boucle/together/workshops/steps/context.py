"""Template context of a step, shared by the participant, projector and facilitator pages."""

from dataclasses import dataclass
from statistics import median
from typing import Any

from django.urls import reverse

from boucle.foundation.live import queries as live_queries
from boucle.together.workshops.cards import suggestions
from boucle.together.workshops.enums import StepType
from boucle.together.workshops.models import Card, Mark, Participant, Step
from boucle.together.workshops.steps.board import Board, Tally

MAX_DRAWN_DOTS = 30
PLANE_SIZE = 400  # pixels


def _to_pixels(x: int, y: int) -> tuple[int, int]:
    return x * PLANE_SIZE // 100, PLANE_SIZE - y * PLANE_SIZE // 100


@dataclass(frozen=True)
class DisplayCard:
    card: Card
    members: list[Card]
    tally: Tally
    own: Mark | None

    @property
    def dots(self) -> list[int]:
        """The x offset in pixels of each dot to draw, up to MAX_DRAWN_DOTS."""
        return [5 + 11 * number for number in range(min(self.tally.dots, MAX_DRAWN_DOTS))]

    @property
    def dots_width(self) -> int:
        return 11 * len(self.dots)

    @property
    def points(self) -> list[tuple[int, int]]:
        """Participants' placements, in pixels."""
        return [_to_pixels(x, y) for x, y in self.tally.places]

    @property
    def median_position(self) -> tuple[int, int] | None:
        """The median of each axis, from 0 to 100."""
        if not self.tally.places:
            return None
        xs, ys = zip(*self.tally.places, strict=True)
        return round(median(xs)), round(median(ys))

    @property
    def median_point(self) -> tuple[int, int] | None:
        return _to_pixels(*self.median_position) if self.median_position else None


@dataclass(frozen=True)
class DisplayLane:
    number: int
    name: str
    cards: list[DisplayCard]


def build_step_context(board: Board, step: Step | None, participant: Participant | None) -> dict[str, Any]:
    workshop = board.workshop
    context = {
        "steps": board.steps,
        "step": step,
        "live": reverse("live:follow", args=[live_queries.sign_ticket(workshop.channel)]),
        "after": board.last_event,
    }
    if step is None:
        return context
    lanes = [
        DisplayLane(lane.number, lane.name, [build_display_card(board, step, card, participant) for card in lane.cards])
        for lane in board.list_lanes(step)
    ]
    inputs = board.list_inputs(step)
    return context | {
        "proposals": suggestions.suggest_groups(board, step)
        if step.way == StepType.GROUP and participant is None
        else [],
        "lanes": lanes,
        "cards": [card for lane in lanes for card in lane.cards],
        "taken": [] if step.way in (StepType.GROUP, StepType.DOTS, StepType.PLANE, StepType.CONSENT) else inputs,
        "is_current": step.number == workshop.step,
        "is_last": step.number == len(board.steps),
        "seconds": step.get_remaining_seconds(),
        "is_paused": step.seconds_left is not None,
        "answered": len(
            {mark.participant_id for (step_id, _), marks in board.marks.items() if step_id == step.pk for mark in marks}
        ),
        "placed": sum(card.own.value for lane in lanes for card in lane.cards if card.own) if participant else 0,
    }


def build_display_card(board: Board, step: Step, card: Card, participant: Participant | None) -> DisplayCard:
    own = None
    if participant is not None:
        marks = board.marks.get((step.pk, card.pk), [])
        own = next((mark for mark in marks if mark.participant_id == participant.pk), None)
    return DisplayCard(card, board.members.get(card.pk, []), board.tally(step, card), own)
