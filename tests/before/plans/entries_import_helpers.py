"""Helpers that `test_entries_import.py` shares with other tests."""

import io

from boucle.before.plans.entries.sets import SectionEntries
from boucle.before.plans.models import Section
from boucle.before.town.importing import importer
from boucle.before.town.importing.row_importer import EntryReport
from tests.factories import plans


def run_import(
    section: Section, text: str | bytes, *, is_dry_run: bool = False, **options: dict[str, str]
) -> EntryReport:
    return importer.import_entries(
        entry_set=SectionEntries(section),
        user=plans.manager(section.plan),
        file=io.BytesIO(text.encode() if isinstance(text, str) else text),
        is_dry_run=is_dry_run,
        **options,  # type: ignore[arg-type]  # columns
    )


def outcomes(report: EntryReport) -> list[str]:
    return [row.outcome.value for row in report.rows]
