"""How the town's records give a new situation its instructions."""

from collections.abc import Callable, Sequence

from boucle.foundation.territories.models import Territory

# Each takes the territory, the hazard, the situation's name and the instructions so far, and returns those to use.
INSTRUCTION_FINDERS: list[Callable[[Territory, str, str, Sequence[str]], list[str]]] = []
