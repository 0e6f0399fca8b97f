import hashlib
import json
from pathlib import Path
from typing import Any

import numpy as np
import pytest
from safetensors.numpy import save_file
from tokenizers import Tokenizer, models, pre_tokenizers

from boucle.foundation.danger.engine import semantic

WIDTH = 384


@pytest.fixture(autouse=True)
def data_folder(settings: Any, tmp_path: Path) -> Path:
    settings.DATA = tmp_path / "data"
    return tmp_path / "data"


@pytest.fixture
def tiny_model(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """A checkpoint without layers, pinned in place of the real one. It knows one grave word and one calm word."""
    folder = tmp_path / "tiny"
    folder.mkdir()
    (folder / "config.json").write_text(json.dumps({"num_hidden_layers": 0, "layer_norm_eps": 1e-12}))
    tokenizer = Tokenizer(models.WordLevel({"calm": 0, "grave": 1}, unk_token="calm"))
    tokenizer.pre_tokenizer = pre_tokenizers.Whitespace()
    tokenizer.save(str(folder / "tokenizer.json"))
    with np.load(semantic.WEIGHTS) as stored:
        support = stored["support"].astype(np.float32)
        unit = support / np.linalg.norm(support, axis=1, keepdims=True)
        scores = semantic.compute_similarities(unit, unit) @ stored["weights"]
    tensors = {
        "word_embeddings.weight": support[[scores.argmin(), scores.argmax()]],
        "position_embeddings.weight": np.zeros((128, WIDTH), np.float32),
        "token_type_embeddings.weight": np.zeros((1, WIDTH), np.float32),
        "LayerNorm.weight": np.ones(WIDTH, np.float32),
        "LayerNorm.bias": np.zeros(WIDTH, np.float32),
    }
    save_file({f"embeddings.{name}": tensor for name, tensor in tensors.items()}, folder / "model.safetensors")
    pin_checksums(folder, monkeypatch)
    return folder


def pin_checksums(folder: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    checksums = {name: hashlib.sha256((folder / name).read_bytes()).hexdigest() for name in semantic.CHECKSUMS}
    monkeypatch.setattr(semantic, "CHECKSUMS", checksums)
