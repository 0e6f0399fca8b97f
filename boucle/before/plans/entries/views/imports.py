"""Import a section's entries from an uploaded or pasted list."""

import io
from contextlib import suppress
from dataclasses import dataclass, field
from functools import cached_property
from typing import Any

from django import forms
from django.contrib import messages
from django.http import Http404, HttpResponse, HttpResponseBase, QueryDict
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, ngettext

from boucle.before.plans.entries import engine, importer, risk_import
from boucle.before.plans.entries.import_report import ImportReport
from boucle.before.plans.entries.types import EntryType
from boucle.before.plans.entries.views import detail
from boucle.before.plans.enums import Content
from boucle.before.plans.models import Section
from boucle.commons.imports.views import ask_worksheet
from boucle.commons.opendata.views.wizard import MAX_ROWS_SHOWN, ImportWizard
from boucle.foundation import files
from boucle.foundation.accounts.models import User
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core.fields import LineField, ListField
from boucle.foundation.core.forms import ButtonForm
from boucle.foundation.files.engine import csv_text
from boucle.foundation.files.forms import ColumnMappingForm, SpreadsheetField
from boucle.foundation.lifecycle.rules import NotAllowedError

MAX_LIST_BYTES = 1_000_000  # small, because each step of the import posts the list again
MAX_NATIONAL_FILE_BYTES = 20_000_000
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

    def clean(self) -> dict[str, Any]:
        data: dict[str, Any] = super().clean() or self.cleaned_data
        if not self.errors and not (data.get("pasted", "").strip() or data.get("file")):
            self.add_error("file", _("Choose a file, or paste a list."))
        return data

    def read_text(self, notes: list[files.Note], sheet: str) -> str:
        file = self.cleaned_data["file"]
        if not file:
            return str(self.cleaned_data["pasted"])
        try:
            return csv_text.read_as_csv(
                file.file, notes, sheet=sheet, with_origin=not isinstance(self, NationalUploadForm)
            )
        except files.UnreadableFileError as error:
            raise NotAllowedError(_(error.message) % error.values) from error


class NationalUploadForm(UploadForm):
    file = _build_file_field(MAX_NATIONAL_FILE_BYTES)


@dataclass
class EntryImport(ImportWizard[str]):
    """The steps of importing a list of entries.

    The list holds private phone numbers, so the server does not store it between steps. Each step's form posts the list
    again as CSV text.
    """

    section: Section
    user: User
    type: EntryType
    # Available only at the first preview, before the workbook becomes CSV.
    workbook_notes: list[files.Note] = field(default_factory=list)
    upload_template = "import"
    preview_template = "import_preview"

    @property
    def is_national(self) -> bool:
        return self.section.content == Content.RISKS

    @property
    def varieties(self) -> list[tuple[str, Any]]:
        fields: dict[str, Any] = {each.name: each for each in self.type.model._meta.get_fields()}
        return list(fields["variety"].flatchoices) if "variety" in self.type.labels else []

    @cached_property
    def choices(self) -> dict[str, Any]:
        return ChoicesForm.parse(self.request)

    @property
    def targets(self) -> dict[str, Any]:
        extra = EXTRA_LABELS.get(self.section.content, {})
        return {"": _("left out"), **self.type.labels, **(CONTACT_LABELS if self.type.has_contact else {}), **extra}

    def build_upload_form(self, data: QueryDict | None, uploads: Any) -> UploadForm:
        return (NationalUploadForm if self.is_national else UploadForm)(data, uploads)

    def accept_upload(self, form: UploadForm) -> HttpResponse:
        if question := ask_worksheet(self.request, form.cleaned_data["file"]):
            return question
        return self.handle_review(form.read_text(self.workbook_notes, self.request.POST.get("sheet", "")), QueryDict())

    def build_mapping_form(self, upload: str, data: QueryDict | None) -> ColumnMappingForm:
        header: list[str] = []
        if data and not self.is_national:
            with suppress(NotAllowedError):  # the import raises the same error again and shows it
                header = importer.parse_file(io.BytesIO(upload.encode()), self.type.content)[1]
        return ColumnMappingForm(data, mapping=dict.fromkeys(header, ""), targets=self.targets)

    def build_preview_context(self, upload: str, form: ColumnMappingForm) -> dict[str, Any]:
        report = self.run_import(upload, form, is_dry_run=True)
        report.notes[:0] = [_(note.message) % note.values for note in self.workbook_notes]
        report.notes += self.list_cancelled_ticks(report)
        rows = [row for row in report.rows if row.sentence and not row.is_outside_plan]
        form = ColumnMappingForm(mapping=report.columns, targets=self.targets)
        return {
            "report": report,
            "taken": report.saved_count,
            "rows": [(row.line, row.title, row.outcome.label, row.sentence) for row in rows[:MAX_ROWS_SHOWN]],
            "row_count": len(rows),
            "elsewhere": sum(row.is_outside_plan for row in report.rows),
            "form": form,
            "ticked": self.choices["public"],
            "varieties": self.varieties,
            "columns": form.list_columns(report.samples),
            "text": risk_import.drop_other_communes(upload, report) if self.is_national else upload,
        }

    def save(self, upload: str, form: ColumnMappingForm) -> HttpResponse:
        report = self.run_import(upload, form, is_dry_run=False)
        count = report.saved_count
        message = ngettext("%(count)s row imported.", "%(count)s rows imported.", count)
        messages.success(self.request, message % {"count": count})
        for warning in self.list_cancelled_ticks(report):
            messages.warning(self.request, warning)
        return detail.redirect_to_entries(self.section)

    def list_cancelled_ticks(self, report: ImportReport) -> list[str]:
        """Return a warning if any row ticked for publication has changed since the preview. Such rows stay private."""
        count = len(set(self.choices["public"]) - {offer.token for offer in report.offers})
        warning = _(
            "Ticks cancelled because the rows changed since the preview: %(count)s. These rows are not published."
        )
        return [warning % {"count": count}] if count else []

    def run_import(self, text: str, form: ColumnMappingForm, *, is_dry_run: bool) -> ImportReport:
        section, user, file = self.section, self.user, io.BytesIO(text.encode())
        if self.is_national:
            return risk_import.import_risks(section=section, user=user, file=file, is_dry_run=is_dry_run)
        columns = form.get_mapping() if form.is_valid() else None
        variety = self.choices["variety"] if self.choices["variety"] in dict(self.varieties) else ""
        public = set(self.choices["public"])
        return importer.import_entries(
            section=section,
            user=user,
            file=file,
            columns=columns,
            variety=variety,
            public=public,
            is_dry_run=is_dry_run,
        )

    def render_error(self, upload: str, form: ColumnMappingForm) -> HttpResponse:
        """Go back to the upload form, with the list pasted in it for correction."""
        upload_form = UploadForm({"pasted": upload[:MAX_LIST_BYTES]})
        upload_form.add_error(None, forms.ValidationError(list(form.non_field_errors())))
        return self.render_step(self.upload_template, {"form": upload_form})

    def render_page(self, template: str, context: dict[str, Any], status: int) -> HttpResponse:
        context |= {"type": self.type, "is_national": self.is_national}
        return detail.render_entries_page(self.request, self.section, template, context, status=status)


@member_view("GET", "POST")
def import_list(request: MemberRequest, reference: str) -> HttpResponseBase:
    """Import entries from a file: upload, preview, then save when "go" is posted.

    Returns 404 if the section's content type cannot be imported.
    """
    section, user, type_ = detail.get_editable_section(request, reference)
    if section.content != Content.RISKS and section.content not in engine.HEADERS:
        raise Http404
    wizard = EntryImport(request, section, user, type_)
    if "text" in request.POST:
        return wizard.handle_review(request.POST["text"], request.POST)
    return wizard.handle_upload()
