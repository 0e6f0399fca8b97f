"""Apply a rule to statistics: an item's verdict, whether it is settled, and when rounds end.

A verdict concerns consensus only; see `stability` and `dropout` for the rest.
"""

from collections.abc import Collection, Iterator
from enum import StrEnum

from boucle.together.consultations.engine.delphi_summary import TOLERANCE, Summary
from boucle.together.consultations.engine.delphi_types import Rule, SeventyFifteen, Verdict


class Ending(StrEnum):
    """The reason why a Delphi has no next round. Do not change the values."""

    SETTLED = "settled"  # no item is left to ask
    STABLE = "stable"  # every unsettled item is stable
    ROUNDS = "rounds"  # maximum number of rounds reached


def compute_verdict(stats: Summary, rule: Rule) -> Verdict:
    if stats.n < max(1, rule.minimum_answers):
        return Verdict.TOO_FEW
    if not (rule.has_consensus_condition and all(_consensus_conditions(stats, rule))):
        return Verdict.NO_CONSENSUS
    if _are_stated_and_met(_agreement_conditions(stats, rule)):
        return Verdict.AGREED
    return Verdict.REJECTED if _are_stated_and_met(_disagreement_conditions(stats, rule)) else Verdict.UNDECIDED


def compute_choice_verdict(n: int, share: float | None, is_tied: bool, rule: Rule) -> Verdict:
    if n < max(1, rule.minimum_answers) or share is None:
        return Verdict.TOO_FEW
    is_agreed = not is_tied and at_least(share, rule.choice_share_at_least)
    return Verdict.AGREED if is_agreed else Verdict.NO_CONSENSUS


def is_settled(found: Verdict, rule: Rule) -> bool:
    return found in rule.drop


def ending(rounds_done: int, open_items_stable: Collection[bool | None], rule: Rule) -> Ending | None:
    """Return why the Delphi stops after `rounds_done` rounds, or None if it continues.

    `open_items_stable` says whether each unsettled item is stable. A value of None means that this is not known yet.
    """
    if rounds_done and not open_items_stable:
        return Ending.SETTLED
    if rule.stop.when_stable and all(open_items_stable) and open_items_stable:
        return Ending.STABLE
    max_rounds = rule.stop.rounds_at_most
    return Ending.ROUNDS if max_rounds is not None and rounds_done >= max_rounds else None


def _consensus_conditions(stats: Summary, rule: Rule) -> Iterator[bool]:
    consensus = rule.consensus
    yield at_most(stats.iqr, consensus.iqr_at_most)
    yield at_most(stats.sd, consensus.sd_at_most)
    yield at_least(stats.commonest_share, consensus.share_at_least)
    yield at_most(stats.coefficient_of_variation, rule.coefficient_at_most)
    if rule.ipras:
        yield stats.is_ipras_disagreement is False
    if rule.seventy_fifteen:
        yield _is_high_band_consensus(stats, rule.seventy_fifteen) or _is_low_band_consensus(
            stats, rule.seventy_fifteen
        )


def _agreement_conditions(stats: Summary, rule: Rule) -> Iterator[bool]:
    if rule.median_at_least is not None:
        yield at_least(stats.median, rule.median_at_least)
    if rule.seventy_fifteen:
        yield _is_high_band_consensus(stats, rule.seventy_fifteen)


def _disagreement_conditions(stats: Summary, rule: Rule) -> Iterator[bool]:
    if rule.median_at_most is not None:
        yield at_most(stats.median, rule.median_at_most)
    if rule.seventy_fifteen:
        yield _is_low_band_consensus(stats, rule.seventy_fifteen)


def _are_stated_and_met(conditions: Iterator[bool]) -> bool:
    """Return whether there is at least one condition and all of them hold."""
    found = list(conditions)
    return bool(found) and all(found)


def _is_high_band_consensus(stats: Summary, bands: SeventyFifteen) -> bool:
    return at_least(stats.high_share, bands.in_at_least) and is_below(stats.low_share, bands.out_below)


def _is_low_band_consensus(stats: Summary, bands: SeventyFifteen) -> bool:
    return at_least(stats.low_share, bands.in_at_least) and is_below(stats.high_share, bands.out_below)


def at_least(value: float | None, threshold: float | None) -> bool:
    """Return whether value ≥ threshold, within tolerance. With no threshold, anything passes, even a None value."""
    return threshold is None or (value is not None and value >= threshold - TOLERANCE)


def at_most(value: float | None, threshold: float | None) -> bool:
    return threshold is None or (value is not None and value <= threshold + TOLERANCE)


def is_below(value: float | None, threshold: float) -> bool:
    return value is not None and value < threshold - TOLERANCE
