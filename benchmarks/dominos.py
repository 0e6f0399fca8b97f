"""Benchmark one simulation of 1,000,000 services and 3,000,000 dependencies over two days of rotating cuts.

python -m benchmarks.dominos [services]

The baseline is one sparse matrix-vector product for each minute at which something changes, the least a matrix-based
cascade must do. Half the size is measured for growth.
"""

import resource
import sys

import numpy as np
from scipy.sparse import csr_array

from benchmarks import figures, valleys
from boucle.before.dominos.engine import model, run

SERVICES = 1_000_000
MAX_SECONDS = 5.0
MAX_MEMORY_MIB = 1536
MAX_GROWTH = 2.6  # for twice the dependencies
MAX_RATIO = 8


def main() -> None:
    count = int(sys.argv[1]) if len(sys.argv) > 1 else SERVICES
    half, _ = _measure_simulation(count // 2)
    seconds, baseline = _measure_simulation(count)
    memory = resource.getrusage(resource.RUSAGE_SELF).ru_maxrss / 1024
    figures.report(f"one run of {count:,} services", seconds, "s", at_most=MAX_SECONDS)
    figures.report("against sparse products", seconds, "s", baseline=baseline, at_most=MAX_RATIO, relative=True)
    figures.report("against half the size", seconds, "s", baseline=half, at_most=MAX_GROWTH, relative=True)
    figures.report("memory", memory, "MiB", at_most=MAX_MEMORY_MIB)


def _measure_simulation(count: int) -> tuple[float, float]:
    services, dependencies, outages = valleys.generate_network(count)
    town = model.compile(services, dependencies)
    seconds, losses = figures.time_call(lambda: run.run(town, outages, valleys.HORIZON), runs=2)
    minutes = len(np.unique(np.concatenate((losses.start, losses.end))))
    matrix = csr_array(
        (np.ones(len(dependencies), np.float32), (dependencies.service, dependencies.supplier)), shape=(count, count)
    )
    state = np.ones(count, np.float32)
    product, _ = figures.time_call(lambda: matrix @ state, 3)
    return seconds, product * minutes


if __name__ == "__main__":
    figures.run(main)
