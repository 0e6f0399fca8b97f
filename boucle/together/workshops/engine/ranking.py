"""Select the winners of a vote without breaking ties."""

from collections.abc import Mapping
from dataclasses import dataclass


@dataclass(frozen=True)
class Selection:
    """The result of a vote: the clear winners, and the options that are tied for the remaining `places`."""

    winners: list[int]
    tied: list[int]
    places: int


def select_winners(points: Mapping[int, int], places: int) -> Selection:
    """Select up to `places` options, best first. `points` maps option ids to scores; a score of 0 never wins."""
    ranked = sorted((option for option in points if points[option]), key=lambda option: -points[option])
    if len(ranked) <= places or points[ranked[places]] < points[ranked[places - 1]]:
        return Selection(ranked[:places], [], 0)
    cut = points[ranked[places]]
    winners = [option for option in ranked if points[option] > cut]
    return Selection(winners, [option for option in ranked if points[option] == cut], places - len(winners))
