"""Allowed transitions between lesson stages."""

from boucle.after.lessons.enums import Stage

TRANSITIONS: dict[Stage, frozenset[Stage]] = {
    Stage.OBSERVED: frozenset({Stage.ANALYSED, Stage.REFUSED}),
    Stage.ANALYSED: frozenset({Stage.DECIDED, Stage.REFUSED}),
    Stage.DECIDED: frozenset({Stage.UNDER_WAY}),
    Stage.UNDER_WAY: frozenset({Stage.DONE}),
    Stage.DONE: frozenset({Stage.VERIFIED, Stage.UNDER_WAY}),
    Stage.VERIFIED: frozenset({Stage.ANALYSED}),
    Stage.REFUSED: frozenset({Stage.ANALYSED}),
}


def is_allowed(source: Stage, target: Stage) -> bool:
    return target in TRANSITIONS[source]
