"""Sentence embeddings from a BERT checkpoint, with mean pooling.

The forward pass is written in NumPy, because PyTorch would add gigabytes to an installation.
"""

import json
from pathlib import Path

import numpy as np
from safetensors import safe_open
from scipy import special
from tokenizers import Tokenizer

MAX_TOKENS = 128  # the length that the model was trained with
_VOCABULARY = "embeddings.word_embeddings.weight"


class Encoder:
    def __init__(self, folder: Path) -> None:
        self._config = json.loads((folder / "config.json").read_bytes())
        self._tokenizer = Tokenizer.from_file(str(folder / "tokenizer.json"))
        self._tokenizer.no_padding()
        self._tokenizer.enable_truncation(MAX_TOKENS)
        checkpoint = safe_open(folder / "model.safetensors", framework="numpy")
        # The vocabulary is four fifths of the file, so only the rows of the tokens in use are read.
        self._vocabulary = checkpoint.get_slice(_VOCABULARY)
        self._tensors = {name: checkpoint.get_tensor(name) for name in set(checkpoint.keys()) - {_VOCABULARY}}

    def embed(self, text: str) -> np.ndarray:
        ids = self._tokenizer.encode(text.encode(errors="replace").decode()).ids  # it rejects lone surrogates
        hidden = np.concatenate([self._vocabulary[token : token + 1] for token in ids])
        hidden += self._tensors["embeddings.position_embeddings.weight"][: len(ids)]
        hidden += self._tensors["embeddings.token_type_embeddings.weight"][0]
        hidden = self._layer_norm("embeddings", hidden)
        for layer in range(self._config["num_hidden_layers"]):
            hidden = self._attend(f"encoder.layer.{layer}.attention", hidden)
            hidden = self._feed_forward(f"encoder.layer.{layer}", hidden)
        mean = hidden.mean(axis=0)
        return np.asarray(mean / np.linalg.norm(mean))

    def _attend(self, name: str, hidden: np.ndarray) -> np.ndarray:
        shape = len(hidden), self._config["num_attention_heads"], -1
        query, key, value = (
            self._linear(f"{name}.self.{part}", hidden).reshape(shape).swapaxes(0, 1)
            for part in ("query", "key", "value")
        )
        attention = special.softmax(query @ key.swapaxes(1, 2) / query.shape[-1] ** 0.5, axis=-1)
        context = (attention @ value).swapaxes(0, 1).reshape(hidden.shape)
        return self._layer_norm(f"{name}.output", hidden + self._linear(f"{name}.output.dense", context))

    def _feed_forward(self, name: str, hidden: np.ndarray) -> np.ndarray:
        inner = self._linear(f"{name}.intermediate.dense", hidden)
        inner *= special.ndtr(inner)  # GELU
        return self._layer_norm(f"{name}.output", hidden + self._linear(f"{name}.output.dense", inner))

    def _linear(self, name: str, hidden: np.ndarray) -> np.ndarray:
        return np.asarray(hidden @ self._tensors[f"{name}.weight"].T + self._tensors[f"{name}.bias"])

    def _layer_norm(self, name: str, hidden: np.ndarray) -> np.ndarray:
        deviation = np.sqrt(hidden.var(axis=1, keepdims=True) + self._config["layer_norm_eps"])
        scaled = (hidden - hidden.mean(axis=1, keepdims=True)) / deviation
        return np.asarray(scaled * self._tensors[f"{name}.LayerNorm.weight"] + self._tensors[f"{name}.LayerNorm.bias"])
