"""The report of an entry import: the outcome of each row, and notes on the file."""

from collections import Counter
from dataclasses import dataclass, field

from boucle.before.plans.entries import publication
from boucle.commons.opendata.enums import Outcome


@dataclass(frozen=True)
class ImportedRow:
    line: int
    title: str
    outcome: Outcome
    sentence: str = ""  # notes or error messages for the user
    is_outside_plan: bool = False  # the row's commune is not in the plan, as happens with national files
    has_altered_cell: bool = False  # a cell was changed or left out


@dataclass
class ImportReport:
    is_dry_run: bool
    columns: dict[str, str] = field(default_factory=dict)  # column → field, "" if ignored
    samples: dict[str, list[str]] = field(default_factory=dict)
    rows: list[ImportedRow] = field(default_factory=list)
    notes: list[str] = field(default_factory=list)  # notes on the file as a whole
    variety: str = ""  # the default type, for rows that state none
    is_ranked_by_row: bool = False  # the call order was taken from the order of the rows
    offers: list[publication.Offer] = field(default_factory=list)

    @property
    def unused_columns(self) -> list[str]:
        return [column for column, name in self.columns.items() if not name]

    @property
    def saved_count(self) -> int:
        return self.count(Outcome.IMPORTED) + self.count(Outcome.REVISED)

    def counts(self) -> list[tuple[Outcome, int]]:
        counts = Counter(row.outcome for row in self.rows)
        outcomes = (Outcome.IMPORTED, Outcome.REVISED, Outcome.KNOWN, Outcome.SKIPPED)
        return [(outcome, counts[outcome]) for outcome in outcomes if counts[outcome] or outcome != Outcome.REVISED]

    def count(self, outcome: Outcome) -> int:
        return dict(self.counts()).get(outcome, 0)
