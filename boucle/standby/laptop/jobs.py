"""The laptop's periodic tasks: synchronizing with the site, and the crisis tasks that run while it is active."""

import time
from contextlib import suppress
from dataclasses import replace
from functools import partial

from django.conf import settings

from boucle.foundation.lifecycle import registry
from boucle.standby.laptop import state
from boucle.standby.laptop.actions import modes, sync
from boucle.standby.models import StandbyError

# Purges, digests, imports and polling of outside sources are left to the site.
CRISIS_TASKS = {
    *("letters", "outgoing SMS", "incoming SMS", "SMS problems", "call-outs", "injects", "neighbours"),
    *("alert recipients", "alert notifications", "alert call lists", "expired alert messages", "ends of alerts"),
    *("new emergencies", "unattended items", "danger model", "forgotten checks", "withdrawn reports", "open spans"),
    *("ungrouped reports", "reports to merged crises", "new needs"),
}
# While the two sides exchange, only the site runs these, or each would ask a volunteer or play an inject.
SITE_FIRST_TASKS = {
    "neighbours",
    "new needs",
    "injects",
    "ungrouped reports",
    "reports to merged crises",
    "withdrawn reports",
}
SYNC_TASK = "standby copy"
REFRESH_SECONDS, CALL_SECONDS = 300, 20
last_attempt = dict.fromkeys(("call", "refresh"), -float(REFRESH_SECONDS))


def configure_process() -> None:
    """Keep only the periodic tasks needed in a crisis, add synchronization with the site, and accept any host name."""
    if SYNC_TASK in registry.PERIODIC_TASKS:
        return
    settings.ALLOWED_HOSTS = ["*"]  # the laptop's address changes with the network
    crisis_tasks = [task for task in registry.PERIODIC_TASKS.values() if task.name in CRISIS_TASKS]
    registry.PERIODIC_TASKS.clear()
    for task in crisis_tasks:
        guarded = replace(task, run=partial(_run_if_active, task), next_in=partial(_compute_pause, task))
        registry.register_periodic(guarded)
    registry.register_periodic(registry.PeriodicTask(SYNC_TASK, 3, _synchronize_if_due, threads=1, next_in=lambda: 3))


def _run_if_active(task: registry.PeriodicTask) -> object:
    with state.hold_mode() as current:
        is_left_to_site = task.name in SITE_FIRST_TASKS and current.is_linked
        return current.mode == state.Mode.ACTIVE and not is_left_to_site and task.run()


def _compute_pause(task: registry.PeriodicTask) -> float:
    return task.next_in() if state.load().mode == state.Mode.ACTIVE else task.seconds


def _synchronize_if_due() -> None:
    current = state.load()
    is_settled = current.mode == state.Mode.STANDBY and current.copy and not current.error
    if current.mode == state.Mode.ACTIVE:
        modes.save_origin(current)
    if not current.key or time.monotonic() - last_attempt["call"] < CALL_SECONDS:
        return
    try:
        with suppress(StandbyError):  # the laptop's screen shows it
            is_due = not is_settled or time.monotonic() - last_attempt["refresh"] >= REFRESH_SECONDS
            if is_due or sync.ping().get("is_behind"):
                last_attempt["refresh"] = time.monotonic()
                sync.synchronize()
    finally:
        last_attempt["call"] = time.monotonic()
