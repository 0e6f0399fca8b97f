"""Evaluate the card groups suggested in workshops.

python -m benchmarks.grouping ideas.csv

The CSV has columns `idee` and `contribution`: sentences that several readers wrote about the same texts. Two sentences
about one text should share a group. The baseline is the recall of character trigrams at the same precision.
"""

import csv
import sys
from collections import defaultdict
from pathlib import Path

import numpy as np
from sklearn.feature_extraction.text import TfidfVectorizer

from boucle.commons.search import engine as search_engine
from boucle.together.workshops.engine import similarity

BOARDS, TEXTS_PER_BOARD, SEED = 40, 20, 1  # each board has about sixty cards
MIN_RATIO = 1.2  # recall relative to the baseline


def main() -> None:
    with Path(sys.argv[1]).open(encoding="utf-8", newline="") as lines:
        ideas = list(csv.DictReader(lines))
    texts = [idea["idee"] for idea in ideas]
    sources = np.array([idea["contribution"] for idea in ideas])
    measured = similarity.compute_similarity(texts, _extract_stems)
    baseline = _compute_trigram_similarity(texts)
    for name, matrix in (("ours", measured), ("n-grams", baseline)):
        print(f"{name:8} nearest neighbour from the same text: {_compute_neighbour_accuracy(matrix, sources):.0%}")
    boards = _sample_boards(sources)
    precision, recall = _score_pairs(boards, sources, measured, similarity.MIN_SIMILARITY)
    same = max(
        (
            _score_pairs(boards, sources, baseline, threshold / 100)
            for threshold in range(20, 60)
            if _score_pairs(boards, sources, baseline, threshold / 100)[0] >= precision
        ),
        key=lambda pair: pair[1],
    )
    print(f"of the pairs that are proposed, {precision:.0%} are right; of all right pairs, {recall:.0%} are proposed")
    print(f"n-grams, recall at equal precision: {same[1]:.0%}; ratio {recall / same[1]:.2f} (floor {MIN_RATIO})")
    if recall / same[1] < MIN_RATIO:
        raise SystemExit("No better than character n-grams.")


def _extract_stems(text: str) -> list[str]:
    return search_engine.stem_text(text).split()


def _compute_trigram_similarity(texts: list[str]) -> np.ndarray:
    vectors = TfidfVectorizer(analyzer="char_wb", ngram_range=(3, 3), sublinear_tf=True).fit_transform(texts)
    return np.asarray((vectors @ vectors.T).toarray())


def _compute_neighbour_accuracy(matrix: np.ndarray, sources: np.ndarray) -> float:
    others = matrix.copy()
    np.fill_diagonal(others, -1)
    return float((sources[others.argmax(axis=1)] == sources).mean())


def _sample_boards(sources: np.ndarray) -> list[np.ndarray]:
    rng, names = np.random.default_rng(SEED), np.unique(sources)
    return [np.flatnonzero(np.isin(sources, rng.choice(names, TEXTS_PER_BOARD, replace=False))) for _ in range(BOARDS)]


def _score_pairs(
    boards: list[np.ndarray], sources: np.ndarray, matrix: np.ndarray, threshold: float
) -> tuple[float, float]:
    """Return pairwise precision and recall."""
    totals: defaultdict[str, int] = defaultdict(int)
    for board in boards:
        numbers = similarity.assign_clusters(matrix[np.ix_(board, board)], threshold)
        same, together = (each[:, None] == each[None] for each in (sources[board], numbers))
        above = np.triu_indices(len(board), 1)
        for name, pairs in (("right", same & together), ("proposed", together), ("all", same)):
            totals[name] += int(pairs[above].sum())
    return totals["right"] / max(1, totals["proposed"]), totals["right"] / totals["all"]


if __name__ == "__main__":
    main()
