"""Helpers that `test_import.py` shares with other tests."""

import io
from typing import Any

from boucle.commons.opendata.actions import batches, runs
from boucle.commons.opendata.models import ImportRun
from boucle.commons.opendata.queries import imports
from boucle.foundation.territories.models import Territory


def read(territory: Territory, text: str | bytes, name: str = "fiches.csv", **options: Any) -> ImportRun:
    data = text if isinstance(text, bytes) else text.encode()
    given: dict[str, Any] = {"situation": None, "kind": "initiative", **options}
    return runs.create_run(file=io.BytesIO(data), name=name, territory=territory, **given)


def read_to_publish(*args: Any, **options: Any) -> ImportRun:
    run = read(*args, **options)
    run.publishes = True
    run.save()
    return run


def run_import(run: ImportRun) -> dict[str, int]:
    batches.start_import(run=run)
    while batches.process_batch(run_id=run.pk):
        pass
    run.refresh_from_db()
    found = {name: count for name, count in imports.count_outcomes(run).items() if count}
    assert sum(found.values()) == run.total, "every row is accounted for"
    return found


def list_row_messages(run: ImportRun) -> list[str]:
    return list(run.rows.order_by("number").values_list("sentence", flat=True))
