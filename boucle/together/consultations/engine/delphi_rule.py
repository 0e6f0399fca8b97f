"""Parse a Delphi's rule from JSON. The rule is written before the first round and locked when that round opens.

Thresholds have a tolerance of 1e-9, so that 0.4 − 0.1 is at most 0.3. All stated conditions must hold together.

- `scale`: [low, high] with low < high. Required.
- `step`: the distance between two scale points, for distributions. The default is 1 if that gives at most 21 points,
  else a tenth of the scale. An answer is rounded to the nearest point, halves up.
- `quantile`: one of `quantiles.METHODS`. Default: "linear".
- `agreement`: {"median_at_least": x}. An item with consensus is agreed if its median is at least x.
- `disagreement`: {"median_at_most": x}. An item with consensus is rejected if its median is at most x.
- `consensus`: one or more of {"iqr_at_most": x, "sd_at_most": x, "share_at_least": share of the mode, 0 to 1}
  (Giannarou & Zervas 2014 use all three, with 0.51). It is required unless the rule has `seventy_fifteen`, `ipras`,
  `coefficient_of_variation` or, for choice items only, `choice_share_at_least`.
- `seventy_fifteen`: {"in_at_least": 0.70, "out_below": 0.15, "high": [7, 9], "low": [1, 3]}. These defaults are COMET's
  (Williamson et al., Trials 2012); "high" and "low" have defaults only on the scale [1, 9]. An item is "in" with at
  least 70% of ratings in "high" and under 15% in "low", and "out" in the opposite case. Agreement requires "in",
  disagreement requires "out", and consensus requires either.
- `ipras`: if true, consensus requires that the RAND/UCLA IPRAS test finds no disagreement. Scale [1, 9] only.
- `coefficient_of_variation`: {"at_most": x}, a condition of consensus.
- `choice_share_at_least`: the share that the top option needs for a choice to be agreed. Default: 0.66.
- `minimum_answers`: with fewer opinions than this, the verdict is "too_few". Default: 2.
- `minimum_cell`: a stakeholder group with fewer opinions than this is hidden. Default: 5.
- `stability`: one or more of {"histogram_below": 0 to 1, "kappa_at_least": −1 to 1, "coefficient_change_at_most": x},
  and "kappa_weights": "quadratic" (the default) or "linear". Default: {"histogram_below": 0.15} (Scheibe, Skutsch &
  Schofer 1975; Dajani, Sincoff & Talley 1979).
- `stop`: one or both of {"rounds_at_most": n, "when_stable": true}. Default: 3 rounds. Consensus is deliberately not a
  stopping criterion (von der Gracht 2012).
- `drop`: the verdicts that settle an item, so that it is not asked again. Default: ["agreed", "rejected"].
"""

from collections.abc import Mapping
from math import inf
from typing import Any

from boucle.together.consultations.engine import quantiles
from boucle.together.consultations.engine.delphi_types import (
    RAND_SCALE,
    Consensus,
    Rule,
    SeventyFifteen,
    Stability,
    Stop,
    Verdict,
)
from boucle.together.consultations.engine.errors import TranslatableError, gettext_noop
from boucle.together.consultations.engine.rule_parser import ObjectParser

MAX_SCALE_POINTS = 1001  # a distribution must stay readable
MAX_INTEGER_SPAN = 20
KAPPA_WEIGHTS = ("quadratic", "linear")
Range = tuple[float, float]


def parse(written: Any) -> Rule:
    """Parse a JSON object. Raise TranslatableError, a ValueError, naming the invalid key."""
    if not isinstance(written, Mapping):
        raise TranslatableError(gettext_noop("The rule is a JSON object: names and values between braces."))
    reader = ObjectParser(written)
    scale = reader.get_range("scale")
    rule = Rule(
        scale=scale,
        step=_parse_step(reader, scale),
        quantile=quantiles.validate_method(reader.get_value("quantile", "linear")),
        median_at_least=_parse_single_threshold(reader, "agreement", "median_at_least", *scale),
        median_at_most=_parse_single_threshold(reader, "disagreement", "median_at_most", *scale),
        consensus=_parse_consensus(reader),
        seventy_fifteen=_parse_seventy_fifteen(reader, scale),
        ipras=reader.get_bool("ipras"),
        coefficient_at_most=_parse_single_threshold(reader, "coefficient_of_variation", "at_most", 0, inf),
        choice_share_at_least=reader.get_number("choice_share_at_least", 0.66, 0, 1),
        minimum_answers=reader.get_positive_int("minimum_answers", 2),
        minimum_cell=reader.get_positive_int("minimum_cell", 5),
        stability=_parse_stability(reader),
        stop=_parse_stop(reader),
        drop=_parse_drop(reader),
    )
    reader.reject_unknown_keys()
    _check_consistency(reader, rule)
    return rule


def _parse_step(reader: ObjectParser, scale: Range) -> float:
    span = scale[1] - scale[0]
    default = 1.0 if span <= MAX_INTEGER_SPAN and span == round(span) else span / 10
    step = reader.get_number("step", default)
    if not 0 < step <= span or span / step > MAX_SCALE_POINTS - 1 or abs(span / step - round(span / step)) > 1e-9:
        message = gettext_noop("“%(key)s” cuts the scale into equal steps: a whole number of them, %(most)s at most.")
        reader.fail("step", message, most=MAX_SCALE_POINTS - 1)
    return step


def _parse_single_threshold(reader: ObjectParser, name: str, key: str, low: float, high: float) -> float | None:
    part = reader.get_object(name)
    if not reader.has(name):
        return None
    value = part.get_optional_number(key, low, high)
    part.reject_unknown_keys()
    if value is None:
        part.fail(key, gettext_noop("“%(key)s” is missing."))
    return value


def _parse_consensus(reader: ObjectParser) -> Consensus:
    part = reader.get_object("consensus")
    parsed = Consensus(
        iqr_at_most=part.get_optional_number("iqr_at_most", 0),
        sd_at_most=part.get_optional_number("sd_at_most", 0),
        share_at_least=part.get_optional_number("share_at_least", 0, 1),
    )
    part.reject_unknown_keys()
    return parsed


def _parse_seventy_fifteen(reader: ObjectParser, scale: Range) -> SeventyFifteen | None:
    part = reader.get_object("seventy_fifteen")
    if not reader.has("seventy_fifteen"):
        return None
    parsed = SeventyFifteen(
        in_at_least=part.get_number("in_at_least", 0.70, 0, 1),
        out_below=part.get_number("out_below", 0.15, 0, 1),
        high=_parse_band(part, "high", (7.0, 9.0), scale),
        low=_parse_band(part, "low", (1.0, 3.0), scale),
    )
    part.reject_unknown_keys()
    if parsed.high[0] <= parsed.low[1]:
        part.fail("high", gettext_noop("“%(key)s” must be entirely above “low”."))
    if parsed.in_at_least < parsed.out_below:
        part.fail("in_at_least", gettext_noop("“%(key)s” cannot be less than “out_below”."))
    return parsed


def _parse_band(part: ObjectParser, name: str, default: Range, scale: Range) -> Range:
    if not part.has(name) and scale == RAND_SCALE:
        part.get_value(name)
        return default
    low, high = part.get_range(name)
    if low < scale[0] or high > scale[1]:
        part.fail(name, gettext_noop("“%(key)s” is outside the scale."))
    return low, high


def _parse_stability(reader: ObjectParser) -> Stability:
    part = reader.get_object("stability")
    parsed = Stability(
        histogram_below=part.get_optional_number("histogram_below", 0, 1),
        kappa_at_least=part.get_optional_number("kappa_at_least", -1, 1),
        coefficient_change_at_most=part.get_optional_number("coefficient_change_at_most", 0),
        kappa_weights=part.get_choice("kappa_weights", KAPPA_WEIGHTS, KAPPA_WEIGHTS[0]),
    )
    part.reject_unknown_keys()
    thresholds = (parsed.histogram_below, parsed.kappa_at_least, parsed.coefficient_change_at_most)
    return (
        parsed
        if any(threshold is not None for threshold in thresholds)
        else Stability(kappa_weights=parsed.kappa_weights)
    )


def _parse_stop(reader: ObjectParser) -> Stop:
    part = reader.get_object("stop")
    max_rounds = (
        part.get_positive_int("rounds_at_most", 3) if part.has("rounds_at_most") else part.get_value("rounds_at_most")
    )
    parsed = Stop(rounds_at_most=max_rounds, when_stable=part.get_bool("when_stable"))
    part.reject_unknown_keys()
    return parsed if parsed != Stop(None) else Stop()


def _parse_drop(reader: ObjectParser) -> frozenset[Verdict]:
    names = reader.get_value("drop", [Verdict.AGREED, Verdict.REJECTED])
    known = {str(verdict) for verdict in Verdict}
    if not isinstance(names, list) or not all(isinstance(name, str) and name in known for name in names):
        message = gettext_noop("“%(key)s” is a list of verdicts: %(known)s.")
        reader.fail("drop", message, known=", ".join(Verdict))
    return frozenset(Verdict(name) for name in names)


def _check_consistency(reader: ObjectParser, rule: Rule) -> None:
    if rule.ipras and rule.scale != RAND_SCALE:
        reader.fail("ipras", gettext_noop("“%(key)s” only applies to the scale [1, 9]."))
    low, high = rule.median_at_most, rule.median_at_least
    if low is not None and high is not None and low >= high:
        message = gettext_noop("“%(key)s” must be less than “agreement.median_at_least”.")
        reader.fail("disagreement.median_at_most", message)
    if not (rule.has_consensus_condition or reader.has("choice_share_at_least")):
        message = gettext_noop("“%(key)s” is missing: the condition under which people agree, as in “iqr_at_most”: 3.")
        reader.fail("consensus", message)
