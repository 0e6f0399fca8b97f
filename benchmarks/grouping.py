"""Evaluate the card groups suggested in workshops.

python -m benchmarks.grouping [ideas.csv]

The CSV has columns `idee` and `contribution`: sentences that several readers wrote about the same texts. Two sentences
about one text should share a group. The baseline is the recall of character trigrams at the same precision.
"""

import csv
import sys
from collections import defaultdict
from pathlib import Path

import numpy as np
from sklearn.feature_extraction.text import TfidfVectorizer

from benchmarks import figures, ground
from boucle.commons.search import engine as search_engine
from boucle.together.workshops.engine import similarity

IDEAS = "idees-a-regrouper/partage-responsabilites-parentales.csv"
BOARDS, TEXTS_PER_BOARD, SEED = 40, 20, 1  # each board has about sixty cards
MIN_RATIO = 1.2  # recall relative to the baseline


def main() -> None:
    path = Path(sys.argv[1]) if sys.argv[1:] else ground.find_input(IDEAS)
    with path.open(encoding="utf-8", newline="") as lines:
        ideas = list(csv.DictReader(lines))
    texts = [idea["idee"] for idea in ideas]
    sources = np.array([idea["contribution"] for idea in ideas])
    measured = similarity.compute_similarity(texts, _extract_stems)
    baseline = _compute_trigram_similarity(texts)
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
    label = f"similar cards found, at {precision:.0%} precision"
    figures.report(label, 100 * recall, "%", baseline=100 * same[1], at_least=MIN_RATIO, relative=True)


def _extract_stems(text: str) -> list[str]:
    return search_engine.stem_text(text).split()


def _compute_trigram_similarity(texts: list[str]) -> np.ndarray:
    vectors = TfidfVectorizer(analyzer="char_wb", ngram_range=(3, 3), sublinear_tf=True).fit_transform(texts)
    return np.asarray((vectors @ vectors.T).toarray())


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
    figures.run(main)
