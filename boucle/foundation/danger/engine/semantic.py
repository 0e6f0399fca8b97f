"""The optional classifier: a support vector machine on the embeddings of a multilingual sentence model.

It runs in a child process, so that its memory is freed afterwards and a crash does not stop the worker.
"""

import json
import subprocess
import sys
from collections.abc import Sequence
from pathlib import Path

import numpy as np

from boucle.foundation.danger.engine import passages

REPOSITORY = "sentence-transformers/paraphrase-multilingual-MiniLM-L12-v2"
REVISION = "e8f8c211226b894fcb81acc59f3b34ba3efd5f42"
# The files are checked by SHA-256: with any other model, the classifier would silently give meaningless scores.
CHECKSUMS = {
    "config.json": "6300193cb75e01cf80c96decef7187dfb33094d97cc1490b7ead6ff134476e4e",
    "tokenizer.json": "2c3387be76557bd40970cec13153b3bbf80407865484b209e655e5e4729076b8",
    "model.safetensors": "eaa086f0ffee582aeb45b36e34cdd1fe2d6de2bef61f8a559a1bbc9bd955917b",
}
WEIGHTS = Path(__file__).parents[1] / "data" / "semantic.npz"
LOAD_TIMEOUT = 60.0  # seconds
PASSAGE_TIMEOUT = 1.0
LONG_TEXT_PENALTY = 0.2  # a long text has more passages, so its best score is higher by chance
_KERNEL_SHARPNESS = 3.0


class ModelError(Exception):
    """The model cannot be run."""


def score_texts(texts: Sequence[str], folder: Path) -> list[float]:
    split = [passages.split_passages(text) for text in texts]
    try:
        child = subprocess.run(
            [sys.executable, "-P", "-m", __name__, str(folder)],
            input=json.dumps(split).encode(),
            capture_output=True,
            timeout=LOAD_TIMEOUT + PASSAGE_TIMEOUT * sum(map(len, split)),
            check=True,
        )
        return list(json.loads(child.stdout))
    except subprocess.CalledProcessError as error:
        raise ModelError(error.stderr.decode(errors="replace").strip().rpartition("\n")[2] or str(error)) from error
    except (subprocess.TimeoutExpired, OSError, ValueError) as error:
        raise ModelError(str(error)) from error


def compute_similarities(embeddings: np.ndarray, support: np.ndarray) -> np.ndarray:
    """Return the Gaussian kernel between the embeddings and the support vectors, all of unit length."""
    return np.asarray(np.exp(_KERNEL_SHARPNESS * (embeddings @ support.T - 1)))


def _score_stdin(folder: Path) -> None:
    from threadpoolctl import threadpool_limits

    from boucle.foundation.danger.engine.encoder import Encoder

    encoder = Encoder(folder)
    with np.load(WEIGHTS) as stored:
        support = stored["support"].astype(np.float32)
        weights = stored["weights"]
        bias = stored["bias"]
    support /= np.linalg.norm(support, axis=1, keepdims=True)

    def score_passage(passage: str) -> float:
        return float(compute_similarities(encoder.embed(passage), support) @ weights + bias)

    with threadpool_limits(1):  # the other cores serve pages
        scores = [
            max(map(score_passage, text), default=-1.0) - LONG_TEXT_PENALTY * (len(text) > 1)
            for text in json.load(sys.stdin)
        ]
    json.dump(scores, sys.stdout, allow_nan=False)


if __name__ == "__main__":
    _score_stdin(Path(sys.argv[1]))
