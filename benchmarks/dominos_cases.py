"""Benchmark Monte Carlo draws of autonomies, and single-failure ranking, on 10,000 services.

python -m benchmarks.dominos_cases [services] [workers]

The baseline for draws is sampling alone. Their target applies to the French and Belgian rotations; two days of
back-to-back cuts, which nobody plans, are only reported. The baseline for single failures is one sparse product of the
dependencies with the matrix of all cases: the first wave of each.
"""

import sys
import time
from collections.abc import Callable
from typing import Any

import numpy as np
from scipy.sparse import csr_array, eye_array

from benchmarks import valleys
from boucle.before.dominos.engine import draws, model, ranking, schedule
from boucle.before.dominos.engine.model import Dependencies, Model
from boucle.before.dominos.engine.timeline import Outages

SERVICES, DRAWS = 10_000, 1000
TRANCHES = [f"t{number}" for number in range(valleys.TRANCHES)]
BELGIAN, FRENCH = ROTATIONS = "Belgian evenings", "French windows"
MAX_DRAWS_SECONDS, MAX_SINGLE_SECONDS = 10.0, 30.0


def main() -> None:
    count = int(sys.argv[1]) if len(sys.argv) > 1 else SERVICES
    workers = int(sys.argv[2]) if len(sys.argv) > 2 else None
    services, dependencies, outages = valleys.generate_network(count)
    town = model.compile(services, dependencies)
    sampled, _ = _time_call(lambda: _sample_autonomies(town))
    plans = {
        BELGIAN: _build_outages(town, schedule.belgian(2, TRANCHES)),
        FRENCH: _build_outages(town, schedule.french(TRANCHES, 2)),
        "cuts without a pause": outages,
    }
    spent = {name: _measure_draws(name, town, plan, sampled, workers) for name, plan in plans.items()}
    single, cases = _time_call(lambda: ranking.single(town, valleys.HORIZON, workers=workers))
    wave, _ = _time_call(lambda: _compute_first_wave(dependencies, count))
    print(f"{len(cases)} services lost alone in {single:.1f} s; limit {wave:.3f} s, ratio 1/{single / wave:.0f}")
    if max(spent[name] for name in ROTATIONS) > MAX_DRAWS_SECONDS or single > MAX_SINGLE_SECONDS:
        raise SystemExit(f"slower than {MAX_DRAWS_SECONDS:.0f} s or {MAX_SINGLE_SECONDS:.0f} s")


def _build_outages(town: Model, cuts: list[schedule.Cut]) -> Outages:
    return schedule.outages(town.services, cuts)


def _measure_draws(name: str, town: Model, outages: Outages, sampled: float, workers: int | None) -> float:
    """Return the seconds for a thousand two-day draws."""
    spent, result = _time_call(lambda: draws.draw(town, outages, valleys.HORIZON, DRAWS, 1, workers=workers))
    print(f"{DRAWS} draws of {len(town)} services, {name}: mean {result.total.mean():.0f} person-hours", end=" ")
    print(f"in {spent:.1f} s; limit {sampled:.2f} s, ratio 1/{spent / sampled:.0f}")
    return spent


def _sample_autonomies(town: Model) -> None:
    for number in range(DRAWS):
        draws.sample_autonomies(town, 1, number)


def _compute_first_wave(dependencies: Dependencies, count: int) -> None:
    matrix = csr_array(
        (np.ones(len(dependencies), np.float32), (dependencies.service, dependencies.supplier)), shape=(count, count)
    )
    matrix @ eye_array(count, dtype=np.float32, format="csr")


def _time_call(work: Callable[[], Any]) -> tuple[float, Any]:
    started = time.perf_counter()
    result = work()
    return time.perf_counter() - started, result


if __name__ == "__main__":
    main()
