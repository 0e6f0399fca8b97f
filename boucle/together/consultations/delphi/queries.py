"""Load a Delphi's rule, answers and turnout, and decide which items the rule applies to."""

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cached_property
from typing import Any

from django.db.models import Count, Q

from boucle.together.consultations import queries
from boucle.together.consultations.engine import delphi_groups, delphi_rounds, delphi_rule
from boucle.together.consultations.engine.delphi_types import Rule
from boucle.together.consultations.enums import ItemType
from boucle.together.consultations.models import Answer, Ballot, Consultation, Group, Item, Panellist, Round, RoundItem
from boucle.together.consultations.opinions import queries as opinions_queries
from boucle.together.consultations.panel.turnout import DisplayCount, mask_extreme_count

DEFAULT_SCALE = (1.0, 9.0)
PLACEMENT_SCALE = (-100.0, 100.0)  # both axes
ESTIMATE_PARTS = ("low", "best", "high")
MAX_INTEGER_SPAN = 20


def parse_rule(consultation: Consultation) -> Rule:
    """Parse the locked rule. Raise TranslatableError if it is invalid.

    The rule and the consultation each set a minimum group size, and the stricter one applies.
    """
    parsed = delphi_rule.parse(consultation.rule)
    stated = parsed.minimum_cell if consultation.rule.get("minimum_cell") else 0
    return replace(parsed, minimum_cell=max(stated, consultation.minimum_cell))


def _get_scale(item: Item) -> tuple[float, float] | None:
    if item.settings.get("scale"):
        low, high = item.settings["scale"]
        return float(low), float(high)
    if item.type == ItemType.PLACEMENT:
        return PLACEMENT_SCALE
    return DEFAULT_SCALE if item.type == ItemType.SCALE else None


def _does_rule_apply(item: Item, rule: Rule) -> bool:
    """Return whether the item is a choice, or a rating on the rule's scale."""
    if item.type == ItemType.CHOICE:
        return True
    return item.type in (ItemType.SCALE, ItemType.ESTIMATE) and _get_scale(item) == rule.scale


def adapt_rule_to_item(item: Item, rule: Rule, values: Sequence[float]) -> Rule:
    """Return a copy of the rule on the item's own scale, widened to cover `values`.

    An item with a different scale from the rule's gets no verdict, but its statistics still need a scale.
    """
    scale = _get_scale(item)
    if scale == rule.scale:
        return rule
    low, high = scale or (min(values, default=0.0), max(values, default=1.0))
    if values:
        low, high = min(low, *values), max(high, *values)
    if low == high:
        low, high = low - 1, high + 1
    span = high - low
    is_integer = span <= MAX_INTEGER_SPAN and span == round(span) and low == round(low)
    return replace(rule, scale=(low, high), step=1.0 if is_integer else span / 10, ipras=False, seventy_fifteen=None)


def get_rating(item: Item, value: Any) -> float | None:
    """Return an answer as one number, or None for "no opinion". An estimate gives its most likely value."""
    if value is None:
        return None
    return float(value["best"] if item.type == ItemType.ESTIMATE else value)


@dataclass(frozen=True)
class SubmittedAnswer:
    """A submitted answer under a pseudonym. `item` is the item's number, and `group` is empty if too small to show."""

    pseudonym: int
    round: int
    item: int
    value: Any
    group: str


@dataclass(frozen=True)
class DelphiAnswers:
    """A Delphi's closed rounds, their items and the submitted answers. `submitted` is sorted by pseudonym."""

    consultation: Consultation
    rule: Rule
    rounds: tuple[Round, ...]
    items: tuple[Item, ...]
    asked: dict[int, tuple[int, ...]]  # for each item number, the rounds in which the item was asked and answered
    submitted: tuple[SubmittedAnswer, ...]

    @cached_property
    def participant_count(self) -> int:
        """The number of participants in the largest round. A total over all rounds could count a person twice."""
        rounds = Counter(number for _who, number in {(line.pseudonym, line.round) for line in self.submitted})
        return max(rounds.values(), default=0)

    @property
    def is_hidden(self) -> bool:
        """Whether so few people answered that any statistic would reveal someone's answer."""
        return self.participant_count < self.rule.minimum_cell

    @cached_property
    def by_item(self) -> dict[tuple[int, int], list[SubmittedAnswer]]:
        answers: dict[tuple[int, int], list[SubmittedAnswer]] = {}
        for line in self.submitted:
            answers.setdefault((line.item, line.round), []).append(line)
        return answers

    def list_values(self, item: Item, round_: int) -> list[tuple[Any, str]]:
        """Return (value, group name) for each answer to the item in the round with this number."""
        return [(line.value, line.group) for line in self.by_item.get((item.number, round_), [])]

    def find_item(self, number: int) -> Item | None:
        return next((item for item in self.items if item.number == number), None)

    @cached_property
    def judged(self) -> frozenset[int]:
        """The numbers of the items whose ratings all lie on the rule's scale. Only these are exported as CSV."""
        return frozenset(item.number for item in self.items if self.is_on_scale(item))

    def is_on_scale(self, item: Item) -> bool:
        if item.type == ItemType.CHOICE or not _does_rule_apply(item, self.rule):
            return False
        low, high = self.rule.scale
        lines = (line for round_ in self.asked[item.number] for line in self.by_item.get((item.number, round_), []))
        ratings = (get_rating(item, line.value) for line in lines)
        return all(rating is None or low <= rating <= high for rating in ratings)

    def to_engine_answers(self) -> list[delphi_rounds.Answer]:
        """Return the ratings of the judged items, in the form that the Delphi engine takes."""
        items_by_number = {item.number: item for item in self.items}
        return [
            delphi_rounds.Answer(
                participant=str(line.pseudonym),
                round=line.round,
                item=str(line.item),
                value=get_rating(items_by_number[line.item], line.value),
                group=line.group,
            )
            for line in self.submitted
            if line.item in self.judged
        ]


def load_answers(consultation: Consultation) -> DelphiAnswers:
    rule = parse_rule(consultation)
    rounds = tuple(consultation.rounds.filter(closed_at__isnull=False).order_by("number"))
    items, rounds_by_item = _list_asked_items(rounds)
    lines = tuple(_list_submitted_answers(consultation, rounds, rule))
    return DelphiAnswers(consultation, rule, rounds, items, _drop_unanswered_rounds(rounds_by_item, lines), lines)


def _drop_unanswered_rounds(
    rounds_by_item: dict[int, tuple[int, ...]], lines: Sequence[SubmittedAnswer]
) -> dict[int, tuple[int, ...]]:
    """Keep, for each item, only the rounds in which it was answered. An item never answered keeps all its rounds."""
    answered = {(line.item, line.round) for line in lines}
    return {
        item: tuple(number for number in numbers if (item, number) in answered) or numbers
        for item, numbers in rounds_by_item.items()
    }


def _list_asked_items(rounds: Sequence[Round]) -> tuple[tuple[Item, ...], dict[int, tuple[int, ...]]]:
    asked_items = RoundItem.objects.filter(round__in=rounds, item__is_withdrawn=False).select_related("item", "round")
    items: dict[int, Item] = {}
    rounds_by_item: dict[int, tuple[int, ...]] = {}
    for asked_item in asked_items.order_by("item__number", "round__number"):
        items[asked_item.item.number] = asked_item.item
        number = asked_item.item.number
        rounds_by_item[number] = (*rounds_by_item.get(number, ()), asked_item.round.number)
    return tuple(items.values()), rounds_by_item


def _list_submitted_answers(consultation: Consultation, rounds: Sequence[Round], rule: Rule) -> list[SubmittedAnswer]:
    """Return the answers in pseudonym order, which is random and does not reveal who answered first."""
    sent = Answer.objects.filter(sheet__round__in=rounds, sheet__is_sent=True, item__is_withdrawn=False)
    names = (
        "sheet__participant_id",
        "sheet__round__number",
        "item__number",
        "value",
        "sheet__participant__group__name",
    )
    rows = list(sent.order_by().values_list(*names))
    group_of = {participant: group or "" for participant, _round, _item, _value, group in rows}
    shown = delphi_groups.select_visible_groups(Counter(filter(None, group_of.values())), rule.minimum_cell)
    pseudonyms = {
        participant: opinions_queries.compute_pseudonym(consultation.pk, participant.hex) for participant in group_of
    }
    answers = [
        SubmittedAnswer(pseudonyms[participant], round_, item, value, group if group in shown else "")
        for participant, round_, item, value, group in rows
    ]
    return sorted(answers, key=lambda line: (line.pseudonym, line.round, line.item))


@dataclass(frozen=True)
class GroupTurnout:
    """The turnout of a stakeholder group, or of everybody if `group` is None.

    `came` counts the people who opened their link, and `sent` the ballots of each closed round. A hidden count is None.
    """

    group: Group | None
    population: int | None
    invited: int
    came: DisplayCount | None
    sent: tuple[DisplayCount | None, ...]

    @property
    def name(self) -> str:
        return self.group.name if self.group else ""


@dataclass(frozen=True)
class PanelTurnout:
    total: GroupTurnout
    lines: tuple[GroupTurnout, ...]
    rounds: tuple[int, ...]
    stopped: int | None  # None: suppressed for anonymity

    @property
    def has_hidden(self) -> bool:
        return any(None in line.sent for line in self.lines)


Counts = dict[int | None, int]


def count_turnout(answers: DelphiAnswers) -> PanelTurnout:
    consultation = answers.consultation
    panel = list(
        Panellist.objects.filter(consultation=consultation)
        .order_by()
        .values("group")
        .annotate(
            invited=Count("pk"),
            came=Count("pk", filter=Q(came_on__isnull=False)),
            stopped=Count("pk", filter=Q(left_on__isnull=False)),
        )
    )
    invited: Counts = {line["group"]: line["invited"] for line in panel}
    came: Counts = {line["group"]: line["came"] for line in panel}
    sent = _count_ballots(answers)
    groups = list(consultation.groups.all())
    shown = {
        name: _suppress_groups(counts, invited if consultation.is_anonymous else {}, answers.rule.minimum_cell)
        for name, counts in [("", came), *sent.items()]
    }
    total_came: DisplayCount = sum(came.values())
    if consultation.is_anonymous:
        total_came = mask_extreme_count(sum(came.values()), sum(invited.values()), consultation.minimum_cell)
    return PanelTurnout(
        total=GroupTurnout(
            None,
            consultation.population or consultation.contribution.territory.population,
            sum(invited.values()),
            total_came,
            tuple(sum(counts.values()) for counts in sent.values()),
        ),
        lines=tuple(_build_group_turnout(group, invited, shown) for group in groups),
        rounds=tuple(line.number for line in answers.rounds),
        stopped=sum(line["stopped"] for line in panel)
        if queries.can_show_count(consultation, sum(line["stopped"] for line in panel))
        else None,
    )


def _count_ballots(answers: DelphiAnswers) -> dict[object, Counts]:
    ballots = Ballot.objects.filter(round__in=answers.rounds, is_sent=True).order_by()
    counts: dict[object, Counts] = {consultation_round.number: {} for consultation_round in answers.rounds}
    for number, group, count in ballots.values_list("round__number", "participant__group").annotate(Count("pk")):
        counts[number][group] = count
    return counts


def _suppress_groups(counts: Counts, invited: Counts, minimum: int) -> Mapping[int | None, DisplayCount]:
    visible = delphi_groups.select_visible_groups({str(group): count for group, count in counts.items()}, minimum)
    large = {group: count for group, count in counts.items() if str(group) in visible}
    return queries.mask_high_counts(large, invited, minimum)


def _build_group_turnout(
    group: Group, invited: Counts, shown: Mapping[object, Mapping[int | None, DisplayCount]]
) -> GroupTurnout:
    came, *sent = (counts.get(group.pk) for counts in shown.values())
    return GroupTurnout(group, group.population, invited.get(group.pk, 0), came, tuple(sent))
