"""What becomes of each row of a file."""

from collections.abc import Sequence
from dataclasses import dataclass, field
from typing import Generic, TypeVar

from django.db.models import TextChoices
from django.utils.translation import pgettext_lazy

Record = TypeVar("Record")


class Outcome(TextChoices):
    NEW = "new", pgettext_lazy("imported row", "New")
    KNOWN = "known", pgettext_lazy("imported row", "Already there")
    LEFT_OUT = "left_out", pgettext_lazy("imported row", "Left out")


@dataclass(frozen=True)
class Display:
    """A record as the preview and the report show it."""

    title: str
    details: Sequence[str] = ()
    lat: float | None = None
    lon: float | None = None

    @property
    def detail(self) -> str:
        return " · ".join(filter(None, self.details))


@dataclass
class Row(Generic[Record]):
    """A row of the file. `row["day"]` is its cell for a declared column, or ""."""

    line: int
    values: dict[str, str]
    display: Display
    outcome: Outcome = Outcome.NEW
    doubts: list[str] = field(default_factory=list)
    record: Record = field(init=False, repr=False, compare=False)  # set once the row is parsed

    def __getitem__(self, name: str) -> str:
        return self.values.get(name, "")

    def leave_out(self, reason: str) -> None:
        self.outcome = Outcome.LEFT_OUT
        self.doubts.insert(0, reason)


@dataclass
class Report(Generic[Record]):
    """Every row of the file, each with one outcome, and notes about the whole."""

    rows: list[Row[Record]] = field(default_factory=list)
    notes: list[str] = field(default_factory=list)

    def select(self, *outcomes: Outcome) -> list[Row[Record]]:
        return [row for row in self.rows if row.outcome in outcomes]

    @property
    def counts(self) -> dict[str, int]:
        return {outcome.value: len(self.select(outcome)) for outcome in Outcome}
