"""Validate answers by item type; errors are user-facing."""

import math
from collections.abc import Callable, Sequence
from typing import Any

from django.utils.translation import gettext as _

from boucle.foundation.core import clock, text
from boucle.foundation.core.formatting import format_euros
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.together.consultations.enums import VOTES, BallotType, ItemType
from boucle.together.consultations.models import Answer, Consultation, Item, Round

MAX_ANSWER_LENGTH = 4000
DEFAULT_SCALE = (1, 9)
MAX_NUMBER = 10**12  # absolute value


def require_open_round(round_: Round | None) -> Round:
    if round_ is None or not round_.is_open:
        raise NotAllowedError(_("No round is open: answers are no longer accepted, and those submitted are kept."))
    if round_.closes_at is not None and clock.now() >= round_.closes_at:
        raise NotAllowedError(_("This round has ended: answers are no longer accepted, and those submitted are kept."))
    return round_


def clean_value(item: Item, value: Any) -> Any:
    """Return the value to store; None is "no opinion", valid for every type. Raise NotAllowedError if invalid."""
    if value is None or value == "":
        return None
    return CLEANERS[ItemType(item.type)](item, value)


def _clean_open_text(item: Item, value: Any) -> str:
    cleaned = text.clean(str(value))
    if len(cleaned) > MAX_ANSWER_LENGTH:
        raise NotAllowedError(_("Shorten your answer: it has more than 4,000 characters."))
    return cleaned


def _parse_number(value: Any) -> float:
    try:
        number = float(str(value).replace(",", ".").replace(" ", "").replace("\u202f", ""))
    except ValueError:
        number = math.nan
    if not math.isfinite(number) or abs(number) > MAX_NUMBER:
        raise NotAllowedError(_("“%(value)s” is not a number.") % {"value": text.truncate(str(value))})
    return int(number) if number == int(number) else number


def _clean_scale(item: Item, value: Any) -> float:
    low, high = item.settings.get("scale", DEFAULT_SCALE)
    number = _parse_number(value)
    if not low <= number <= high or number != int(number):
        raise NotAllowedError(_("Choose a whole number from %(low)s to %(high)s.") % {"low": low, "high": high})
    return number


def _clean_estimate(item: Item, value: Any) -> dict[str, float]:
    parts = value if isinstance(value, dict) else {}
    if not {"low", "best", "high"} <= set(parts):
        raise NotAllowedError(_("Enter three numbers: lowest, most likely and highest."))
    estimate = {name: _parse_number(parts[name]) for name in ("low", "best", "high")}
    if not estimate["low"] <= estimate["best"] <= estimate["high"]:
        raise NotAllowedError(_("The lowest comes first, then the most likely, then the highest."))
    return estimate


def _clean_choice(item: Item, value: Any) -> list[int]:
    options = len(item.settings.get("options", []))
    limit = int(item.settings.get("most", 1))
    chosen = sorted({int(_parse_number(entry)) for entry in (value if isinstance(value, list) else [value])})
    if not all(0 <= entry < options for entry in chosen):
        raise NotAllowedError(_("Select from the answers listed."))
    if len(chosen) > limit:
        raise NotAllowedError(_("Choose %(most)s answers at most.") % {"most": limit})
    return chosen


def _clean_ranking(item: Item, value: Any) -> list[int]:
    options = len(item.settings.get("options", []))
    ranking = [int(_parse_number(entry)) for entry in (value if isinstance(value, list) else [])]
    if sorted(ranking) != list(range(options)):
        raise NotAllowedError(_("Give each line a different rank."))
    return ranking


def _clean_placement(item: Item, value: Any) -> list[float]:
    """Return [x, y], each from -100 to 100."""
    placement = [_parse_number(entry) for entry in (value if isinstance(value, list) else [])]
    if len(placement) != 2 or not all(-100 <= entry <= 100 for entry in placement):
        raise NotAllowedError(_("Place the point inside the chart: from -100 to 100 on each axis."))
    return placement


def _clean_vote(item: Item, value: Any) -> int:
    vote = int(_parse_number(value))
    if vote not in VOTES:
        raise NotAllowedError(_("Answer agree, disagree or pass."))
    return vote


def _clean_amount(item: Item, value: Any) -> int:
    """Return the value as a non-negative integer. `check_option_totals` checks the ballot's total."""
    number = _parse_number(value)
    if number < 0 or number != int(number):
        raise NotAllowedError(_("Enter a whole number of dots, zero or more."))
    return int(number)


def check_option_totals(consultation: Consultation, answers: Sequence[Answer]) -> None:
    """Raise NotAllowedError if the ballot's dots, points, ranks or total cost break the limits of the rule."""
    rule = consultation.rule
    amounts = [int(answer.value or 0) for answer in answers if answer.item.type == ItemType.OPTION]
    ballot = rule.get("ballot")
    points = rule.get("points")
    per_item = rule.get("per_item")
    if ballot == BallotType.KNAPSACK:
        _check_basket(answers, rule.get("budget", 0))
    elif ballot == BallotType.RANKING:
        _check_ranks([amount for amount in amounts if amount], points)
    else:
        _check_dots(amounts, points, per_item)


def _check_dots(amounts: Sequence[int], points: int | None, per_item: int | None) -> None:
    if points is not None and sum(amounts) > points:
        raise NotAllowedError(
            _("You placed %(placed)s but only have %(points)s: remove some.")
            % {"placed": sum(amounts), "points": points}
        )
    if per_item is not None and max(amounts, default=0) > per_item:
        raise NotAllowedError(_("Place %(most)s at most on one line.") % {"most": per_item})


def _check_basket(answers: Sequence[Answer], budget: int) -> None:
    cost = sum(answer.item.cost or 0 for answer in answers if answer.value)
    if cost > budget:
        raise NotAllowedError(_("Your basket is %(over)s over budget.") % {"over": format_euros(cost - budget)})


def _check_ranks(ranks: Sequence[int], max_ranks: int | None) -> None:
    if len(set(ranks)) < len(ranks):
        raise NotAllowedError(_("Two lines have the same rank: give each its own."))
    limit = min(max_ranks or len(ranks), len(ranks))
    if ranks and max(ranks) > limit:
        raise NotAllowedError(_("Use the ranks from 1 to %(most)s, without a gap.") % {"most": limit})


CLEANERS: dict[ItemType, Callable[[Item, Any], Any]] = {
    ItemType.OPEN: _clean_open_text,
    ItemType.SCALE: _clean_scale,
    ItemType.ESTIMATE: _clean_estimate,
    ItemType.CHOICE: _clean_choice,
    ItemType.RANKING: _clean_ranking,
    ItemType.PLACEMENT: _clean_placement,
    ItemType.STATEMENT: _clean_vote,
    ItemType.OPTION: _clean_amount,
    ItemType.PROPOSAL: _clean_vote,
}
