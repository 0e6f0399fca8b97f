"""Create, configure, stop and delete import runs. A run holds one uploaded file's rows and the user's choices."""

from collections.abc import Iterable
from dataclasses import dataclass, field
from datetime import timedelta
from itertools import islice
from pathlib import PurePath
from typing import BinaryIO

from django.db import transaction
from django.utils.translation import gettext as _

from boucle.commons.opendata import rules
from boucle.commons.opendata.actions.columns import HEADING_COLUMN, ColumnGuesser
from boucle.commons.opendata.engine import drafts, mapping, privacy, synonyms
from boucle.commons.opendata.enums import Stage
from boucle.commons.opendata.models import ImportRow, ImportRun
from boucle.commons.opendata.queries import imports, sources
from boucle.foundation import files
from boucle.foundation.accounts.models import User
from boucle.foundation.core import actions as core_actions
from boucle.foundation.core import clock, text
from boucle.foundation.core.columns import fit
from boucle.foundation.core.languages import get_country
from boucle.foundation.files.cells import confidentiality
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories.models import Territory

BATCH_SIZE = 500
MAX_ROWS = 200_000
STALE_RUN_AGE = timedelta(days=7)  # an abandoned run's cells may hold personal data
LICENCES = {"odbl": "ODbL-1.0", "cc0": "CC0-1.0", "cc by": "CC-BY-4.0", "cc-by": "CC-BY-4.0"}
MAX_CELL_LENGTH = 10_000
MAX_NOTES = 60


@dataclass(frozen=True)
class ImportChoices:
    """The user's settings for an import. Each is described on the matching field of `ImportRun`.

    `columns` becomes `ImportRun.mapping`, which maps each column to the field that it fills.
    """

    columns: dict[str, str] = field(default_factory=dict)
    themes: dict[str, str] = field(default_factory=dict)
    places: dict[str, str] = field(default_factory=dict)
    default_theme: str = ""
    source: str = ""
    licence: str = ""
    confirms_columns: bool = True  # False if `columns` may only repeat the guesses
    publishes: bool = False
    publishes_personal_data: bool = False


def create_run(
    *,
    file: BinaryIO,
    name: str,
    territory: Territory,
    situation: Situation | None,
    kind: str,
    user: User | None = None,
    choices: ImportChoices | None = None,
    sheet: str = "",
) -> ImportRun:
    """Parse a spreadsheet, CSV or map data file into a run and its rows; creates no contribution.

    Raises ImportRefusedError if the file is unreadable.
    """
    rules.check_situation(situation)
    table = _parse_table(file, name, sheet)
    with transaction.atomic():  # only now, so that other writers do not wait for the parser
        run = ImportRun.objects.create(
            territory=territory,
            situation=situation,
            kind=kind,
            user=user,
            file_name=fit(ImportRun, "file_name", text.clean_line(PurePath(name).name)),
            encoding=table.encoding,
            delimiter=table.delimiter,
            columns=table.columns,
            source=fit(ImportRun, "source", text.clean_line(PurePath(name).stem)),
            licence=_guess_licence(table.licence),
            created_at=clock.now(),
        )
        run.total = _save_rows(run, table.rows)
        _flag_confidential_rows(run, table)
        # Notes on hidden columns go first, so that MAX_NOTES does not drop them. `_drop_hidden_columns` reads them.
        notes = sorted(table.notes, key=lambda note: "hidden_column" not in note.values)
        run.notes = [[note.message, dict(note.values)] for note in notes[:MAX_NOTES]]
        save_choices(run=run, choices=choices or ImportChoices())
    return run


def _parse_table(file: BinaryIO, name: str, sheet: str) -> files.Table:
    try:
        return files.read_table(
            file, name=name, sheet=sheet, known=mapping.KNOWN_HEADERS, max_rows=MAX_ROWS + 1, max_bytes=None
        )
    except files.UnreadableFileError as error:
        raise rules.ImportRefusedError(_(error.message) % error.values) from error


def _guess_licence(raw: str) -> str:
    folded = text.fold(raw)
    return next((licence for word, licence in LICENCES.items() if word in folded), get_country().licence.code)


def _save_rows(run: ImportRun, rows: Iterable[files.Row]) -> int:
    rest = iter(rows)
    count = 0
    while batch := list(islice(rest, BATCH_SIZE)):
        count += len(batch)
        if count > MAX_ROWS:
            raise rules.ImportRefusedError(_("The file has more than %(most)s rows: split it.") % {"most": MAX_ROWS})
        for row in batch:
            if row.heading:
                row.cells[_(HEADING_COLUMN)] = row.heading
                run.columns = list(dict.fromkeys([*run.columns, _(HEADING_COLUMN)]))
        core_actions.bulk_insert(
            [
                ImportRow(
                    run_id=run.pk,
                    number=row.line,
                    cells={name: text.clean(value)[:MAX_CELL_LENGTH] for name, value in row.cells.items()},
                    problem=row.problem or _get_review_flag(row),
                )
                for row in batch
            ]
        )
    if not count:
        raise rules.ImportRefusedError(_("The file contains only the header row."))
    return count


def _get_review_flag(row: files.Row) -> str:
    if row.is_withdrawn:
        return ImportRow.WITHDRAWN
    return ImportRow.SECRET if confidentiality.find_row_mark(row.cells) else ""


def _flag_confidential_rows(run: ImportRun, table: files.Table) -> None:
    """Flag rows as possibly confidential, judging by the text around the table.

    A cell comment such as “confidentiel” flags its own row. The same word in a title, a footer or the worksheet's name
    flags every row.
    """
    hints = [note for note in table.notes if confidentiality.find_mark(note.values.get("said", ""))]
    lines = {note.values.get("line", 0) for note in hints}
    rows = run.rows.filter(problem="")
    if confidentiality.find_mark(table.worksheet) or (lines and run.rows.filter(number__in=lines).count() < len(lines)):
        rows.update(problem=ImportRow.SECRET)
    elif lines:
        rows.filter(number__in=lines).update(problem=ImportRow.SECRET)


@transaction.atomic
def save_choices(*, run: ImportRun, choices: ImportChoices) -> ImportRun:
    """Save the user's choices on the run, and guess the columns, themes and source name that are missing.

    Raises ImportRefusedError for an unknown column, field or theme.
    """
    targets = imports.get_column_targets(run.kind)
    _check_columns(run, choices, targets)
    sample = imports.list_privacy_sample_rows(run)
    guesser = ColumnGuesser(run, sample, frozenset(targets))
    columns = guesser.guess()
    run.lists_people = privacy.is_list_of_people(columns, run.columns, sample)
    run.mapping = choices.columns or _drop_hidden_columns(
        run, privacy.make_private(columns, run.columns, sample) if run.lists_people else columns
    )
    run.rivals = {} if choices.columns and choices.confirms_columns else guesser.find_rivals(run.ordered_mapping)
    run.default_theme = choices.default_theme
    run.licence = choices.licence or run.licence
    run.publishes = choices.publishes
    run.publishes_personal_data = choices.publishes_personal_data
    theme_names = imports.list_theme_names(run.situation)
    categories, run.namesakes = imports.find_categories_and_duplicates(run)
    run.source = fit(ImportRun, "source", text.clean_line(choices.source)) or _guess_source(run)
    guessed = {raw: mapping.guess_theme(raw, theme_names) for raw in categories}
    if "theme" not in run.mapping.values():
        guessed[""] = imports.guess_default_theme(run, theme_names)
    run.places = {**run.places, **choices.places}
    run.themes = guessed
    if run.default_theme:  # the user's choice wins over a guess
        run.themes |= dict.fromkeys(imports.list_guessed_themes(run), "")
    run.themes |= choices.themes
    run.save()
    return run


def _drop_hidden_columns(run: ImportRun, columns: dict[str, str]) -> dict[str, str]:
    """Remove the workbook's hidden columns from a guessed mapping. A column mapped to a private field is kept."""
    hidden = {values.get("hidden_column") for _message, values in run.notes}
    unpublished = (synonyms.ID, *synonyms.CONTACTS)
    return {column: target for column, target in columns.items() if column not in hidden or target in unpublished}


def _guess_source(run: ImportRun) -> str:
    rows = run.rows.filter(problem__in=ImportRow.READABLE).values_list("cells", flat=True)[: sources.SAMPLE_ROWS]
    sample = [drafts.build_draft(cells, run.ordered_mapping, run.namesakes) for cells in rows]
    return sources.guess_source(run, text.clean_line(PurePath(run.file_name).stem), sample)


def _check_columns(run: ImportRun, choices: ImportChoices, targets: dict[str, object]) -> None:
    for column, target in choices.columns.items():
        if column not in run.columns:
            raise rules.ImportRefusedError(_("The file has no column “%(column)s”.") % {"column": column})
        if target and target not in targets:
            raise rules.ImportRefusedError(
                _("“%(target)s” is not a field: choose one of %(known)s.")
                % {"target": target, "known": ", ".join(targets)}
            )
    offered = {theme.slug for theme in imports.list_theme_names(run.situation)}
    for slug in [choices.default_theme, *choices.themes.values()]:
        if slug and slug not in offered:
            raise rules.ImportRefusedError(
                _("The theme “%(theme)s” is not offered here. Those that are: %(known)s.")
                % {"theme": slug, "known": ", ".join(sorted(offered))}
            )


@transaction.atomic
def stop_run(*, run: ImportRun) -> None:
    """Stop an import, which can then be resumed or undone. A dry run goes back to the choice of columns."""
    ImportRun.objects.filter(pk=run.pk, stage=Stage.WAITING).update(stage=Stage.STOPPED, finished_at=clock.now())
    ImportRun.objects.filter(pk=run.pk, stage=Stage.DRY_RUNNING).update(stage=Stage.READ)


@transaction.atomic
def delete_run(*, run: ImportRun) -> None:
    """Delete the run. The contributions that it created are kept."""
    run.delete()


def purge_stale_runs() -> int:
    """After a week, clear the cells of stopped runs and delete the runs never started. Return how many were deleted."""
    stale = ImportRun.objects.filter(
        stage__in=[Stage.READ, Stage.DRY_RUN_DONE], created_at__lt=clock.now() - STALE_RUN_AGE
    )
    stopped = ImportRun.objects.filter(stage=Stage.STOPPED, finished_at__lt=clock.now() - STALE_RUN_AGE)
    ImportRow.objects.filter(run__in=stopped).exclude(cells={}).update(cells={})
    count = stale.count()
    stale.delete()
    return count
