"""Queue and run draws, which select a panel by lot in a background thread, and purge the names afterwards."""

import logging
import threading
from dataclasses import asdict
from datetime import timedelta

from django.db import connection, transaction
from django.db.models import Q

from boucle.foundation.accounts.models import User
from boucle.foundation.core import background, clock, wakeup
from boucle.foundation.core.errors import TranslatableError
from boucle.together.consultations import rules
from boucle.together.consultations.draw import files as draw_files
from boucle.together.consultations.engine import errors, sortition
from boucle.together.consultations.enums import DrawState
from boucle.together.consultations.models import Consultation, Draw

LEASE = timedelta(seconds=60)  # another worker may claim a draw that has sent no heartbeat for this long
NAMES_RETENTION = timedelta(days=7)  # long enough to invite the people who were drawn


@transaction.atomic
def queue_draw(*, consultation: Consultation, user: User, files: draw_files.DrawFiles, seed: int) -> Draw:
    """Queue a draw and return it.

    If a draw with the same files and seed exists, return that draw. The names of the people drawn are then restored
    from the files, in case they were purged.
    """
    rules.check_facilitate(consultation, user)
    rules.check_not_closed(consultation)
    fields = {"seed": seed, **draw_files.to_model_fields(files), "asked_by": user, "asked_at": clock.now()}
    digest = draw_files.hash_files(files, seed)
    draw, is_new = Draw.objects.get_or_create(consultation=consultation, digest=digest, defaults=fields)
    if not is_new and draw.state == DrawState.DONE:
        _restore_names(draw, files.people)
    wakeup.wake_workers()
    return draw


def _restore_names(draw: Draw, people: dict[str, list[str]]) -> None:
    panel = draw.found["panel"] if draw.found is not None else []
    draw.people = {name: people[name] for name in panel}
    draw.names_until = clock.now() + NAMES_RETENTION
    draw.save(update_fields=["people", "names_until"])


def claim_draw() -> Draw | None:
    now = clock.now()
    due = Draw.objects.filter(Q(state=DrawState.WAITING) | Q(state=DrawState.RUNNING, taken_at__lte=now - LEASE))
    for pk in list(due.order_by("id").values_list("pk", flat=True)):
        if due.filter(pk=pk).update(state=DrawState.RUNNING, taken_at=now):
            return Draw.objects.get(pk=pk)
    return None


def renew_lease(draw: Draw) -> None:
    Draw.objects.filter(pk=draw.pk, state=DrawState.RUNNING).update(taken_at=clock.now())


@transaction.atomic
def finish_draw(*, draw: Draw, drawn_panel: sortition.DrawnPanel) -> None:
    """Save the result and the names of the people drawn. Erase the rest of the pool."""
    people = {name: draw.people[name] for name in drawn_panel.panel}
    result = {**asdict(drawn_panel), "seats": draw_files.count_seats(draw, drawn_panel)}
    until = clock.now() + NAMES_RETENTION
    _finish_if_running(draw, state=DrawState.DONE, found=result, people=people, names_until=until)


@transaction.atomic
def _fail_draw(*, draw: Draw, error: errors.TranslatableError) -> None:
    """Save why the draw is impossible. The message is stored untranslated, and translated for each reader."""
    _finish_if_running(draw, state=DrawState.IMPOSSIBLE, refusal=[error.message, error.values], people={})


def _finish_if_running(draw: Draw, **fields: object) -> None:
    """Save the outcome only if the draw is still running, since two workers may run it after a lease expires."""
    running = Draw.objects.filter(pk=draw.pk, state=DrawState.RUNNING)
    running.update(pool={}, finished_at=clock.now(), **fields)


def purge_drawn_names() -> int:
    return Draw.objects.filter(names_until__lte=clock.now()).update(people={}, names_until=None)


logger = logging.getLogger("boucle.work")
HEARTBEAT_SECONDS = 10
THREAD_NAME = "draws"


def start_draw_thread() -> int:
    """Run the pending draws in a background thread, unless one is running. Return how many are pending."""
    if background.is_running(THREAD_NAME) or not (waiting := draw_files.list_pending_draws().count()):
        return 0
    background.start(THREAD_NAME, run_pending_draws)
    return waiting


def run_pending_draws() -> int:
    done = 0
    while (draw := claim_draw()) is not None:
        _run_with_heartbeat(draw)
        done += 1
    return done


def _run_with_heartbeat(draw: Draw) -> None:
    finished = threading.Event()
    heartbeat = threading.Thread(target=_send_heartbeats, args=[draw, finished], name="draw-heartbeat", daemon=True)
    heartbeat.start()
    try:
        _draw_and_save_result(draw)
    except Exception:  # retried later; other draws continue
        logger.warning("draw failed", exc_info=True)
    finally:
        finished.set()
        heartbeat.join()


def _draw_and_save_result(draw: Draw) -> None:
    try:
        drawn_panel = draw_files.run_sortition(draw)
    except TranslatableError as error:
        _fail_draw(draw=draw, error=error)
    else:
        finish_draw(draw=draw, drawn_panel=drawn_panel)


def _send_heartbeats(draw: Draw, finished: threading.Event) -> None:
    try:
        while not finished.wait(HEARTBEAT_SECONDS):
            renew_lease(draw)
    finally:
        connection.close()
