"""Benchmark Monte Carlo draws of autonomies, and single-failure ranking, on 10,000 services.

python -m benchmarks.dominos_cases [services] [workers]

The baseline for draws is sampling alone. The baseline for single failures is one sparse product of the dependencies
with the matrix of all cases: the first wave of each.
"""

import sys
from functools import partial

import numpy as np
from scipy.sparse import csr_array, eye_array

from benchmarks import figures, valleys
from boucle.before.dominos.engine import draws, model, ranking, schedule
from boucle.before.dominos.engine.model import Dependencies, Model

SERVICES, DRAWS = 10_000, 1000
TRANCHES = [f"t{number}" for number in range(valleys.TRANCHES)]
MAX_DRAWS_SECONDS, MAX_SINGLE_SECONDS = 10.0, 30.0


def main() -> None:
    count = int(sys.argv[1]) if len(sys.argv) > 1 else SERVICES
    workers = int(sys.argv[2]) if len(sys.argv) > 2 else None
    services, dependencies, _ = valleys.generate_network(count)
    town = model.compile(services, dependencies)
    sampled, _ = figures.time_call(lambda: _sample_autonomies(town))
    for name, cuts in {"Belgian": schedule.belgian(2, TRANCHES), "French": schedule.french(TRANCHES, 2)}.items():
        outages = schedule.outages(town.services, cuts)
        spent, _ = figures.time_call(partial(draws.draw, town, outages, valleys.HORIZON, DRAWS, 1, workers=workers))
        figures.report(f"{DRAWS:,} draws, {name} rotation", spent, "s", baseline=sampled, at_most=MAX_DRAWS_SECONDS)
    single, cases = figures.time_call(lambda: ranking.single(town, valleys.HORIZON, workers=workers))
    wave, _ = figures.time_call(lambda: _compute_first_wave(dependencies, count))
    figures.report(f"{len(cases):,} services, each lost alone", single, "s", baseline=wave, at_most=MAX_SINGLE_SECONDS)


def _sample_autonomies(town: Model) -> None:
    for number in range(DRAWS):
        draws.sample_autonomies(town, 1, number)


def _compute_first_wave(dependencies: Dependencies, count: int) -> None:
    matrix = csr_array(
        (np.ones(len(dependencies), np.float32), (dependencies.service, dependencies.supplier)), shape=(count, count)
    )
    matrix @ eye_array(count, dtype=np.float32, format="csr")


if __name__ == "__main__":
    figures.run(main)
