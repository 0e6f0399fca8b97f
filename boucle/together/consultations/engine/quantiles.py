"""Compute quantiles by the method that a Delphi's rule names, since the method can change a verdict.

Methods have numpy's names. Nine are from Hyndman & Fan, "Sample Quantiles in Statistical Packages", The American
Statistician 50 (1996). The other four pick or average the two nearest values.
"""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from typing import Any

import numpy as np
from numpy.typing import NDArray

from boucle.together.consultations.engine.errors import TranslatableError, gettext_noop

Answers = Iterable[float | None] | NDArray[np.float64]  # None and NaN: "no opinion"
SortedOpinions = NDArray[np.float64]  # ascending, without "no opinion"

METHODS = (
    "linear",
    "inverted_cdf",
    "averaged_inverted_cdf",
    "closest_observation",
    "interpolated_inverted_cdf",
    "hazen",
    "weibull",
    "median_unbiased",
    "normal_unbiased",
    "lower",
    "higher",
    "midpoint",
    "nearest",
)


@dataclass(frozen=True)
class Quartiles:
    q1: float | None
    median: float | None
    q3: float | None


def validate_method(method: Any) -> str:
    if not isinstance(method, str) or method not in METHODS:
        message = gettext_noop("“%(key)s”: no quantile method is called “%(method)s”. Known: %(known)s.")
        raise TranslatableError(message, key="quantile", method=method, known=", ".join(METHODS))
    return method


def to_array(values: Answers) -> NDArray[np.float64]:
    """Convert answers to an array with NaN for "no opinion". Raise TranslatableError for an infinite value."""
    answers = np.array([np.nan if value is None else value for value in values], dtype=np.float64)
    if np.isinf(answers).any():
        raise TranslatableError(gettext_noop("An answer must be a finite number."))
    return answers


def sort_opinions(values: Answers) -> SortedOpinions:
    """Return the sorted answers without "no opinion". Sorting makes rounding independent of the input order."""
    answers = to_array(values)
    return np.sort(answers[~np.isnan(answers)])


def compute_quantiles(values: Answers, shares: Sequence[float], method: str) -> list[float | None]:
    validate_method(method)
    opinions = sort_opinions(values)
    if opinions.size == 0:
        return [None] * len(shares)
    return [float(quantile) for quantile in np.quantile(opinions, list(shares), method=method)]  # type: ignore[call-overload]  # a plain str, validated above


def quartiles(values: Answers, method: str = "linear") -> Quartiles:
    """Return the three quartiles, computed by the given quantile method.

    The method also affects the median: for an even count, "linear" averages the two central values and "inverted_cdf"
    takes the lower one.
    """
    return Quartiles(*compute_quantiles(values, (0.25, 0.5, 0.75), method))
