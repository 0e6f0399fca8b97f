"""The result of parsing a cell."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Generic, TypeVar

T = TypeVar("T")


@dataclass(frozen=True)
class ParsedCell(Generic[T]):
    """The result of parsing a cell. `value` is None if the cell is empty or, with `is_unclear` set, unparsable.

    `note` is an English message template, translated by `files.queries.format_cell_note`.
    """

    value: T | None = None
    note: str = ""
    values: Mapping[str, object] = field(default_factory=dict)
    is_unclear: bool = False

    def __str__(self) -> str:
        return self.note % self.values
