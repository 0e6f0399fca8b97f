"""Bootstrap confidence interval of a median."""

from dataclasses import dataclass
from typing import Any

import numpy as np
import scipy

from boucle.together.consultations.engine import quantiles
from boucle.together.consultations.engine.quantiles import Answers

CONFIDENCE = 0.95
RESAMPLES = 1999
MAX_BATCH_CELLS = 2_000_000  # resampled answers held in memory: 16 MB


@dataclass(frozen=True)
class Interval:
    low: float
    high: float
    confidence: float = CONFIDENCE


def median_interval(values: Answers, method: str, seed: int = 0) -> Interval | None:
    """Percentile bootstrap of the median (Efron & Tibshirani, An Introduction to the Bootstrap, 1993, chapter 13).

    It returns None with fewer than two opinions. The interval depends on the seed but not on the order of the answers,
    and always lies within their range.
    """
    opinions = quantiles.sort_opinions(values)
    if opinions.size < 2:
        return None

    def median(sample: Any, axis: int) -> Any:
        return np.quantile(sample, 0.5, axis=axis, method=method)  # type: ignore[call-overload]  # `method` is a plain str

    confidence_interval = scipy.stats.bootstrap(
        (opinions,),
        median,
        n_resamples=RESAMPLES,
        batch=max(1, MAX_BATCH_CELLS // opinions.size),
        confidence_level=CONFIDENCE,
        method="percentile",
        vectorized=True,
        rng=np.random.default_rng(seed),
    ).confidence_interval
    return Interval(float(confidence_interval.low), float(confidence_interval.high))
