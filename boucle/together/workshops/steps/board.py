"""Load a workshop's board (its steps, tables, cards and votes) into memory.

It is loaded whole, in a fixed number of queries, because a workshop has a few thousand cards at most.
"""

from collections import defaultdict
from dataclasses import dataclass, field
from functools import cached_property

from django.db.models import Q

from boucle.foundation.live import queries as live_queries
from boucle.together.workshops.enums import TYPES_WITH_OWN_CARDS, StepType
from boucle.together.workshops.models import (
    Card,
    LateObjection,
    Mark,
    Participant,
    Photo,
    Seat,
    Step,
    Table,
    Wording,
    Workshop,
)
from boucle.together.workshops.steps import tallies


@dataclass
class Board:
    workshop: Workshop
    last_event: int  # read before the rows, so that later changes arrive as live events
    only_table: int | None = None  # if set, the cards and votes of other tables are not loaded
    _counts: dict[int, tallies.Count] = field(default_factory=dict)
    _outputs: dict[int, list[Card]] = field(default_factory=dict)

    @cached_property
    def steps(self) -> list[Step]:
        """All steps in programme order. The steps of each table come after its breakout step."""
        steps = list(self.workshop.steps.select_related("table__breakout"))
        return sorted(
            steps,
            key=lambda step: (
                (step.table.breakout.position, step.table.pk, step.position) if step.table else (step.position, 0, 0)
            ),
        )

    @cached_property
    def tables(self) -> list[Table]:
        if all(step.type != StepType.BREAKOUT for step in self.steps):
            return []
        return list(
            Table.objects.filter(breakout__workshop=self.workshop).select_related("rapporteur", "topic", "breakout")
        )

    @cached_property
    def cards(self) -> dict[int, Card]:
        """All cards by id, including those set aside."""
        steps = {step.pk: step for step in self.steps}
        rows = Card.objects.filter(self._scope, step__in=list(steps)).select_related("author", "task")
        for card in rows:
            card.step = steps[card.step_id]
        return {card.pk: card for card in rows}

    @cached_property
    def origins(self) -> dict[int, list[int]]:
        origins = defaultdict(list)
        links = Card.origins.through.objects.filter(from_card__step__workshop=self.workshop).order_by("pk")
        for card_id, origin_id in links.values_list("from_card", "to_card"):
            origins[card_id].append(origin_id)
        return origins

    @cached_property
    def people(self) -> list[Participant]:
        return list(self.workshop.participants.all())

    @cached_property
    def seats(self) -> dict[int, set[int]]:
        """The participants' ids by table id."""
        seats = defaultdict(set)
        for table_id, participant_id in Seat.objects.filter(breakout__workshop=self.workshop).values_list(
            "table", "participant"
        ):
            seats[table_id].add(participant_id)
        return seats

    @cached_property
    def photos(self) -> list[Photo]:
        photos = Photo.objects.filter(step__workshop=self.workshop).exclude(card__is_aside=True)
        return list(photos.defer("image"))

    @cached_property
    def late_objections(self) -> list[LateObjection]:
        steps = [step for step in self._closed_consents if step.progress.get("has_late_objections", True)]
        return list(LateObjection.objects.filter(step__in=steps).select_related("step", "card", "participant"))

    @cached_property
    def verdicts(self) -> dict[int, tallies.Tally]:
        """By card id, the last closed consent vote in which somebody answered on the card or its group."""
        rows = [tally for step in self._closed_consents for tally in self.count(step).tallies if tally.verdict]
        return {card.pk: tally for tally in rows for card in [tally.card, *self.list_members(tally.card)]}

    @property
    def current(self) -> Step | None:
        return self.find_step(self.workshop.step)

    def find_step(self, number: int) -> Step | None:
        return next((step for step in self.steps if step.number == number), None)

    def find_table(self, table_id: int | None) -> Table | None:
        return next((table for table in self.tables if table.pk == table_id), None)

    def find_topic(self, table: Table, before: Step | None = None) -> Card | None:
        """Return a table's question, as reworded so far or before a step: the wording chosen, or else the latest."""
        topic = self._find_rewording(table, before) or table.topic
        return topic if topic and not topic.is_aside else None

    def list_rewording_steps(self, table: Table, before: Step | None = None) -> list[Step]:
        steps = self.steps[: self.steps.index(before)] if before else self.steps
        return [step for step in steps if step.table_id == table.pk and step.sets_topic and step.began_at]

    def list_steps(self, table_id: int | None = None) -> list[Step]:
        """Return the programme of a table, or of the plenary."""
        return [step for step in self.steps if step.table_id == table_id]

    def list_tables(self, step: Step) -> list[Table]:
        """Return the tables of `step` if it is a breakout step, or else of the last breakout step before it."""
        before = [one.pk for one in self.steps[: self.steps.index(step) + 1] if one.type == StepType.BREAKOUT]
        return [table for table in self.tables if table.breakout_id in before[-1:]]

    def list_present(self, table_id: int | None = None) -> list[Participant]:
        present = [person for person in self.people if person.left_at is None]
        return [person for person in present if person.pk in self.seats[table_id]] if table_id else present

    def is_current(self, step: Step) -> bool:
        if step.table is not None:
            return step.table.step == step.number and step.table.breakout.number == self.workshop.step
        return step.number == self.workshop.step

    def list_created(self, step: Step) -> list[Card]:
        """Return the cards created in this step, leaving out those that were set aside."""
        return self._by_step[step.pk]

    def list_sources(self, step: Step) -> list[Step]:
        earlier = self.steps[: self.steps.index(step)]
        return [one for one in earlier if one.pk == step.source_id or one.number in step.other_sources]

    def list_inputs(self, step: Step) -> list[Card]:
        """Return the cards that a step works on: the outputs of its source steps.

        A table's step may have the enclosing breakout step as its source. It then works on the table's topic card. If
        the table has no topic, or if the step compares models, it works on the breakout step's inputs instead.
        """
        if step.type == StepType.CONSENT and step.closed_at and "ballot" in step.progress:
            return [card for pk in step.progress["ballot"] if (card := self.cards.get(pk)) and not card.is_aside]
        cards: list[Card] = []
        for source in self.list_sources(step):
            if step.table is None or source.pk != step.table.breakout_id:
                cards += self.list_outputs(source)
            else:
                cards += self._list_table_inputs(step, source)
        if step.settings.get("projects_only"):
            cards = [card for card in cards if card.step.type == StepType.PROJECT] or cards
        return [card for card in dict.fromkeys(cards) if not card.is_aside]

    def list_outputs(self, step: Step) -> list[Card]:
        """Return the cards that a step passes to later steps. Until a tie is settled, all tied cards are passed."""
        if step.pk not in self._outputs:
            self._outputs[step.pk] = self._compute_outputs(step)
        return self._outputs[step.pk]

    def list_shown(self, step: Step) -> list[Card]:
        """Return the cards on the step's board, each group as one card."""
        if step.type == StepType.GROUP:
            cards = dict.fromkeys(self._find_group(card, step) for card in self.list_inputs(step))
            return sorted(cards, key=lambda card: card.step_id != step.pk)
        return (
            self.list_created(step) if step.type in (*TYPES_WITH_OWN_CARDS, StepType.TALK) else self.list_inputs(step)
        )

    def list_members(self, card: Card) -> list[Card]:
        """Return the cards of a group, including the cards of the groups nested in it."""
        return [member for member in self.list_descendants(card) if member.step.type != StepType.GROUP]

    def list_descendants(self, card: Card) -> list[Card]:
        return [one for member in self._by_group[card.pk] for one in [member, *self.list_descendants(member)]]

    def list_key_cards(self, table: Table) -> list[Card]:
        """Return what a table brings to the plenary: its highlighted cards, vote winners, projects and conditions."""
        cards: list[Card] = []
        for step in self.list_steps(table.pk):
            if step.type == StepType.PROJECT or (step.type == StepType.DOTS and step.closed_at):
                cards += self.list_outputs(step)
            is_whole = step.settings.get("goes_to_plenary")
            cards += [card for card in self.list_created(step) if is_whole or card.is_highlighted]
        projects = [card for card in cards if card.step.type == StepType.PROJECT]
        replaced = {origin for card in projects for origin in self.origins[card.pk]}
        return [card for card in dict.fromkeys(cards) if card.pk not in replaced]

    def count(self, step: Step) -> tallies.Count:
        if step.pk not in self._counts:
            rows = [self._build_tally(step, card) for card in self.list_inputs(step)]
            self._counts[step.pk] = tallies.count_votes(step, rows, len(self.list_electors(step)))
        return self._counts[step.pk]

    def list_unfinished_objections(self, table_id: int | None) -> list[Mark]:
        """Return the objections that await their reason in the open votes of a table, or of the whole room."""
        votes = [step for step in self.steps if step.type == StepType.CONSENT and step.began_at and not step.closed_at]
        rows = [tally for step in votes if table_id in (None, step.table_id) for tally in self.count(step).tallies]
        return [mark for tally in rows for mark in tally.objections if mark.lacks_reason]

    def list_unconfirmed_projects(self) -> list[Card]:
        """Return the projects that the room adopted, and that have no task yet."""
        sheets = (card for card in self.cards.values() if card.step.type == StepType.PROJECT and not card.task_id)
        return [card for card in sheets if card.pk in self.verdicts and self.verdicts[card.pk].is_adopted]

    def list_electors(self, step: Step) -> set[int]:
        """Return the ids of those asked: whoever is present, or was at the close, and whoever has answered."""
        if step.is_legacy_vote:
            return set()
        present = (
            step.progress["electorate"] if step.closed_at else [one.pk for one in self.list_present(step.table_id)]
        )
        return {*present, *(mark.participant_id for mark in self.list_marks(step) if mark.participant_id)}

    def list_marks(self, step: Step) -> list[Mark]:
        """Return every answer given in a step, including those on earlier texts or on cards that left the ballot."""
        return [mark for marks in self._marks[step.pk].values() for mark in marks]

    def find_ballot_card(self, step: Step, card_id: int) -> Card | None:
        """Return the card if it is on the step's ballot. Otherwise return its group if on the ballot, or else None."""
        ballot = self.list_inputs(step)
        card = self.cards.get(card_id)
        while card is not None and card not in ballot:
            card = None if card.is_aside else self.cards.get(card.group_id or 0)
        return card

    def list_lineage(self, card: Card) -> list[list[Card]]:
        """Return the cards that led to a card, one list per step, ending with the card itself."""
        ancestors = {card.pk: card}
        pending = [card]
        while pending:
            item = pending.pop()
            origins = [self.cards.get(pk or 0) for pk in [*self.origins[item.pk], item.subject_id]]
            for source in [*self.list_members(item), *origins, self._find_step_topic(item.step)]:
                if source is not None and source.pk not in ancestors and not source.is_aside:
                    ancestors[source.pk] = source
                    pending.append(source)
        earlier = [ancestors[pk] for pk in sorted(ancestors) if pk != card.pk]
        lines = ([one for one in earlier if one.step_id == step.pk] for step in self.steps)
        return [*filter(None, lines), [card]]

    def _build_tally(self, step: Step, card: Card) -> tallies.Tally:
        tally = tallies.Tally(card, self._get_wording(card, step.get_version(card)), card.number)
        if step.type == StepType.CONSENT:
            objected = [(each.step_id, each.card_id) for each in self.late_objections]
            tally.late_objections = objected.count((step.pk, card.pk))
        for one in [*self.list_descendants(card), card]:
            # Agreeing to a card is not agreeing to the group that it joins later.
            is_same_text = one == card or step.type != StepType.CONSENT or step.is_legacy_vote
            for mark in self._marks[step.pk].get(one.pk, ()):
                if is_same_text and mark.version == step.get_version(one):
                    tally.marks.append(mark)
                else:
                    tally.add_earlier(self._get_wording(one, mark.version), mark)
        return tally

    def _get_wording(self, card: Card, version: int) -> Card | Wording:
        return card if version >= card.version else self._wordings[card.pk, version]

    def _find_step_topic(self, step: Step) -> Card | None:
        if step.table is None:
            return None
        return self._find_rewording(step.table, step) or self.cards.get(step.table.topic_id or 0)

    def _find_rewording(self, table: Table, before: Step | None) -> Card | None:
        rewording = None
        for step in self.list_rewording_steps(table, before):
            cards = [card for card in self.list_created(step) if card.pk not in step.progress.get("outdated", ())]
            rewording = max(cards, key=lambda card: (card.is_highlighted, card.pk), default=rewording)
        return rewording

    def _list_table_inputs(self, step: Step, breakout: Step) -> list[Card]:
        topic = self._find_step_topic(step)
        inputs = self.list_inputs(breakout)
        # When a table compares models, the models stay its input even if the table has its own question.
        is_comparison = step.type in (StepType.GRID, StepType.PLANE) and any(
            card.step.type == StepType.MODELS for card in inputs
        )
        return inputs if topic is None or (is_comparison and topic.step_id == breakout.pk) else [topic]

    def _compute_outputs(self, step: Step) -> list[Card]:
        if step.type in (StepType.BREAKOUT, StepType.SUMMARY):
            return [card for table in self.list_tables(step) for card in self.list_key_cards(table)]
        if step.type == StepType.DOTS:
            count = self.count(step)
            is_open = count.has_open_tie
            return [tally.card for tally in count.ranked if tally.is_chosen or (tally.is_tied and is_open)]
        if step.type == StepType.CONSENT:
            needs_quorum = step.began_at is not None and not step.is_legacy_vote  # a skipped step holds nothing back
            rows = self.count(step).tallies
            return [tally.card for tally in rows if (tally.is_adopted if needs_quorum else not tally.objections)]
        lane = step.settings.get("passed_lane")
        return [card for card in self.list_shown(step) if lane is None or card.lane == lane]

    def _find_group(self, card: Card, step: Step) -> Card:
        while (group := self.cards.get(card.group_id or 0)) and group.step_id == step.pk and not group.is_aside:
            card = group
        return card

    @property
    def _closed_consents(self) -> list[Step]:
        return [step for step in self.steps if step.type == StepType.CONSENT and step.closed_at]

    @property
    def _scope(self) -> Q:
        return Q() if self.only_table is None else Q(step__table=None) | Q(step__table=self.only_table)

    @cached_property
    def _wordings(self) -> dict[tuple[int, int], Wording]:
        return {(one.card_id, one.version): one for one in Wording.objects.filter(card__step__workshop=self.workshop)}

    @cached_property
    def _marks(self) -> dict[int, dict[int, list[Mark]]]:
        marks: dict[int, dict[int, list[Mark]]] = defaultdict(lambda: defaultdict(list))
        for mark in Mark.objects.filter(self._scope, step__workshop=self.workshop).select_related("participant"):
            marks[mark.step_id][mark.card_id].append(mark)
        return marks

    @cached_property
    def _by_step(self) -> dict[int, list[Card]]:
        cards = defaultdict(list)
        for card in self.cards.values():
            if not card.is_aside:
                cards[card.step_id].append(card)
        return cards

    @cached_property
    def _by_group(self) -> dict[int, list[Card]]:
        cards = defaultdict(list)
        for card in self.cards.values():
            if card.group_id is not None and not card.is_aside:
                cards[card.group_id].append(card)
        return cards


def load_board(workshop: Workshop, step: Step | None = None) -> Board:
    """Load the board. If `step` belongs to a table, the other tables may be left out (see `limit_to_table`)."""
    board = Board(workshop, live_queries.get_last_event_number(workshop.channel))
    if step is not None and step.table_id is not None:
        limit_to_table(board, step)
    return board


def limit_to_table(board: Board, step: Step) -> None:
    """Make the board load only the cards and votes of the plenary and of this step's table, to save time.

    This has no effect if the workshop has several breakout steps.
    """
    if sum(one.type == StepType.BREAKOUT for one in board.steps) == 1:
        board.only_table = step.table_id
