"""The input-output inoperability model (Haimes and Jiang 2001): q = A·q + c.

q is the share of each sector that is out of service, and c the share lost to external causes. A[i, j] is the share that
sector i loses when sector j is fully out.
"""

from typing import Any

import numpy as np
from numpy.typing import NDArray

from boucle.before.dominos.engine.model import Floats
from boucle.foundation.core import errors
from boucle.foundation.core.errors import gettext_noop as _

UNBOUNDED_MESSAGE = _("These sectors keep increasing each other’s losses: the losses never converge.")
SHAPE_MESSAGE = _("%(sectors)s sectors have a matrix of %(sectors)s by %(sectors)s and as many losses.")


def at_rest(matrix: NDArray[Any], lost: NDArray[Any]) -> Floats:
    """Return the equilibrium inoperability (I - A)⁻¹·c. Values may exceed 1, so callers must cap them.

    Raise a ValueError if the spectral radius is 1 or more, as losses then grow without bound.
    """
    matrix, lost = _validate_shapes(matrix, lost)
    if max(abs(np.linalg.eigvals(matrix)), default=0.0) >= 1:
        raise errors.TranslatableError(UNBOUNDED_MESSAGE)
    return np.linalg.solve(np.eye(len(lost)) - matrix, lost).astype(np.float64)


def over_time(matrix: NDArray[Any], lost: NDArray[Any], speed: NDArray[Any], steps: int) -> Floats:
    """Iterate q(t + 1) = q(t) + K·(A·q(t) + c - q(t)) and return one row per step. `speed` is the diagonal of K."""
    matrix, lost = _validate_shapes(matrix, lost)
    shares = np.zeros((steps + 1, len(lost)))
    for step in range(steps):
        now = shares[step]
        shares[step + 1] = np.clip(now + speed * (matrix @ now + lost - now), 0, 1)
    return shares


def _validate_shapes(matrix: NDArray[Any], lost: NDArray[Any]) -> tuple[Floats, Floats]:
    table = np.asarray(matrix, float)
    given = np.asarray(lost, float)
    if given.ndim != 1 or table.shape != (len(given), len(given)):
        raise errors.TranslatableError(SHAPE_MESSAGE, sectors=len(given))
    return table, given
