"""Benchmark the opinion map, from raw votes to groups, their stability and bridging statements.

python -m benchmarks.opinions

Runs 1,000,000 and 2,000,000 votes of 10,000 people on 300 statements, each in its own process; peak memory includes
libraries. The baseline is `scipy.sparse.linalg.svds` for two components of the same latest votes, which any map must do
once. The map up to its groups is compared with it. The total, with the bootstrap that recomputes the components for
each resample, must stay within a second. Parsing the CSV export is timed too.
"""

import json
import resource
import subprocess
import sys
import time
from collections.abc import Callable
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

import numpy as np
from scipy import sparse
from scipy.sparse import linalg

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
    if len(sys.argv) > 1:
        print(json.dumps(_measure(int(sys.argv[1]))))
        return
    small, large = (_measure_in_subprocess(size) for size in SIZES)
    faults = []
    for size, found in zip(SIZES, (small, large), strict=True):
        ratio = found["map"] / found["svds"]
        print(
            f"{size:9,} votes  map {found['map']:.3f} s, ×{ratio:.1f} of svds {found['svds']:.3f} s"
            f" (≤ ×{MAX_RATIO:.0f});"
            f" with stability {found['all']:.2f} s; peak {found['peak']:.0f} MiB, {found['before']:.0f} of it before;"
            f" {found['groups']} groups; its CSV read in {found['csv']:.2f} s"
        )
        faults += ["too far from svds"] * (ratio > MAX_RATIO)
    slower, heavier = large["all"] / small["all"], large["peak"] / small["peak"]
    print(f"twice the votes: time ×{slower:.2f}, peak ×{heavier:.2f} (≤ ×{MAX_GROWTH:.0f})")
    faults += ["too slow"] * (small["all"] > MAX_SECONDS) + ["too heavy"] * (small["peak"] > MAX_MEMORY_MIB)
    faults += ["grows faster than the votes"] * (max(slower, heavier) > MAX_GROWTH)
    if faults:
        raise SystemExit(f"The map of opinions: {', '.join(faults)}.")


def _measure_in_subprocess(size: int) -> dict[str, float]:
    command = [sys.executable, "-m", "benchmarks.opinions", str(size)]
    process = subprocess.run(command, check=True, capture_output=True, text=True)
    found: dict[str, float] = json.loads(process.stdout)
    return found


def _measure(size: int) -> dict[str, float]:
    """Read peak memory before svds and the CSV, which are not part of the map.

    Runs alternate, so other load affects both.
    """
    raw_votes = _generate_votes(size)
    before = _get_peak_memory_mib()
    first, found = _time_call(lambda: _compute_map(raw_votes, WITH_BOOTSTRAP))
    after = _get_peak_memory_mib()
    matrix = _build_vote_matrix(raw_votes)
    whole, groups, baseline = [first], [], []
    for _ in range(REPEATS):
        baseline.append(_time_call(lambda: linalg.svds(matrix, k=2, random_state=SEED))[0])
        groups.append(_time_call(lambda: _compute_map(raw_votes, WITHOUT_BOOTSTRAP))[0])
        whole.append(_time_call(lambda: _compute_map(raw_votes, WITH_BOOTSTRAP))[0])
    times = {"all": min(whole), "map": min(groups), "svds": min(baseline), "csv": _measure_csv_parsing(raw_votes)}
    return {**times, "peak": after, "before": before, "groups": found.count}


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


def _measure_csv_parsing(raw_votes: tuple[Any, ...]) -> float:
    from boucle.together.consultations.management.recompute import polis

    people, statements, values, timestamps = raw_votes
    with TemporaryDirectory() as folder:
        path = Path(folder) / "votes.csv"
        table = np.column_stack((timestamps, statements, people, values))
        np.savetxt(path, table, "%d", ",", header="timestamp,comment-id,voter-id,vote", comments="")
        return _time_call(lambda: polis.read_votes(path))[0]


def _time_call(run: Callable[[], Any]) -> tuple[float, Any]:
    started = time.perf_counter()
    found = run()
    return time.perf_counter() - started, found


def _get_peak_memory_mib() -> float:
    return resource.getrusage(resource.RUSAGE_SELF).ru_maxrss / 1024


if __name__ == "__main__":
    main()
