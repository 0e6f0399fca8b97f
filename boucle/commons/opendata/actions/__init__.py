"""Open data writes: file imports, API keys and API submissions."""

from boucle.commons.opendata.actions.batches import process_batch, start_dry_run, start_import
from boucle.commons.opendata.actions.keys import count_call, create_key, purge_old_calls, revoke_key
from boucle.commons.opendata.actions.propose import build_follow_path
from boucle.commons.opendata.actions.runs import (
    ImportChoices,
    create_run,
    delete_run,
    purge_stale_runs,
    save_choices,
    stop_run,
)

__all__ = [
    "ImportChoices",
    "build_follow_path",
    "count_call",
    "create_key",
    "create_run",
    "delete_run",
    "process_batch",
    "purge_old_calls",
    "purge_stale_runs",
    "revoke_key",
    "save_choices",
    "start_dry_run",
    "start_import",
    "stop_run",
]
