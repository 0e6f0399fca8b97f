"""Default decision rule of each method, and its validation."""

from collections.abc import Callable, Mapping
from typing import Any

from django.utils.translation import gettext as _

from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.together.consultations.engine import decision, delphi_rule, errors
from boucle.together.consultations.enums import BallotType, Method

ALLOCATIONS = ("most-votes", "greedy", "greedy-no-skip", "equal-shares")
MAJORITIES = ("simple", "absolute", "two-thirds")
DEFAULT_RULES: dict[Method, dict[str, Any]] = {
    Method.DELPHI: {
        "scale": [1, 9],
        "quantile": "linear",
        "agreement": {"median_at_least": 7},
        "disagreement": {"median_at_most": 3},
        "consensus": {"iqr_at_most": 3},
        "stability": {"histogram_below": 0.15},
        "minimum_answers": 5,
    },
    Method.OPINIONS: {"minimum_votes": 7, "minimum_group": 5, "resamples": 100},
    Method.BUDGET: {"ballot": "dots", "points": 2, "per_item": 2, "allocation": "most-votes", "winners": 4},
    Method.CONSENT: {"review_months": 12, "quorum_share": decision.DEFAULT_QUORUM_PERCENT},
    Method.VOTE: {"majority": "simple"},
}


def validate_rule(method: Method, rule: Any) -> dict[str, Any]:
    if not isinstance(rule, dict):
        raise NotAllowedError(_("The rule is a list of names and values."))
    VALIDATORS[method](rule)
    return _drop_nulls(rule)


def _drop_nulls(rule: dict[str, Any]) -> dict[str, Any]:
    """Remove the keys whose value is null, at any depth. Validation ignores such keys, and the pages expect none."""
    return {
        name: _drop_nulls(value) if isinstance(value, dict) else value
        for name, value in rule.items()
        if value is not None
    }


def _check_delphi_rule(rule: Mapping[str, Any]) -> None:
    try:
        delphi_rule.parse(dict(rule))
    except errors.TranslatableError as error:
        raise NotAllowedError(_(error.message) % error.values) from error


def _check_opinions_rule(rule: Mapping[str, Any]) -> None:
    _check_known_keys(rule, {"minimum_votes", "minimum_group", "resamples"})
    _check_integer(rule, "minimum_votes", 1, 100)
    _check_integer(rule, "minimum_group", 2, 1000)
    _check_integer(rule, "resamples", 0, 1000)


def _check_budget_rule(rule: Mapping[str, Any]) -> None:
    _check_known_keys(
        rule, {"ballot", "points", "per_item", "allocation", "winners", "budget", "minimum_votes", "incompatible"}
    )
    _check_choice(rule, "ballot", BallotType.values)
    _check_choice(rule, "allocation", ALLOCATIONS)
    _check_integer(rule, "points", 1, 1000)
    _check_integer(rule, "per_item", 1, 1000)
    _check_integer(rule, "minimum_votes", 0, 10**9)
    if rule["allocation"] == "most-votes":
        _check_integer(rule, "winners", 1, 1000, is_required=True)
    else:
        _check_integer(rule, "budget", 1, 10**12, is_required=True)


def _check_consent_rule(rule: Mapping[str, Any]) -> None:
    _check_known_keys(rule, {"review_months", "quorum_share"})
    _check_integer(rule, "quorum_share", 1, 100)
    _check_integer(rule, "review_months", 1, 60, is_required=True)


def _check_vote_rule(rule: Mapping[str, Any]) -> None:
    _check_known_keys(rule, {"majority", "quorum_share"})
    _check_choice(rule, "majority", MAJORITIES)
    _check_integer(rule, "quorum_share", 1, 100)


def _check_known_keys(rule: Mapping[str, Any], names: set[str]) -> None:
    unknown = sorted(set(rule) - names)
    if unknown:
        raise NotAllowedError(_("Unknown name in the rule: “%(name)s”.") % {"name": unknown[0]})


def _check_choice(rule: Mapping[str, Any], name: str, values: Any) -> None:
    if rule.get(name) not in values:
        raise NotAllowedError(_("“%(name)s” must be one of: %(values)s.") % {"name": name, "values": ", ".join(values)})


def _check_integer(rule: Mapping[str, Any], name: str, low: int, high: int, *, is_required: bool = False) -> None:
    value = rule.get(name)
    if value is None and not is_required:
        return
    if not isinstance(value, int) or isinstance(value, bool) or not low <= value <= high:
        message = _("“%(name)s” must be a whole number from %(low)s to %(high)s.")
        raise NotAllowedError(message % {"name": name, "low": low, "high": high})


VALIDATORS: dict[Method, Callable[[Mapping[str, Any]], None]] = {
    Method.DELPHI: _check_delphi_rule,
    Method.OPINIONS: _check_opinions_rule,
    Method.BUDGET: _check_budget_rule,
    Method.CONSENT: _check_consent_rule,
    Method.VOTE: _check_vote_rule,
}
