"""Trace a service's loss back to the outage that caused it."""

from dataclasses import dataclass

from boucle.before.dominos.engine.timeline import NOBODY, Losses


@dataclass(frozen=True)
class Step:
    """`service` was lost at minute `start`; `outage` is the outage's row, or NOBODY if a supplier caused it."""

    service: int
    start: int
    wave: int
    outage: int


def chain(losses: Losses, service: int, minute: int | None = None) -> list[Step]:
    """Return the causal chain from the service's loss at `minute` (default: its first) to the outage; [] if it is up.

    Each step is the supplier that broke the previous step's gate. Mutually dependent services may recur, each time
    earlier.
    """
    rows = losses.of(service)
    row = losses.at(service, minute) if minute is not None else rows.start if rows.start < rows.stop else NOBODY
    steps: list[Step] = []
    while row != NOBODY and len(steps) <= len(losses):
        steps.append(
            Step(int(losses.service[row]), int(losses.start[row]), int(losses.wave[row]), int(losses.outage[row]))
        )
        because = int(losses.because[row])
        row = losses.at(because, int(losses.since[row])) if because != NOBODY else NOBODY
    return steps
