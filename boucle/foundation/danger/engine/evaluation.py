"""Load labelled messages from CSV, and measure how well scores separate grave messages from calm ones."""

import csv
import io
from dataclasses import dataclass
from pathlib import Path

import numpy as np


@dataclass(frozen=True)
class Sample:
    message: str
    is_grave: bool


@dataclass(frozen=True)
class Quality:
    """Detection metrics. A metric is None if the sample has too few messages to compute it."""

    recall: float | None
    false_alarm_rate: float | None
    auc: float | None


class ColumnsError(ValueError):
    """The CSV header lacks a `message` or `label` column."""


class RowError(ValueError):
    def __init__(self, line: int) -> None:
        super().__init__(f"line {line} is not a message with a label of 1 or 0")
        self.line = line


def load_samples(path: Path) -> list[Sample]:
    content = path.read_text(encoding="utf-8-sig")
    delimiter = max(",;\t", key=content.partition("\n")[0].count)
    reader = csv.reader(io.StringIO(content), delimiter=delimiter)
    try:
        header = [name.strip().lower() for name in next(reader, [])]
        if not {"message", "label"} <= set(header):
            raise ColumnsError
        return [_parse_row(header, row, reader.line_num) for row in reader if any(row)]
    except csv.Error as error:
        raise RowError(reader.line_num) from error


def measure_quality(scores: np.ndarray, is_grave: np.ndarray) -> Quality:
    grave = scores[is_grave]
    calm = np.sort(scores[~is_grave])
    # For each grave message, count the calm messages that score lower. A tie counts as half.
    outranked = (np.searchsorted(calm, grave, "left") + np.searchsorted(calm, grave, "right")) / 2
    return Quality(
        recall=float(np.mean(grave > 0)) if grave.size else None,
        false_alarm_rate=float(np.mean(calm > 0)) if calm.size else None,
        auc=float(outranked.mean() / calm.size) if grave.size and calm.size else None,
    )


def _parse_row(header: list[str], row: list[str], line: int) -> Sample:
    cells = dict(zip(header, row, strict=False))
    if len(row) != len(header) or cells["label"].strip() not in ("0", "1"):
        raise RowError(line)
    return Sample(cells["message"], cells["label"].strip() == "1")
