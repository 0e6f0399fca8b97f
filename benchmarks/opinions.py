"""Benchmark the opinion map, from raw votes to groups, their stability and bridging statements.

python -m benchmarks.opinions

Runs 1,000,000 and 2,000,000 votes of 10,000 people on 300 statements, each in its own process; peak memory includes
libraries. The baseline is `scipy.sparse.linalg.svds` for two components of the same latest votes, which any map must do
once. The map up to its groups is compared with it. The total, with the bootstrap that recomputes the components for
each resample, must stay within a second.
"""

import json
import resource
import subprocess
import sys
from typing import Any

import numpy as np
from scipy import sparse
from scipy.sparse import linalg

from benchmarks import figures
from boucle.together.consultations.engine import bridges, opinions, representative, votes

PEOPLE, STATEMENTS = 10_000, 300
SIZES = (1_000_000, 2_000_000)
MAX_SECONDS, MAX_MEMORY_MIB = 1.0, 400.0  # for the first size
MAX_GROWTH = 2.0  # for twice the votes
MAX_RATIO = 5.0  # relative to the baseline
REPEATS = 5
SEED = 20260101
CAMPS, NOISE = 3, 0.4
WITH_BOOTSTRAP, WITHOUT_BOOTSTRAP = opinions.Limits(), opinions.Limits(resamples=0)


def main() -> None:
    small, large = (_measure_in_subprocess(size) for size in SIZES)
    for size, found in zip(SIZES, (small, large), strict=True):
        figures.report(
            f"map of {size:,} votes", found["map"], "s", baseline=found["svds"], at_most=MAX_RATIO, relative=True
        )
    figures.report("the first, with its stability", small["all"], "s", at_most=MAX_SECONDS)
    figures.report("its memory", small["peak"], "MiB", at_most=MAX_MEMORY_MIB)
    growth = max(large[name] / small[name] for name in ("all", "peak"))
    figures.report("time or memory for twice the votes", growth, "×", at_most=MAX_GROWTH)


def _measure_in_subprocess(size: int) -> dict[str, float]:
    command = [sys.executable, "-m", "benchmarks.opinions", str(size)]
    process = subprocess.run(command, check=True, capture_output=True, text=True)
    found: dict[str, float] = json.loads(process.stdout)
    return found


def _measure(size: int) -> dict[str, float]:
    """Read peak memory before svds, which is not part of the map.

    Runs alternate, so other load affects both.
    """
    raw_votes = _generate_votes(size)
    first, _ = figures.time_call(lambda: _compute_map(raw_votes, WITH_BOOTSTRAP))
    after = _get_peak_memory_mib()
    matrix = _build_vote_matrix(raw_votes)
    whole, groups, baseline = [first], [], []
    for _ in range(REPEATS):
        baseline.append(figures.time_call(lambda: linalg.svds(matrix, k=2, random_state=SEED))[0])
        groups.append(figures.time_call(lambda: _compute_map(raw_votes, WITHOUT_BOOTSTRAP))[0])
        whole.append(figures.time_call(lambda: _compute_map(raw_votes, WITH_BOOTSTRAP))[0])
    return {"all": min(whole), "map": min(groups), "svds": min(baseline), "peak": after}


def _generate_votes(size: int) -> tuple[np.ndarray[Any, Any], ...]:
    """Return random votes from three camps, in arrival order; some people vote twice on a statement."""
    rng = np.random.default_rng(SEED)
    people = rng.integers(0, PEOPLE, size, dtype=np.int32)
    statements = rng.integers(0, STATEMENTS, size, dtype=np.int32)
    leaning = rng.integers(-1, 2, (CAMPS, STATEMENTS), dtype=np.int8)
    values = leaning[people % CAMPS, statements]
    stray = rng.random(size, dtype=np.float32) < NOISE
    values[stray] = rng.integers(-1, 2, int(stray.sum()), dtype=np.int8)
    return people, statements, values, np.arange(size)


def _compute_map(raw_votes: tuple[Any, ...], limits: opinions.Limits) -> opinions.Map:
    """Compute everything that the map page shows."""
    collected = votes.collect(*raw_votes)
    found = opinions.chart(collected, limits)
    counts = representative.tally(collected.matrix, found.all_labels(len(collected.participants)), found.count)
    representative.chosen(counts)
    bridges.bridges(counts)
    representative.interval(counts.agree, counts.seen)
    return found


def _build_vote_matrix(raw_votes: tuple[Any, ...]) -> sparse.csr_array:
    matrix = votes.collect(*raw_votes).matrix
    seen = np.nonzero(matrix != votes.NOT_SEEN)
    return sparse.csr_array((matrix[seen].astype(np.float64), seen), shape=matrix.shape)


def _get_peak_memory_mib() -> float:
    return resource.getrusage(resource.RUSAGE_SELF).ru_maxrss / 1024


if __name__ == "__main__":
    if sys.argv[1:]:
        print(json.dumps(_measure(int(sys.argv[1]))))
    else:
        figures.run(main)
