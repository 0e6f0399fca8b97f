"""Benchmark one simulation of 1,000,000 services and 3,000,000 dependencies over two days of rotating cuts.

python -m benchmarks.dominos [services]

The baseline is one sparse matrix-vector product for each minute at which something changes, the least a matrix-based
cascade must do. Half the size is measured for growth, then a commune.
"""

import resource
import sys
import time
from collections.abc import Callable
from typing import Any

import numpy as np
from scipy.sparse import csr_array

from benchmarks import valleys
from boucle.before.dominos.engine import model, run, tally

SERVICES, COMMUNE_SERVICES = 1_000_000, 500
MAX_SECONDS, MAX_COMMUNE_SECONDS = 5.0, 0.2
MAX_MEMORY_MIB = 1536
MAX_GROWTH = 2.6  # for twice the dependencies
MIN_RATIO = 1 / 8


def main() -> None:
    count = int(sys.argv[1]) if len(sys.argv) > 1 else SERVICES
    half, _ = _measure_simulation(count // 2)
    seconds, baseline = _measure_simulation(count)
    small, _ = _measure_simulation(COMMUNE_SERVICES, runs=5)
    memory = resource.getrusage(resource.RUSAGE_SELF).ru_maxrss / 1024
    print(f"growth ×{seconds / half:.2f} for twice the dependencies, bound ×{MAX_GROWTH}")
    print(f"memory {memory:.0f} MiB, bound {MAX_MEMORY_MIB} MiB")
    print(f"a commune {small * 1000:.0f} ms, bound {MAX_COMMUNE_SECONDS * 1000:.0f} ms")
    over = {
        "time": seconds > MAX_SECONDS,
        "commune": small > MAX_COMMUNE_SECONDS,
        "memory": memory > MAX_MEMORY_MIB,
        "ratio": baseline / seconds < MIN_RATIO,
        "growth": seconds > half * MAX_GROWTH,
    }
    if any(over.values()):
        raise SystemExit("over its bound: " + ", ".join(name for name, is_over in over.items() if is_over))


def _measure_simulation(count: int, runs: int = 2) -> tuple[float, float]:
    services, dependencies, outages = valleys.generate_network(count)
    compiling, town = _time_best(lambda: model.compile(services, dependencies), 1)
    seconds, losses = _time_best(lambda: run.run(town, outages, valleys.HORIZON), runs)
    minutes = len(np.unique(np.concatenate((losses.start, losses.end))))
    matrix = csr_array(
        (np.ones(len(dependencies), np.float32), (dependencies.service, dependencies.supplier)), shape=(count, count)
    )
    state = np.ones(count, np.float32)
    product, _ = _time_best(lambda: matrix @ state, 3)
    hours = tally.tally(town, losses).total
    print(
        f"{count} services, {len(dependencies)} dependencies: compiled in {compiling:.2f} s; {len(losses)} losses",
        end=", ",
    )
    print(f"{minutes} minutes, {hours:.0f} person-hours in {seconds:.2f} s;", end=" ")
    print(f"limit {product * minutes:.2f} s, ratio {product * minutes / seconds:.2f}")
    return seconds, product * minutes


def _time_best(work: Callable[[], Any], runs: int) -> tuple[float, Any]:
    """Return the fastest run's seconds, and the result."""
    times = []
    for _ in range(runs):
        started = time.perf_counter()
        result = work()
        times.append(time.perf_counter() - started)
    return min(times), result


if __name__ == "__main__":
    main()
