"""Compute each item's verdict in each round, whether dropouts would change it, and when the Delphi must stop."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import Any

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from boucle.together.consultations.delphi import queries
from boucle.together.consultations.delphi.queries import DelphiAnswers
from boucle.together.consultations.engine import delphi_kinds, delphi_rounds, delphi_summary, delphi_verdict, stability
from boucle.together.consultations.engine.delphi_rounds import ItemResult
from boucle.together.consultations.engine.delphi_types import Rule, Verdict
from boucle.together.consultations.enums import ItemType, Method
from boucle.together.consultations.models import Consultation, Item

Ratings = list[float | None]
DECISIVE_VERDICTS = (Verdict.AGREED, Verdict.REJECTED)


@dataclass(frozen=True)
class DropoutImpact:
    """The verdict that an item would get if the people who dropped out were counted.

    `left` is the number of dropouts. `holds` is true if the verdict stays the same. `is_worst` is true if the dropouts
    are too few to stay anonymous. In that case, their ratings are replaced by the rating that most opposes the verdict.
    """

    left: int
    is_worst: bool
    verdict: Verdict
    share: float | None  # share agreeing, 0 to 1
    holds: bool


@dataclass(frozen=True)
class JudgedItem:
    """An item and its results by round number. `round` is the last round that asked it."""

    item: Item
    round: int
    rounds: dict[int, ItemResult]
    share: float | None  # share agreeing, 0 to 1; None without an agreement threshold
    dropout_impact: DropoutImpact | None  # None without dropouts, or in the first round

    @property
    def last(self) -> ItemResult:
        return self.rounds[self.round]

    @property
    def verdict(self) -> Verdict:
        return self.last.item.verdict

    @property
    def is_fragile(self) -> bool:
        """Whether the item is agreed or rejected, but would not be if the dropouts were counted."""
        return self.verdict in DECISIVE_VERDICTS and self.dropout_impact is not None and not self.dropout_impact.holds

    @property
    def is_stable(self) -> bool | None:
        return self.last.stability.stable if self.last.stability else None

    @property
    def previous_round(self) -> int | None:
        earlier = [number for number in self.rounds if number < self.round]
        return max(earlier, default=None)


def compute_item_verdicts(answers: DelphiAnswers) -> list[JudgedItem]:
    rounds = delphi_rounds.rounds(answers.to_engine_answers(), answers.rule)
    judged_items = []
    for item in answers.items:
        item_rounds = {
            number: round_.items[str(item.number)]
            for number, round_ in rounds.items()
            if str(item.number) in round_.items
        }
        if item_rounds:
            judged_items.append(_build_judged_item(answers, item, item_rounds))
    return judged_items


def _build_judged_item(answers: DelphiAnswers, item: Item, rounds: dict[int, ItemResult]) -> JudgedItem:
    last = max(rounds)
    ratings = [queries.get_rating(item, value) for value, _group in answers.list_values(item, last)]
    return JudgedItem(
        item,
        last,
        rounds,
        _compute_agreeing_share(ratings, answers.rule),
        _compute_dropout_impact(answers, item, rounds, last),
    )


def _compute_agreeing_share(ratings: Sequence[float | None], rule: Rule) -> float | None:
    """Return the share of opinions that agree. Return None if there are no opinions or no agreement threshold."""
    opinions = [rating for rating in ratings if rating is not None]
    threshold = stability.get_agreement_threshold(rule)
    if threshold is None or not opinions:
        return None
    return sum(rating >= threshold - delphi_summary.TOLERANCE for rating in opinions) / len(opinions)


def _compute_dropout_impact(
    answers: DelphiAnswers, item: Item, rounds: dict[int, ItemResult], last: int
) -> DropoutImpact | None:
    asked_item = rounds[last]
    if asked_item.dropout is None or not asked_item.dropout.leavers.n:
        return None
    before = max(number for number in rounds if number < last)
    current: Ratings = [queries.get_rating(item, value) for value, _group in answers.list_values(item, last)]
    is_worst = asked_item.dropout.is_hidden
    verdict = asked_item.item.verdict
    left = (
        build_worst_case_ratings(asked_item, answers.rule)
        if is_worst
        else list(list_dropout_ratings(answers, item, before, last))
    )
    combined = current + left
    other = delphi_verdict.compute_verdict(delphi_summary.summarize(combined, answers.rule), answers.rule)
    share = _compute_agreeing_share(combined, answers.rule)
    return DropoutImpact(asked_item.dropout.leavers.n, is_worst, other, share, other == verdict)


def build_worst_case_ratings(asked_item: ItemResult, rule: Rule) -> Ratings:
    assert asked_item.dropout is not None
    end = rule.scale[1] if asked_item.item.verdict == Verdict.REJECTED else rule.scale[0]
    return [end] * asked_item.dropout.leavers.n


def list_dropout_ratings(answers: DelphiAnswers, item: Item, before: int, last: int) -> Iterator[float | None]:
    stayed = {line.pseudonym for line in answers.by_item.get((item.number, last), [])}
    for line in answers.by_item[item.number, before]:
        if line.pseudonym not in stayed:
            yield queries.get_rating(item, line.value)


def compute_verdict(answers: DelphiAnswers, item: Item, round_: int) -> Verdict | None:
    values = [value for value, _group in answers.list_values(item, round_)]
    if item.type == ItemType.CHOICE:
        return _compute_choice_verdict(item, values, answers.rule)
    if item.number not in answers.judged:
        return None
    ratings = [queries.get_rating(item, value) for value in values]
    return delphi_verdict.compute_verdict(delphi_summary.summarize(ratings, answers.rule), answers.rule)


def _compute_choice_verdict(item: Item, values: Sequence[Any], rule: Rule) -> Verdict | None:
    """Return a single-choice item's verdict. A multiple-choice item has no verdict, and gives None."""
    if int(item.settings.get("most", 1)) > 1:
        return None
    options = [str(index) for index in range(len(item.settings.get("options", ())))]
    return delphi_kinds.choice([str(value[0]) if value else None for value in values], options, rule).verdict


def get_stop_reason(consultation: Consultation) -> str:
    """Return why the Delphi's stopping rule forbids another round, or "" if it does not."""
    closed = consultation.rounds.filter(closed_at__isnull=False).count()
    if consultation.method != Method.DELPHI or not closed:
        return ""
    stop = queries.parse_rule(consultation).stop
    if stop.rounds_at_most is not None and closed >= stop.rounds_at_most:
        message = ngettext(
            "The rule stops after %(count)s round.", "The rule stops after %(count)s rounds.", stop.rounds_at_most
        )
        return message % {"count": stop.rounds_at_most}
    if stop.when_stable and _is_every_item_stable(consultation):
        return _("The rule stops when all results are stable, and they are.")
    return ""


def _is_every_item_stable(consultation: Consultation) -> bool:
    judged = compute_item_verdicts(queries.load_answers(consultation))
    last = max((judged_item.round for judged_item in judged), default=0)
    return bool(judged) and all(judged_item.is_stable for judged_item in judged if judged_item.round == last)
