"""Validate and count five kinds of ballot: dots, approval, cumulative, knapsack and ranking.

Dot and cumulative ballots are `{item: number}`. The others are lists of items, ordered (best first) only for a ranking.
An empty ballot is a valid blank vote.
"""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field

Ballot = Mapping[str, int] | Sequence[str]

DOTS, APPROVAL, CUMULATIVE, KNAPSACK, RANKING = "dots", "approval", "cumulative", "knapsack", "ranking"
KINDS = (DOTS, APPROVAL, CUMULATIVE, KNAPSACK, RANKING)
WEIGHTED = (DOTS, CUMULATIVE)


@dataclass(frozen=True)
class Rule:
    """Constraints on a ballot. A limit of None means no limit.

    `most` is the maximum number of dots, points, approvals or ranks per person, and `most_on_one` the maximum on one
    item. `budget` and `costs` apply to knapsack ballots and use the same currency unit.
    """

    kind: str
    items: frozenset[str]
    most: int | None = None
    most_on_one: int | None = None
    budget: int = 0
    costs: Mapping[str, int] = field(default_factory=dict)

    def __post_init__(self) -> None:
        if self.kind not in KINDS:
            raise ValueError(f"no such kind of ballot: {self.kind}")
        if self.kind == KNAPSACK and (missing := self.items - self.costs.keys()):
            raise ValueError(f"a knapsack needs the cost of {sorted(missing)}")


@dataclass(frozen=True)
class Violation:
    """A broken rule. `code` is unknown_item, repeated_item, negative, too_many, too_many_on_one or over_budget."""

    code: str
    item: str = ""
    given: int = 0
    allowed: int = 0


@dataclass(frozen=True)
class Count:
    """An item's number of voters and total points. The two are equal for approval and knapsack ballots."""

    voters: int
    points: int


def check(ballot: Ballot, rule: Rule) -> list[Violation]:
    """Return all violations in ballot order; an empty list means that the ballot is valid."""
    pairs = _to_pairs(ballot, rule)
    return [*_check_items(pairs, rule), *_check_totals(pairs, rule)]


def _to_pairs(ballot: Ballot, rule: Rule) -> list[tuple[str, int]]:
    if isinstance(ballot, Mapping) != (rule.kind in WEIGHTED):
        raise TypeError(f"a ballot of {rule.kind} is {'a mapping' if rule.kind in WEIGHTED else 'a list of items'}")
    return list(ballot.items()) if isinstance(ballot, Mapping) else [(item, 1) for item in ballot]


def _check_items(pairs: list[tuple[str, int]], rule: Rule) -> Iterable[Violation]:
    seen: set[str] = set()
    for item, number in pairs:
        if item not in rule.items:
            yield Violation("unknown_item", item)
        if item in seen:
            yield Violation("repeated_item", item, 2, 1)
        if number < 0:
            yield Violation("negative", item, number)
        if rule.most_on_one is not None and number > rule.most_on_one:
            yield Violation("too_many_on_one", item, number, rule.most_on_one)
        seen.add(item)


def _check_totals(pairs: list[tuple[str, int]], rule: Rule) -> Iterable[Violation]:
    # A negative number is reported separately and must not free up dots for another item.
    given = sum(max(0, number) for _, number in pairs)
    if rule.most is not None and given > rule.most:
        yield Violation("too_many", "", given, rule.most)
    cost = sum(rule.costs.get(item, 0) for item in {item for item, _ in pairs})
    if rule.kind == KNAPSACK and cost > rule.budget:
        yield Violation("over_budget", "", cost, rule.budget)


def compute_points(ballot: Ballot, rule: Rule) -> dict[str, int]:
    """Return the non-zero points that a valid ballot gives each item.

    Dots and cumulative points count as entered. An approval or knapsack choice counts as one point. Rankings use
    Pabulib's truncated Borda count. First place gets `most` points (by default the number of items), and each following
    place gets one point fewer.
    """
    if isinstance(ballot, Mapping):
        return {item: number for item, number in ballot.items() if number}
    if rule.kind == RANKING:
        places = rule.most or len(rule.items)
        return {item: places - place for place, item in enumerate(ballot)}
    return dict.fromkeys(ballot, 1)


def count(ballots: Iterable[Ballot], rule: Rule) -> dict[str, Count]:
    voters = dict.fromkeys(sorted(rule.items), 0)
    total = dict(voters)
    for ballot in ballots:
        for item, number in compute_points(ballot, rule).items():
            voters[item] += 1
            total[item] += number
    return {item: Count(voters[item], total[item]) for item in voters}
