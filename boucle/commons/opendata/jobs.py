"""Background processing of imports."""

import time

from boucle.commons.opendata import actions, queries

TIME_BUDGET_SECONDS = 2.0  # emails and the outbox wait meanwhile


def process_imports() -> int:
    deadline, processed = time.monotonic() + TIME_BUDGET_SECONDS, 0
    for run_id in queries.list_pending_run_ids():
        while time.monotonic() < deadline:
            batch = actions.process_batch(run_id=run_id)
            processed += batch
            if not batch:
                break
    return processed
