"""Count the ballots and allocate under several rules, with the reason why each option wins or loses."""

from collections import Counter
from dataclasses import dataclass

from boucle.together.consultations import queries as consultations_queries
from boucle.together.consultations.budget import queries
from boucle.together.consultations.engine import allocation, equal_shares
from boucle.together.consultations.models import Consultation, Item

TOP_VOTED, GREEDY, NO_SKIP, EQUAL_SHARES = "most-votes", "greedy", "greedy-no-skip", "equal-shares"
MONEY_RULES = (GREEDY, NO_SKIP, EQUAL_SHARES)
PLACES_RULES = (TOP_VOTED, EQUAL_SHARES)  # when every option costs the same, the greedy rule equals the most-votes rule
CLI_RULE_NAMES = {TOP_VOTED: GREEDY, GREEDY: GREEDY, NO_SKIP: NO_SKIP, EQUAL_SHARES: EQUAL_SHARES}


@dataclass(frozen=True)
class OptionResult:
    """An option's outcome; `on_paper` is the number of its points from paper ballots."""

    item: Item
    reason: allocation.Reason  # under the declared rule
    on_paper: int
    winning_rules: tuple[str, ...]  # rules that select it without a tie
    is_tied: bool = False  # tied for the last place or the remaining money

    @property
    def is_winner(self) -> bool:
        return self.reason.reason in allocation.WINNING and not self.is_tied


@dataclass(frozen=True)
class BudgetResults:
    box: queries.BallotBox
    declared_rule: str
    rules: tuple[str, ...]
    allocations: dict[str, allocation.Allocation]
    chosen: dict[str, tuple[str, ...]]  # funded options per rule, excluding ties
    lines: tuple[OptionResult, ...]  # most votes first
    budget: int
    has_money: bool
    threshold: int
    incompatible: tuple[tuple[str, str], ...]

    @property
    def voters(self) -> int:
        return len(self.box.cast)

    @property
    def winners(self) -> tuple[OptionResult, ...]:
        order = {number: place for place, number in enumerate(self.allocations[self.declared_rule].winners)}
        chosen = [line for line in self.lines if line.is_winner]
        return tuple(sorted(chosen, key=lambda line: order[str(line.item.number)]))

    @property
    def tied(self) -> tuple[OptionResult, ...]:
        return tuple(line for line in self.lines if line.is_tied)

    @property
    def places_left(self) -> int:
        """How many of the tied options win."""
        return sum(1 for line in self.tied if line.reason.reason in allocation.WINNING)

    @property
    def spent(self) -> int:
        return sum(line.reason.cost for line in self.winners)

    def item(self, number: str) -> Item:
        return next(item for item in self.box.options if str(item.number) == number)


def compute_budget(consultation: Consultation) -> BudgetResults:
    box = queries.load_ballot_box(consultation)
    rule = consultation.rule
    has_money = box.has_money
    budget = rule["budget"] if has_money else rule.get("winners") or rule.get("budget", 1)
    pairs = _list_incompatible_pairs(box)
    threshold = int(rule.get("minimum_votes") or 0)
    problem = allocation.problem(
        box.costs(), [ballot.points for ballot in box.cast], budget, threshold=threshold, incompatible=pairs
    )
    rules = tuple(dict.fromkeys([rule["allocation"], *(MONEY_RULES if has_money else PLACES_RULES)]))
    allocations = {name: _allocate_budget(problem, name) for name in rules}
    tied = {name: allocation.tied(problem, outcome) for name, outcome in allocations.items()}
    chosen = {
        name: tuple(winner for winner in outcome.winners if winner not in tied[name])
        for name, outcome in allocations.items()
    }
    return BudgetResults(
        box=box,
        declared_rule=rule["allocation"],
        rules=rules,
        allocations=allocations,
        chosen=chosen,
        lines=tuple(_list_option_results(box, allocations[rule["allocation"]], chosen, tied[rule["allocation"]])),
        budget=budget,
        has_money=has_money,
        threshold=threshold,
        incompatible=pairs,
    )


def _allocate_budget(problem: allocation.Problem, rule: str) -> allocation.Allocation:
    if rule == EQUAL_SHARES:
        return equal_shares.allocate(problem)
    return allocation.greedy(problem, skips=rule != NO_SKIP)


def _list_incompatible_pairs(box: queries.BallotBox) -> tuple[tuple[str, str], ...]:
    numbers = set(box.option_numbers())
    pairs = [
        tuple(str(number) for number in pair)
        for pair in box.rule.get("incompatible") or []
        if isinstance(pair, list) and len(pair) == 2
    ]
    return tuple((first, other) for first, other in pairs if first in numbers and other in numbers)


def _list_option_results(
    box: queries.BallotBox,
    declared: allocation.Allocation,
    chosen: dict[str, tuple[str, ...]],
    tied: frozenset[str],
) -> list[OptionResult]:
    items = {str(item.number): item for item in box.options}
    paper: Counter[str] = Counter()
    for ballot in box.cast:
        if ballot.is_paper:
            paper.update(ballot.points)
    return [
        OptionResult(
            item=items[number],
            reason=reason,
            on_paper=paper[number],
            winning_rules=tuple(rule for rule, ids in chosen.items() if number in ids),
            is_tied=number in tied,
        )
        for number, reason in declared.explained.items()
    ]


def sum_spent(budget_results: BudgetResults, rule: str) -> int:
    return sum(budget_results.allocations[rule].explained[number].cost for number in budget_results.chosen[rule])


def count_satisfied_voters(budget_results: BudgetResults, rule: str) -> int:
    """Count the voters who supported at least one option that wins under `rule`."""
    winners = set(budget_results.chosen[rule])
    return sum(1 for ballot in budget_results.box.cast if winners & ballot.points.keys())


def build_recompute_command(consultation: Consultation, budget_results: BudgetResults) -> str:
    pairs = "".join(f" --incompatible {first} {other}" for first, other in budget_results.incompatible)
    file = f"{consultation.contribution.reference}.pb"
    return f"boucle recompute budget {file} --rule {CLI_RULE_NAMES[budget_results.declared_rule]}{pairs}"


@dataclass(frozen=True)
class GroupVotes:
    """A stakeholder group's number of voters, and the number of supporters of each option (by option number).

    `voters` and `supporters` are None if the group is small enough to identify somebody.
    """

    group_id: int | None
    voters: int | None
    supporters: dict[str, int] | None


def count_group_votes(consultation: Consultation, box: queries.BallotBox) -> list[GroupVotes]:
    sizes = Counter(ballot.group_id for ballot in box.cast)
    if not set(sizes) - {None}:
        return []
    shown = consultations_queries.select_visible_groups(sizes, consultation.minimum_cell)
    votes: dict[int | None, Counter[str]] = {group: Counter() for group in sizes}
    for ballot in box.cast:
        votes[ballot.group_id].update(ballot.points.keys())
    order = [*consultation.groups.values_list("pk", flat=True), None]
    return [
        GroupVotes(group, sizes[group], dict(votes[group])) if group in shown else GroupVotes(group, None, None)
        for group in order
        if group in sizes
    ]
