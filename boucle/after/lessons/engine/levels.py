"""Choose who takes part in a debrief, from an event's novelty and severity.

The three levels come from a guide to learning from experience (J.-L. Wybo, French civil security directorate, 2006).
The level in each cell of the grid is our interpretation.
"""

GRID = ((1, 1, 2), (1, 2, 3), (2, 3, 3))  # rows: novelty 1 to 3; columns: severity 1 to 3


def get_debrief_level(novelty: int, severity: int) -> int:
    """Return the debrief's level, from 1 (participants only) to 3 (public), or 0 if a rating is missing."""
    if not (1 <= novelty <= 3 and 1 <= severity <= 3):
        return 0
    return GRID[novelty - 1][severity - 1]
