"""Load a workshop's board (its steps, cards and votes) into memory.

It is loaded whole, in a fixed number of queries, because a workshop has a few thousand cards at most.
"""

from collections import defaultdict
from dataclasses import dataclass, field
from functools import cached_property

from boucle.foundation.live import queries as live_queries
from boucle.together.workshops.enums import TYPES_WITH_OWN_CARDS, ConsentAnswer, StepType
from boucle.together.workshops.models import Card, Mark, Participant, Step, Workshop

MAX_SILENT_LISTED = 30


@dataclass
class Lane:
    number: int
    name: str
    cards: list[Card]


@dataclass
class Tally:
    dots: int = 0
    yes: int = 0
    no_objection: int = 0
    objections: list[Mark] = field(default_factory=list)
    places: list[tuple[int, int]] = field(default_factory=list)

    @property
    def is_consensus(self) -> bool:
        return bool(self.yes) and not self.no_objection and not self.objections

    @property
    def is_consent(self) -> bool:
        return bool(self.yes + self.no_objection) and not self.objections


@dataclass
class Board:
    workshop: Workshop
    steps: list[Step]
    cards: dict[int, Card]
    marks: dict[tuple[int, int], list[Mark]]  # by (step id, card id)
    last_event: int  # read before loading, so that later changes arrive as live events

    def find_step(self, number: int) -> Step | None:
        return next((step for step in self.steps if step.number == number), None)

    @property
    def current(self) -> Step | None:
        return self.find_step(self.workshop.step)

    @cached_property
    def members(self) -> dict[int, list[Card]]:
        members: dict[int, list[Card]] = defaultdict(list)
        for card in self.cards.values():
            if card.group_id is not None:
                members[card.group_id].append(card)
        return members

    def list_created(self, step: Step) -> list[Card]:
        """Return the cards created in this step, leaving out empty groups and cards that were set aside."""
        own = [card for card in self.cards.values() if card.step_id == step.pk and not card.is_aside]
        return [card for card in own if step.way != StepType.GROUP or card.pk in self.members]

    def list_inputs(self, step: Step) -> list[Card]:
        source = next((item for item in self.steps if item.pk == step.source_id), None)
        return self.list_outputs(source) if source is not None and source.number < step.number else []

    def list_outputs(self, step: Step) -> list[Card]:
        own = [card for card in self.list_created(step) if card.group_id is None]
        if step.way == StepType.GROUP:
            return own + [card for card in self.list_inputs(step) if card.group_id is None]
        if step.way in TYPES_WITH_OWN_CARDS:
            return own
        inputs = self.list_inputs(step)
        if step.way == StepType.DOTS:
            chosen = [card for card in self.sort_by_dots(step, inputs) if self.tally(step, card).dots]
            return chosen[: step.winner_count]
        if step.way == StepType.CONSENT:
            return [card for card in inputs if not self.tally(step, card).objections]
        return inputs

    def list_shown(self, step: Step) -> list[Card]:
        """Return the cards on the step's board, each group as one card."""
        if step.way == StepType.GROUP:
            return self.list_outputs(step)
        return self.list_created(step) if step.way in TYPES_WITH_OWN_CARDS else self.list_inputs(step)

    def list_lanes(self, step: Step) -> list[Lane]:
        names = step.lanes or [""]
        lanes = [Lane(number, name, []) for number, name in enumerate(names)]
        for card in self.list_shown(step):
            index = card.lane if card.step_id == step.pk and card.lane < len(lanes) else 0
            lanes[index].cards.append(card)
        return lanes

    def sort_by_dots(self, step: Step, cards: list[Card]) -> list[Card]:
        return sorted(cards, key=lambda card: (-self.tally(step, card).dots, card.pk))

    def tally(self, step: Step, card: Card) -> Tally:
        tally = Tally()
        for mark in self.marks.get((step.pk, card.pk), ()):
            if step.way == StepType.DOTS:
                tally.dots += mark.value
            elif step.way == StepType.PLANE and mark.x is not None and mark.y is not None:
                tally.places.append((mark.x, mark.y))
            elif step.way == StepType.CONSENT and mark.value == ConsentAnswer.OBJECTION:
                tally.objections.append(mark)
            elif step.way == StepType.CONSENT:
                tally.yes += mark.value == ConsentAnswer.YES
                tally.no_objection += mark.value == ConsentAnswer.NO_OBJECTION
        return tally

    def list_lineage(self, card: Card) -> list[list[Card]]:
        lineage, generation, seen = [], [card], {card.pk}
        while generation:
            lineage.append(generation)
            sources = [
                source for item in generation for source in [*self.members.get(item.pk, []), *item.origins.all()]
            ]
            generation = [source for source in dict.fromkeys(sources) if source.pk not in seen]
            seen |= {source.pk for source in generation}
        return lineage[::-1]


def load_board(workshop: Workshop) -> Board:
    last_event = live_queries.get_last_event_number(workshop.channel)
    steps = list(workshop.steps.all())
    cards = Card.objects.filter(step__workshop=workshop).select_related("author", "task", "step")
    marks: dict[tuple[int, int], list[Mark]] = defaultdict(list)
    for mark in Mark.objects.filter(step__workshop=workshop).select_related("participant"):
        marks[mark.step_id, mark.card_id].append(mark)
    board = {card.pk: card for card in cards.prefetch_related("origins")}
    return Board(workshop, steps, board, marks, last_event)


def list_nicknames_without_cards(board: Board, step: Step) -> list[str]:
    if step.way not in TYPES_WITH_OWN_CARDS or step.began_at is None:
        return []
    authors = {card.author_id for card in board.cards.values() if card.author_id and card.step_id == step.pk}
    present = Participant.objects.filter(workshop=board.workshop, left_at=None).exclude(pk__in=authors)
    return list(present.values_list("nickname", flat=True)[:MAX_SILENT_LISTED])


def count_present(workshop: Workshop) -> tuple[int, int]:
    """Return the number of participants present in the room and the number present remotely."""
    present = Participant.objects.filter(workshop=workshop, left_at=None).values_list("is_remote", flat=True)
    remote = sum(present)
    return len(present) - remote, remote
