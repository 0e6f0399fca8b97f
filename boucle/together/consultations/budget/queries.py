"""Load the projects and the submitted ballots of a dot, point or budget vote, online and on paper."""

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any

from django.db.models import Exists, OuterRef, QuerySet, Sum

from boucle.together.consultations import queries
from boucle.together.consultations.engine import ballots
from boucle.together.consultations.enums import BallotType, ItemType, Method
from boucle.together.consultations.models import Answer, Ballot, Consultation, Item, ItemImage, RoundItem

APPROVAL_TYPES = (BallotType.APPROVAL, BallotType.KNAPSACK)
IMAGE_SIDE = 640  # pixels


@dataclass(frozen=True)
class CastBallot:
    """One submitted ballot; `points` maps option numbers, as strings, to points."""

    is_paper: bool
    group_id: int | None
    points: dict[str, int]


@dataclass(frozen=True)
class BallotBox:
    """A vote's submitted ballots (`cast`) and its options. Options withdrawn by moderation are left out.

    Ballots are sorted by content, so that their order cannot identify their authors.
    """

    rule: dict[str, Any]
    options: list[Item]
    cast: list[CastBallot]
    from_totals: int = 0  # paper ballots reconstructed from totals

    @property
    def paper_count(self) -> int:
        return sum(ballot.is_paper for ballot in self.cast)

    @property
    def online_count(self) -> int:
        return len(self.cast) - self.paper_count

    def option_numbers(self) -> list[str]:
        return [str(item.number) for item in self.options]

    @property
    def has_money(self) -> bool:
        """Whether the options have a cost. If not, they compete for a fixed number of winning places."""
        return self.rule.get("allocation") != "most-votes" and any(item.cost for item in self.options)

    def costs(self) -> dict[str, int]:
        return {str(item.number): (item.cost or 0) if self.has_money else 1 for item in self.options}


def needs_cost(consultation: Consultation) -> bool:
    return consultation.method == Method.BUDGET and (
        consultation.rule.get("ballot") == BallotType.KNAPSACK or consultation.rule.get("allocation") != "most-votes"
    )


def select_projects(consultation: Consultation, *, with_drafts: bool = False) -> QuerySet[Item]:
    """Return the options put to the vote, annotated with `has_image`."""
    projects = consultation.items.filter(type=ItemType.OPTION, is_withdrawn=False)
    if not with_drafts:
        projects = projects.filter(
            Exists(RoundItem.objects.filter(item=OuterRef("pk"), round__opened_at__isnull=False))
        )
    return projects.annotate(has_image=Exists(ItemImage.objects.filter(item=OuterRef("pk"))))


def load_ballot_box(consultation: Consultation) -> BallotBox:
    round_ = queries.find_round_for_results(consultation)
    if round_ is None:
        return BallotBox(consultation.rule, [], [])
    asked_items = round_.asked.filter(item__is_withdrawn=False, item__type=ItemType.OPTION).order_by("position", "id")
    options = [asked_item.item for asked_item in asked_items.select_related("item").prefetch_related("item__parents")]
    given = _group_answers_by_ballot(round_.pk)
    option_keys = {item.pk for item in options}
    rows = Ballot.objects.filter(round=round_, is_sent=True).values_list(
        "pk", "participant__is_paper", "participant__group_id"
    )
    cast = [
        CastBallot(is_paper, group, _compute_points(consultation.rule, given[pk], option_keys))
        for pk, is_paper, group in rows
    ]
    totals = round_.paper_imports.filter(is_totals=True)
    from_totals = totals.aggregate(sum=Sum("ballots"))["sum"] if any(each.is_paper for each in cast) else 0
    return BallotBox(consultation.rule, options, sorted(cast, key=_content_sort_key), from_totals or 0)


def _content_sort_key(ballot: CastBallot) -> tuple[Any, ...]:
    return (
        sorted((int(number), points) for number, points in ballot.points.items()),
        ballot.is_paper,
        ballot.group_id or 0,
    )


def _group_answers_by_ballot(round_id: int) -> dict[Any, list[tuple[int, int, Any]]]:
    """Map each submitted ballot's id to (item id, item number, value) tuples."""
    round_answers: dict[Any, list[tuple[int, int, Any]]] = defaultdict(list)
    answers = Answer.objects.filter(sheet__round=round_id, sheet__is_sent=True).order_by("sheet_id", "item__number")
    for ballot_id, item, number, value in answers.values_list(
        "sheet_id", "item_id", "item__number", "value"
    ).iterator():
        round_answers[ballot_id].append((item, number, value))
    return round_answers


def _compute_points(
    rule: dict[str, Any], answers: Sequence[tuple[int, int, Any]], option_keys: set[int]
) -> dict[str, int]:
    """Return the non-zero points by option. Rankings are converted with a Borda count."""
    values = {str(number): int(value or 0) for item, number, value in answers if item in option_keys}
    positive = {number: value for number, value in values.items() if value > 0}
    kind = rule.get("ballot")
    if kind in APPROVAL_TYPES:
        return dict.fromkeys(positive, 1)
    if kind == BallotType.RANKING:
        order = sorted(positive, key=lambda number: (positive[number], int(number)))
        return dict(
            ballots.compute_points(order, ballots.Rule(ballots.RANKING, frozenset(order), most=len(option_keys)))
        )
    return positive
