"""Types of a parsed Delphi rule and of its verdicts; `delphi_rule` documents each key."""

from dataclasses import dataclass
from enum import StrEnum

RAND_SCALE = (1.0, 9.0)  # IPRAS and COMET's bands are defined on this scale


class Verdict(StrEnum):
    """The verdict on one item in one round. Do not change the values: exports and `boucle recompute` print them."""

    AGREED = "agreed"  # agreement and consensus
    REJECTED = "rejected"  # disagreement and consensus
    UNDECIDED = "undecided"  # consensus, but neither agreement nor disagreement
    NO_CONSENSUS = "no_consensus"
    TOO_FEW = "too_few"  # fewer opinions than the rule's minimum


@dataclass(frozen=True)
class Consensus:
    """Dispersion thresholds, None if unset: `iqr` and `sd` in scale units, `share` from 0 to 1."""

    iqr_at_most: float | None = None
    sd_at_most: float | None = None
    share_at_least: float | None = None


@dataclass(frozen=True)
class SeventyFifteen:
    in_at_least: float
    out_below: float
    high: tuple[float, float]
    low: tuple[float, float]


@dataclass(frozen=True)
class Stability:
    histogram_below: float | None = 0.15
    kappa_at_least: float | None = None
    coefficient_change_at_most: float | None = None
    kappa_weights: str = "quadratic"


@dataclass(frozen=True)
class Stop:
    rounds_at_most: int | None = 3
    when_stable: bool = False


@dataclass(frozen=True)
class Rule:
    scale: tuple[float, float]
    step: float
    quantile: str = "linear"
    median_at_least: float | None = None
    median_at_most: float | None = None
    consensus: Consensus = Consensus()
    seventy_fifteen: SeventyFifteen | None = None
    ipras: bool = False
    coefficient_at_most: float | None = None
    choice_share_at_least: float = 0.66
    minimum_answers: int = 2
    minimum_cell: int = 5
    stability: Stability = Stability()
    stop: Stop = Stop()
    drop: frozenset[Verdict] = frozenset({Verdict.AGREED, Verdict.REJECTED})

    @property
    def has_consensus_condition(self) -> bool:
        others = (self.seventy_fifteen, self.coefficient_at_most)
        return self.ipras or self.consensus != Consensus() or any(other is not None for other in others)

    @property
    def mark_count(self) -> int:
        return round((self.scale[1] - self.scale[0]) / self.step) + 1

    @property
    def marks(self) -> tuple[float, ...]:
        """The scale points from low to high, rounded so that 3 · 0.1 gives 0.3."""
        return tuple(round(self.scale[0] + index * self.step, 9) for index in range(self.mark_count))
