"""Helpers that `test_entries_import.py` shares with other tests."""

import io
from typing import Any, BinaryIO

from boucle.before.plans.entries.sets import SectionEntries
from boucle.before.plans.models import Section
from boucle.before.town.importing import importer
from boucle.before.town.importing.row_importer import EntryReport
from boucle.before.town.records.sets import EntrySet
from tests.factories import plans


def import_entries(*, entry_set: EntrySet, file: BinaryIO, **options: Any) -> EntryReport:
    """Read a file and import it, with the options of `import_sheet`."""
    return importer.import_sheet(
        entry_set=entry_set, sheet=importer.read_sheet(file, entry_set.type.content), **options
    )


def run_import(
    section: Section, text: str | bytes, *, is_dry_run: bool = False, **options: dict[str, str]
) -> EntryReport:
    return import_entries(
        entry_set=SectionEntries(section),
        user=plans.manager(section.plan),
        file=io.BytesIO(text.encode() if isinstance(text, str) else text),
        is_dry_run=is_dry_run,
        **options,  # type: ignore[arg-type]  # columns
    )


def outcomes(report: EntryReport) -> list[str]:
    return [row.outcome.value for row in report.rows]
