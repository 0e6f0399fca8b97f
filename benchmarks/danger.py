"""Trains both danger classifiers and validates them, leaving out one file of messages at a time.

python -m benchmarks.danger MODEL_FOLDER [--write]

MODEL_FOLDER is the `danger-model` folder that `boucle danger fetch` fills. `--write` replaces the weights that Boucle
ships.
"""

import argparse
import time
from pathlib import Path

import numpy as np
from threadpoolctl import threadpool_limits

from benchmarks.training import danger
from boucle.foundation.danger.engine import builtin, evaluation, semantic
from boucle.foundation.danger.engine.encoder import Encoder

LONG_TEXT_CHARACTERS = 20_000


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("folder", type=Path, metavar="MODEL_FOLDER")
    parser.add_argument("--write", action="store_true")
    options = parser.parse_args()
    corpus = danger.load_corpus()
    first = danger.train_builtin(corpus)
    embeddings = _embed_passages(corpus, options.folder)
    second = danger.train_semantic(corpus, embeddings, first.held_out_scores)
    _print_quality(corpus, first.held_out_scores, second.held_out_scores)
    if options.write:
        danger.save_builtin(first, builtin.WEIGHTS)
        danger.save_semantic(second, embeddings, semantic.WEIGHTS)
    _print_speed(corpus)


def _embed_passages(corpus: danger.Corpus, folder: Path) -> np.ndarray:
    encoder = Encoder(folder)
    started = time.process_time()
    embeddings = np.array([encoder.embed(passage) for passage in corpus.passages])
    print(f"model: {(time.process_time() - started) / len(embeddings) * 1000:.0f} ms a passage")
    return embeddings


def _print_quality(corpus: danger.Corpus, first: np.ndarray, second: np.ndarray) -> None:
    print(f"{'recall, false alarms, AUC':<26}{'grave':>6}{'calm':>6}{'built-in':>21}{'model':>21}{'union':>21}")
    subsets = {name: corpus.files == name for name in np.unique(corpus.files)}
    for name, rows in {**subsets, "all": np.full(len(first), True)}.items():
        is_grave = corpus.is_grave[rows]
        line = f"{name:<26}{is_grave.sum():>6}{(~is_grave).sum():>6}"
        for scores in (first, second, np.maximum(first, second)):
            figures = vars(evaluation.measure_quality(scores[rows], is_grave)).values()
            line += "   " + "".join("     -" if figure is None else f"{figure:6.3f}" for figure in figures)
        print(line)


def _print_speed(corpus: danger.Corpus) -> None:
    cases = {
        "a passage": corpus.passages,
        f"{LONG_TEXT_CHARACTERS} characters": [". ".join(corpus.passages)[:LONG_TEXT_CHARACTERS]],
    }
    for name, texts in cases.items():
        started = time.process_time()
        for text in texts:
            builtin.score_text(text)
        print(f"built-in, {name}: {(time.process_time() - started) / len(texts) * 1000:.1f} ms")


if __name__ == "__main__":
    with threadpool_limits(1):  # as in the worker, and sums in a fixed order
        main()
