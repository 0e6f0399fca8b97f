"""Compute all rounds of a Delphi from its exported answers, as `boucle recompute delphi` does."""

from collections import defaultdict
from collections.abc import Iterable, Mapping
from dataclasses import dataclass

from boucle.together.consultations.engine import delphi, dropout, stability
from boucle.together.consultations.engine.delphi_types import Rule


@dataclass(frozen=True)
class Answer:
    """One exported rating. `value` is None for "no opinion", and `group` is "" if the person has none."""

    participant: str
    round: int
    item: str
    value: float | None
    group: str = ""


@dataclass(frozen=True)
class ItemResult:
    """An item's result in a round. `stability` and `dropout` compare it with its previous round, if it has one."""

    item: delphi.Item
    stability: stability.Stability | None
    dropout: dropout.Dropout | None


@dataclass(frozen=True)
class Round:
    items: dict[str, ItemResult]
    panel: dropout.PanelChange | None  # compared with the previous round; None in the first


ItemAnswers = Mapping[str, Answer]  # by participant, for one item in one round


def rounds(answers: Iterable[Answer], rule: Rule, seed: int | None = 0) -> dict[int, Round]:
    """Compute the results of every round, by round number. Raise TranslatableError for an answer off the scale.

    If an answer is duplicated, keep the last one. `seed` seeds the bootstrap intervals; pass None to skip them.
    """
    by_round: defaultdict[int, defaultdict[str, dict[str, Answer]]] = defaultdict(lambda: defaultdict(dict))
    for answer in answers:
        by_round[answer.round][answer.item][answer.participant] = answer
    results: dict[int, Round] = {}
    latest: dict[str, ItemAnswers] = {}
    before: set[str] | None = None
    for number in sorted(by_round):
        asked = by_round[number]
        present = {name for item_answers in asked.values() for name in item_answers}
        results[number] = Round(
            items={name: _judge_item(asked[name], latest.get(name), rule, seed) for name in sorted(asked)},
            panel=None if before is None else dropout.compare_panels(before, present),
        )
        latest |= asked
        before = present
    return results


def _judge_item(item_answers: ItemAnswers, before: ItemAnswers | None, rule: Rule, seed: int | None) -> ItemResult:
    names = sorted(item_answers)
    values = [item_answers[name].value for name in names]
    item = delphi.scale(values, rule, [item_answers[name].group for name in names], seed)
    if before is None:
        return ItemResult(item, None, None)
    first = _get_values(before)
    second = _get_values(item_answers)
    return ItemResult(
        item=item,
        stability=stability.stability(first, second, rule),
        dropout=dropout.dropout(first, second, rule.quantile, rule.minimum_cell),
    )


def _get_values(item_answers: ItemAnswers) -> dict[str, float | None]:
    return {name: answer.value for name, answer in item_answers.items()}
