"""Queue the Monte Carlo computations of outage schedules, and run them in a background thread of the worker.

The engine is imported only when there is something to compute.
"""

import logging
from contextlib import suppress
from datetime import timedelta

from django.db import OperationalError, transaction
from django.db.models import Exists, OuterRef, Q, QuerySet
from django.utils.translation import gettext as _

from boucle.before.dominos import rules
from boucle.before.dominos.models import Computed, Schedule
from boucle.before.dominos.models.computed import Stage
from boucle.foundation.accounts.models import User
from boucle.foundation.core import background, clock, wakeup
from boucle.foundation.lifecycle.rules import NotAllowedError

logger = logging.getLogger("boucle.work")
DEFAULT_SEED, DEFAULT_DRAWS = 20261118, 1000
STALE_AFTER = timedelta(minutes=15)  # a computation that runs for longer is assumed to have lost its worker
MAX_QUEUED_PER_RUN = 50
TASK_NAME = "dominos"
MIN_DRAWS, MAX_DRAWS = 100, 10_000
MAX_SEED = 2**31 - 1


def start_computations() -> int:
    """Queue missing computations, start the pending ones in the background, and return how many were started."""
    if background.is_running(TASK_NAME):
        return 0
    queue_missing_computations()
    waiting = list(_list_pending().values_list("pk", flat=True))
    if waiting:
        background.start(TASK_NAME, lambda: _run_computations(waiting))
    return len(waiting)


def queue_missing_computations() -> None:
    schedules = Schedule.objects.filter(inventory__power_cut=None, cuts__isnull=False).distinct()
    _queue_missing(schedules.filter(inventory__opened_at__isnull=False), is_whole=False)
    _queue_missing(schedules, is_whole=True)


def _queue_missing(schedules: QuerySet[Schedule], *, is_whole: bool) -> None:
    existing = Computed.objects.filter(
        schedule=OuterRef("pk"), is_whole=is_whole, revision=OuterRef("inventory__revision")
    )
    for schedule in schedules.filter(~Exists(existing)).select_related("inventory").order_by("pk")[:MAX_QUEUED_PER_RUN]:
        Computed.objects.get_or_create(
            schedule=schedule,
            is_whole=is_whole,
            revision=schedule.inventory.revision,
            seed=DEFAULT_SEED,
            draws=DEFAULT_DRAWS,
            defaults={"asked_at": clock.now()},
        )
        # Drop computations still queued for an older revision.
        Computed.objects.filter(schedule=schedule, stage=Stage.WAITING).exclude(
            revision=schedule.inventory.revision
        ).delete()


def _list_pending() -> QuerySet[Computed]:
    is_abandoned = Q(stage=Stage.RUNNING, asked_at__lt=clock.now() - STALE_AFTER)
    return Computed.objects.filter(Q(stage=Stage.WAITING) | is_abandoned).order_by("pk")


def _run_computations(ids: list[int]) -> None:
    for pk in ids:
        run_computation(pk)


def run_computation(pk: int) -> None:
    """Run one queued computation. If it raises, it is marked as failed and the others continue."""
    computation = _claim_computation(pk)
    if computation is None:
        return
    from boucle.before.dominos.runs import results

    try:
        result = results.compute_results(computation, lambda number: _save_progress(pk, number))
    except Exception:  # the page shows the failure, and the user can retry
        logger.warning("dominos failed", exc_info=True)
        Computed.objects.filter(pk=pk).update(stage=Stage.FAILED)
        return
    _save_results(computation, result)


def _save_progress(pk: int, steps_done: int) -> None:
    # A busy database costs a step of the progress bar, not the result.
    with suppress(OperationalError), transaction.atomic():
        Computed.objects.filter(pk=pk).update(steps_done=steps_done)


@transaction.atomic
def _claim_computation(pk: int) -> Computed | None:
    """Mark a computation as running and return it. Return None if it is finished or its inventory has changed."""
    computations = Computed.objects.select_for_update(of=("self",)).select_related("schedule__inventory__territory")
    computation = computations.filter(pk=pk).first()
    if computation is None or computation.stage in (Stage.DONE, Stage.FAILED):
        return None
    if computation.revision != computation.schedule.inventory.revision:
        computation.delete()
        return None
    computation.stage = Stage.RUNNING
    computation.asked_at = clock.now()
    computation.save(update_fields=["stage", "asked_at"])
    return computation


def _save_results(computation: Computed, result: dict[str, object]) -> None:
    """Save the result, delete the computations of other revisions and invalidate the cached pages."""

    from boucle.foundation.territories import actions as territories_actions

    with transaction.atomic():
        computation.stage = Stage.DONE
        computation.result = result
        computation.computed_at = clock.now()
        computation.save(update_fields=["stage", "result", "computed_at"])
        others = Computed.objects.filter(schedule=computation.schedule, is_whole=computation.is_whole)
        others.exclude(revision=computation.revision).delete()
        territories_actions.bump_revision(territory_id=computation.schedule.inventory.territory_id)


@transaction.atomic
def queue_computation(*, schedule: Schedule, user: User, draws: int, seed: int, is_whole: bool = False) -> Computed:
    """Queue a computation, unless one exists for the same seed and draws. A failed one is queued again."""
    rules.check_manage(schedule.inventory, user)
    if not MIN_DRAWS <= draws <= MAX_DRAWS or not 0 <= seed <= MAX_SEED:
        raise NotAllowedError(_("Between 100 and 10,000 draws."))
    computation, _new = Computed.objects.get_or_create(
        schedule=schedule,
        is_whole=is_whole,
        revision=schedule.inventory.revision,
        seed=seed,
        draws=draws,
        defaults={"asked_at": clock.now()},
    )
    if computation.stage == Stage.FAILED:
        computation.stage = Stage.WAITING
        computation.steps_done = 0
        computation.save(update_fields=["stage", "steps_done"])
    wakeup.wake_workers()
    return computation
