"""Trace a service's loss back to the outage that caused it."""

from dataclasses import dataclass

from boucle.before.dominos.engine.timeline import NOBODY, Losses


@dataclass(frozen=True)
class Step:
    """One loss in a causal chain. `outage` is the row of the outage that caused it directly, or NOBODY."""

    service: int
    start: int
    wave: int
    outage: int


def chain(losses: Losses, service: int, minute: int | None = None) -> list[Step]:
    """Return the chain of losses that leads from a service's loss back to the outage, or [] if there is no loss.

    The chain starts from the loss at `minute`, or from the service's first loss if `minute` is None. A service in a
    cycle may appear more than once.
    """
    rows = losses.of(service)
    if minute is not None:
        row = losses.at(service, minute)
    elif rows.start < rows.stop:
        row = rows.start
    else:
        row = NOBODY
    steps: list[Step] = []
    while row != NOBODY and len(steps) <= len(losses):
        steps.append(
            Step(int(losses.service[row]), int(losses.start[row]), int(losses.wave[row]), int(losses.outage[row]))
        )
        because = int(losses.because[row])
        row = losses.at(because, int(losses.since[row])) if because != NOBODY else NOBODY
    return steps
