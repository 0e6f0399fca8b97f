"""Import entries from a file, or preview the import, and report the outcome of each row."""

from collections.abc import Container, Mapping
from typing import BinaryIO

from django.db import transaction
from django.utils.translation import gettext as _

from boucle.before.town.importing import corrections, directory_import, engine
from boucle.before.town.importing.row_importer import EntryReport, RowImporter
from boucle.before.town.models import Role
from boucle.before.town.records.actions import contacts, editing, locking, ordering
from boucle.before.town.records.sets import EntrySet
from boucle.before.town.records.types import EntryType
from boucle.commons.imports import actions as imports_actions
from boucle.commons.imports import sheets
from boucle.foundation.accounts.models import User
from boucle.foundation.files import queries as files_queries
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle.rules import NotAllowedError

MAX_ROWS = 2000
SAMPLE_ROWS = 50


@transaction.atomic
def import_sheet(
    *,
    entry_set: EntrySet,
    user: User,
    sheet: sheets.Sheet,
    columns: Mapping[str, str] | None = None,
    default_type: str = "",
    public: Container[str] = (),
    is_dry_run: bool,
) -> EntryReport:
    """Import the rows of a file as entries of the set. With `is_dry_run`, save nothing.

    `columns` maps the file's columns to fields, and `default_type` is for the rows that have no type. Both are guessed
    if omitted. The preview shows a checkbox beside each row that may be published. `public` holds the values of the
    ticked checkboxes (`publication.Offer.token`); all other rows stay private.
    """
    locking.check_can_edit(entry_set, user)
    type_ = entry_set.type
    rows, mapping = sheet.rows, columns or guess_mapping(sheet, type_.content)
    if problem := _format_missing_column(type_, mapping):
        raise NotAllowedError(problem)
    report = EntryReport(notes=list(sheet.notes), unused_columns=[each for each in mapping if not mapping[each]])
    row_importer = RowImporter(entry_set, mapping, rows, default_type, public)
    row_importer.is_staff = bool(row_importer.existing) and entry_set.can_read_contacts(user)
    report.default_type = row_importer.parser.default_type
    report.offers = row_importer.offers
    drafts = [draft for row in rows if (draft := row_importer.build_draft(row, report)) is not None]
    report.notes += row_importer.move_unlisted(drafts)
    report.notes += row_importer.list_successor_notes(drafts) + row_importer.list_missing_entry_notes()
    if type_.model is Role and "rank" not in mapping.values() and not entry_set.select().exclude(rank=None).exists():
        report.is_ranked_by_row = directory_import.rank_in_file_order(drafts, row_importer.principals)
    elif type_.model is Role and "rank" not in mapping.values() and any(each.contact for each in drafts):
        report.notes.append(_("These people are not added to the call order. Give a rank to those who must be called."))
    report.changes_others = bool(row_importer.moved)
    _save_rows(row_importer, drafts, user, report, is_dry_run=is_dry_run)
    if not is_dry_run:
        imports_actions.confirm(type_.model, row_importer.list_confirmed_ids())
    quoted = (getattr(each.entry, "contact", None) for each in row_importer.corrections if each.quotes_contact)
    lifecycle_actions.log_contact_access(contacts=filter(None, quoted), reader=user)
    return report


@transaction.atomic
def _save_rows(
    row_importer: RowImporter, drafts: list[editing.EntryDraft], user: User, report: EntryReport, *, is_dry_run: bool
) -> None:
    entry_set = row_importer.entry_set
    known_ids = set(entry_set.select_unlisted().values_list("pk", flat=True))
    for each in () if is_dry_run else row_importer.corrections:
        contact = corrections.rebase_contact(each)
        editing.update_entry(entry_set=entry_set, entry=each.entry, user=user, fields=each.fields, contact=contact)
    # A preview also links deputies, to report those who cannot be linked.
    if not is_dry_run or any(row_importer.principals):
        created = editing.add_entries(entry_set=entry_set, user=user, drafts=drafts)
        if principals := {
            each.pk: label for each, label in zip(created, row_importer.principals, strict=True) if label
        }:
            report.notes += _link_deputies(entry_set, principals)
        deputies = row_importer.new_deputies + [
            directory_import.build_deputy(principal, cell, row_importer.contacts)
            for principal, cells in zip(created, row_importer.deputy_cells, strict=True)
            for cell in cells
        ]
        if deputies:
            added = editing.add_entries(entry_set=entry_set, user=user, drafts=deputies)
            report.saved_ids += [each.pk for each in added if each.pk not in known_ids]
        report.saved_ids += [each.pk for each in created if each.pk not in known_ids]  # the ones to undo
        # Saving an entry renumbers the call order, so the file's ranks are set last.
        ranks = {each.pk: draft.fields.get("rank") for each, draft in zip(created, drafts, strict=True)}
        if report.saved_count:
            ordering.set_ranks({pk: rank for pk, rank in (ranks | row_importer.ranks).items() if rank})
        transaction.set_rollback(is_dry_run)


def _link_deputies(entry_set: EntrySet, principals: Mapping[int, str]) -> list[str]:
    warning = _("“%(deputy)s” could not be set as the deputy of “%(principal)s”. Choose whom they replace by hand.")
    unlinked = contacts.link_deputies(entry_set.select(), principals)
    return [warning % {"deputy": deputy, "principal": principals[deputy.pk][:120]} for deputy in unlinked]


def read_sheet(file: BinaryIO, content: str, worksheet: str = "") -> sheets.Sheet:
    return sheets.read_sheet(file, known=engine.KNOWN_HEADERS[content], max_rows=MAX_ROWS, sheet=worksheet)


def guess_mapping(sheet: sheets.Sheet, content: str) -> dict[str, str]:
    columns = sheet.table.columns
    rows = [row.cells for row in sheet.rows]
    guessed = engine.guess_column_mapping(columns, content, rows[:SAMPLE_ROWS])
    return engine.add_phone_columns(guessed, files_queries.collect_samples(rows, columns))


def _format_missing_column(type_: EntryType, mapping: Mapping[str, str]) -> str:
    if type_.model is Role and engine.is_list_of_mayors(mapping):
        return ""
    message = _("Specify the column containing “%(field)s”: give it that name in the first row, or select it.")
    return "" if type_.key[0] in mapping.values() else message % {"field": type_.labels[type_.key[0]]}
