"""Background processing of imports."""

import time

from boucle.commons.opendata.actions import batches
from boucle.commons.opendata.queries import imports

TIME_BUDGET_SECONDS = 2.0  # emails and the outbox wait meanwhile


def process_imports() -> int:
    deadline = time.monotonic() + TIME_BUDGET_SECONDS
    processed = 0
    for run_id in imports.list_pending_run_ids():
        while time.monotonic() < deadline:
            batch = batches.process_batch(run_id=run_id)
            processed += batch
            if not batch:
                break
    return processed
