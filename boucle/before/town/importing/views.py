"""Import entries from an uploaded or pasted list."""

import io
from collections.abc import Mapping
from dataclasses import dataclass, replace
from functools import partial
from typing import Any, BinaryIO

from django import forms
from django.core.files.uploadedfile import SimpleUploadedFile
from django.http import Http404, HttpResponseBase, QueryDict
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, ngettext

from boucle.before.town.enums import Content
from boucle.before.town.importing import engine, importer, risk_import
from boucle.before.town.records.actions import editing
from boucle.before.town.records.sets import EntrySet
from boucle.before.town.records.types import EntryType
from boucle.commons.imports import sheets
from boucle.commons.imports.importer import FileImporter
from boucle.commons.imports.report import Display, Outcome, Report
from boucle.commons.imports.views import Undo, import_page
from boucle.foundation import files
from boucle.foundation.accounts.models import User
from boucle.foundation.accounts.views.current_user import MemberRequest
from boucle.foundation.core.fields import LineField, ListField
from boucle.foundation.core.forms import ButtonForm
from boucle.foundation.files.engine import csv_text
from boucle.foundation.files.forms import SpreadsheetField
from boucle.foundation.lifecycle.rules import NotAllowedError

MAX_LIST_BYTES = 1_000_000  # small, because each step of the import posts the list again
MAX_NATIONAL_FILE_BYTES = 20_000_000
HEAD_LENGTH = 20_000  # enough to hold the header
CONTACT_LABELS = {
    "contact_name": gettext_lazy("Name of the person"),
    "contact_first_name": gettext_lazy("First name of the person"),
    "contact_phone": gettext_lazy("Their telephone"),
    "contact_email": gettext_lazy("Their email address"),
}
DEPUTY_LABELS = {
    "deputy_name": gettext_lazy("Name of the deputy"),
    "deputy_phone": gettext_lazy("Phone of the deputy"),
    "second_deputy_name": gettext_lazy("Name of the second deputy"),
    "second_deputy_phone": gettext_lazy("Phone of the second deputy"),
}
POINT_LABELS = {"point": gettext_lazy("Coordinates (latitude, longitude or both)")}
EXTRA_LABELS: dict[str, dict[str, Any]] = {
    Content.STAKES: POINT_LABELS,
    Content.REFUGES: POINT_LABELS,
    Content.DIRECTORY: DEPUTY_LABELS,
    Content.MEANS: {**POINT_LABELS, "remark": gettext_lazy("Remark, added to the name")},
}


class ChoicesForm(ButtonForm):
    variety = LineField()
    public = ListField()


def _build_file_field(max_bytes: int) -> forms.FileField:
    return SpreadsheetField(
        max_bytes=max_bytes,
        label=gettext_lazy("File"),
        help_text=gettext_lazy("A spreadsheet (xlsx, xls, ods) or CSV. A line names the columns."),
        required=False,
    )


class UploadForm(forms.Form):
    file = _build_file_field(MAX_LIST_BYTES)
    pasted = forms.CharField(
        label=gettext_lazy("or paste the list"), required=False, strip=False, widget=forms.Textarea(attrs={"rows": 7})
    )

    def __init__(self, data: QueryDict | None = None, files: Any = None) -> None:
        # `text` is the released name of a list that is posted again.
        super().__init__({"pasted": data["text"]} if data and "text" in data else data, files)

    def clean(self) -> dict[str, Any]:
        data: dict[str, Any] = super().clean() or self.cleaned_data
        if not self.errors and not (data.get("pasted", "").strip() or data.get("file")):
            self.add_error("file", _("Choose a file, or paste a list."))
        return data


class NationalUploadForm(UploadForm):
    file = _build_file_field(MAX_NATIONAL_FILE_BYTES)


@dataclass
class EntryImporter(FileImporter):
    entry_set: EntrySet
    user: User
    choices: dict[str, Any]  # from `ChoicesForm`
    text_field = "pasted"
    needs_go = True
    keeps_withdrawn = True
    slot = "town/import_choices.html"

    @property
    def type(self) -> EntryType:
        return self.entry_set.type

    @property
    def type_choices(self) -> list[tuple[str, Any]]:
        fields: dict[str, Any] = {each.name: each for each in self.type.model._meta.get_fields()}
        return list(fields["variety"].flatchoices) if "variety" in self.type.labels else []

    def read(self, file: BinaryIO, name: str = "", worksheet: str = "") -> sheets.Sheet:
        return importer.read_sheet(file, self.type.content, worksheet)

    def guess_mapping(self, sheet: sheets.Sheet) -> dict[str, str]:
        return importer.guess_mapping(sheet, self.type.content)

    def find_rivals(self, sheet: sheets.Sheet, guessed: Mapping[str, str]) -> dict[str, list[str]]:
        """Only headers compete, since cells would always suggest another name. A point given twice is the same."""
        rivals = super().find_rivals(replace(sheet, rows=[]), guessed)
        sample = [row.cells for row in sheet.rows[: importer.SAMPLE_ROWS]]
        return {
            name: [each for each in headers if guessed[each] or not engine.is_code(each, sample)]
            for name, headers in rivals.items()
            if name != "point"
        }

    def list_targets(self, header: str) -> Mapping[str, Any]:
        extra = EXTRA_LABELS.get(self.type.content, {})
        return {"": _("left out"), **self.type.labels, **(CONTACT_LABELS if self.type.has_contact else {}), **extra}

    def run(self, sheet: sheets.Sheet, *, is_dry_run: bool) -> Report[None]:
        dropped = {row.line: row for row in sheet.rows if row.is_withdrawn and not self.options["keeps_withdrawn"]}
        chosen_type = self.choices["variety"]
        public = set(self.choices["public"])
        report = importer.import_sheet(
            entry_set=self.entry_set,
            user=self.user,
            sheet=replace(sheet, rows=[row for row in sheet.rows if row.line not in dropped]),
            columns=self.mapping,
            default_type=chosen_type if chosen_type in dict(self.type_choices) else "",
            public=public,
            is_dry_run=is_dry_run,
        )
        reason = _("This row is hidden or struck through in the workbook.")
        for row in dropped.values():
            report.add(row.line, Display(" · ".join(row.cells.values())), Outcome.LEFT_OUT, reason)
        if report.is_ranked_by_row:
            report.notes.append(_("Named people will be called in the order of the rows."))
        if count := len(public - {offer.token for offer in report.offers}):
            warning = _(
                "Ticks cancelled because the rows changed since the preview: %(count)s. These rows are not published."
            )
            report.notes.append(warning % {"count": count})
        return report


@dataclass
class NationalImporter(FileImporter):
    """The national list of risks. Its columns are fixed, and only the plan's communes are shown and posted again."""

    entry_set: EntrySet
    user: User
    text: str = ""
    kept_text: str = ""
    text_field = "pasted"
    needs_go = True

    def read(self, file: BinaryIO, name: str = "", worksheet: str = "") -> sheets.Sheet:
        notes: list[files.Note] = []
        try:
            table = files.read_table(file, sheet=worksheet, max_rows=0)
            self.text = csv_text.read_as_csv(file, notes, sheet=worksheet)
        except files.UnreadableFileError as error:
            raise NotAllowedError(_(error.message) % error.values) from error
        if len(table.worksheets) < 2:  # there is nothing to choose, so a wrong file goes back to the upload form
            risk_import.parse_gaspar_file(io.BytesIO(self.text[:HEAD_LENGTH].encode()))
        return sheets.Sheet(table, [], [_(note.message) % note.values for note in notes])

    def guess_mapping(self, sheet: sheets.Sheet) -> dict[str, str]:
        return {}

    def list_targets(self, header: str) -> Mapping[str, Any]:
        return {}

    def run(self, sheet: sheets.Sheet, *, is_dry_run: bool) -> Report[bool]:
        file = io.BytesIO(self.text.encode())
        report = risk_import.import_risks(entry_set=self.entry_set, user=self.user, file=file, is_dry_run=is_dry_run)
        if len(sheet.table.worksheets) < 2:
            self.kept_text = risk_import.drop_other_communes(self.text, report)
        if count := sum(row.record for row in report.rows):
            note = ngettext(
                "%(count)s row is for a commune outside this plan.",
                "%(count)s rows are for communes outside this plan.",
                count,
            )
            report.notes.append(note % {"count": count})
        return replace(report, rows=[row for row in report.rows if not row.record], notes=sheet.notes + report.notes)

    def shorten(self, file: Any) -> Any:
        return SimpleUploadedFile("risks.csv", self.kept_text.encode()) if self.kept_text else file


def can_import(type_: EntryType) -> bool:
    return type_.content == Content.RISKS or type_.content in engine.HEADERS


def import_list(request: MemberRequest, entry_set: EntrySet, **context: Any) -> HttpResponseBase:
    """Upload, preview, then save when "go" is posted. Raises Http404 if the set's type cannot be imported."""
    if not can_import(entry_set.type):
        raise Http404
    is_national = entry_set.type.content == Content.RISKS
    user = request.user
    lede = entry_set.town.national.risk_register
    return import_page(
        request,
        NationalImporter(entry_set, user)
        if is_national
        else EntryImporter(entry_set, user, ChoicesForm.parse(request)),
        back_url=entry_set.build_url(),
        form=NationalUploadForm if is_national else UploadForm,
        undo=Undo(entry_set.type.model, partial(editing.undo_entries, entry_set=entry_set, user=user)),
        map_territory=entry_set.town,
        context={"title": _("Import a list"), "lede": lede if is_national else "", **context},
    )
