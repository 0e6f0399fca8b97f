"""Helpers that `test_recompute_delphi.py` shares with other tests."""

from typing import Any

USUAL: dict[str, Any] = {
    "scale": [1, 9],
    "quantile": "linear",
    "agreement": {"median_at_least": 7},
    "disagreement": {"median_at_most": 3},
    "consensus": {"iqr_at_most": 3},
}
