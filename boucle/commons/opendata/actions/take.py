"""Rows of a file become contributions, a batch at a time; each row is whole or not at all."""

from collections.abc import Mapping

from django.db import IntegrityError, connection, transaction
from django.utils.translation import gettext as _

from boucle.commons.opendata import rules
from boucle.commons.opendata.actions.row import Reader, Verdict
from boucle.commons.opendata.enums import Outcome, Stage
from boucle.commons.opendata.models import ImportRow, ImportRun
from boucle.foundation.core import clock, waking
from boucle.foundation.lifecycle import rules as lifecycle

BATCH = 50  # rows in one transaction: others write between two
SENTENCE = 500
SETTLED = ("outcome", "sentence", "title", "contribution", "key", "has_personal_data")
MOST_PLACES = 200  # that one person would answer for


@transaction.atomic
def try_run(*, run: ImportRun) -> None:
    """Asks for a trial: every row is looked at, nothing is written."""
    start_stage(run, Stage.TRYING)


@transaction.atomic
def go(*, run: ImportRun) -> None:
    """Asks for the import itself. Raises rules.Refused when the situation has closed meanwhile."""
    rules.check_situation(run.situation)
    start_stage(run, Stage.WAITING)


def start_stage(run: ImportRun, stage: Stage) -> None:
    run.rows.update(outcome="", sentence="", title="", has_personal_data=False)
    run.stage = stage
    run.save(update_fields=["stage"])
    waking.wake()


@transaction.atomic
def take_batch(*, run_id: int, limit: int = BATCH) -> int:
    """Looks at the next rows of a run; returns how many, 0 when there are none left or another worker has the run."""
    run = lock_run(run_id)
    if run is None or run.stage not in (Stage.TRYING, Stage.WAITING):
        return 0
    rows = list(run.rows.filter(outcome="").order_by("number")[:limit])
    reader = Reader(run, rows)
    for row in rows:
        settle_row(row, look(reader, row))
    ImportRow.objects.bulk_create(  # three times faster than `bulk_update`, which writes a case for each cell
        rows, update_conflicts=True, unique_fields=["id"], update_fields=SETTLED
    )
    keep_unknown_places(run, reader.communes.unknown)
    if len(rows) < limit:
        finish_run(run)
    return len(rows)


def lock_run(run_id: int) -> ImportRun | None:
    runs = ImportRun.objects.select_related("territory", "situation", "user").filter(pk=run_id)
    if connection.features.has_select_for_update_skip_locked:
        runs = runs.select_for_update(skip_locked=True, of=("self",))
    return runs.first()


def look(reader: Reader, row: ImportRow) -> Verdict:
    """What becomes of a row; a refusal undoes everything of that row and of no other."""
    try:
        with transaction.atomic():
            return reader.take(row)
    except (lifecycle.NotPossible, lifecycle.NotAllowed) as error:
        return Verdict(Outcome.ASIDE, str(error))
    except IntegrityError:
        return Verdict(Outcome.ASIDE, _("Another import takes this row at this very moment: run it again."))


def settle_row(row: ImportRow, verdict: Verdict) -> None:
    row.outcome, row.sentence = verdict.outcome, verdict.sentence[:SENTENCE]
    row.title, row.contribution = verdict.title[:120], verdict.contribution


def keep_unknown_places(run: ImportRun, unknown: Mapping[str, str]) -> None:
    """So that one answer does for all the rows that name the same place."""
    fresh = {said: answer for said, answer in unknown.items() if said not in run.places}
    if fresh and len(run.places) < MOST_PLACES:
        run.places = {**run.places, **fresh}
        run.save(update_fields=["places"])


def finish_run(run: ImportRun) -> None:
    """The last row was looked at. After an import the cells are forgotten: whoever imported has the file."""
    is_trial = run.stage == Stage.TRYING
    run.stage = Stage.TRIED if is_trial else Stage.DONE
    run.finished_at = clock.now()
    run.save(update_fields=["stage", "finished_at"])
    if not is_trial:
        run.rows.update(cells={})
