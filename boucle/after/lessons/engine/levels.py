"""Debrief level from an event's novelty and severity.

Three cumulative levels on a novelty and severity grid (French civil security directorate, J.-L. Wybo, guide to learning
from experience, 2006). The level in each cell is our interpretation.
"""

GRID = ((1, 1, 2), (1, 2, 3), (2, 3, 3))  # rows: novelty 1 to 3; columns: severity 1 to 3


def get_debrief_level(novelty: int, severity: int) -> int:
    """Return 1 (participants only) to 3 (public, with outsiders), or 0 if either rating is missing."""
    if not (1 <= novelty <= 3 and 1 <= severity <= 3):
        return 0
    return GRID[novelty - 1][severity - 1]
