"""Import wizard: upload or paste a list, preview it, then save. The data is reposted at each step, not stored."""

import io
from typing import Any

from django import forms
from django.contrib import messages
from django.http import Http404, HttpRequest, HttpResponse, HttpResponseBase
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, ngettext
from django.views.decorators.http import require_http_methods

from boucle.before.plans import views
from boucle.before.plans.entries import engine, importer, risk_import
from boucle.before.plans.entries.importer import ImportReport
from boucle.before.plans.entries.types import EntryType
from boucle.before.plans.entries.views import detail
from boucle.before.plans.enums import Content
from boucle.before.plans.models import Section
from boucle.commons.opendata.enums import Outcome
from boucle.foundation import files
from boucle.foundation.accounts.models import User
from boucle.foundation.files import forms as files_forms
from boucle.foundation.files.engine import csv_text
from boucle.foundation.lifecycle.rules import NotAllowedError

MAX_LIST_BYTES = 1_000_000  # small, because it is reposted at each step
MAX_NATIONAL_FILE_BYTES = 20_000_000
CONTACT_LABELS = {
    "contact_name": gettext_lazy("Name of the person"),
    "contact_first_name": gettext_lazy("First name of the person"),
    "contact_phone": gettext_lazy("Their telephone"),
    "contact_email": gettext_lazy("Their email address"),
}
MAX_PREVIEW_ROWS = 100


def _build_file_field(max_bytes: int) -> forms.FileField:
    return files_forms.SpreadsheetField(
        max_bytes=max_bytes,
        label=gettext_lazy("The file"),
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

    def text(self) -> str:
        file = self.cleaned_data["file"]
        if not file:
            return str(self.cleaned_data["pasted"])
        try:
            return csv_text.read_as_csv(file.file)
        except files.UnreadableFileError as error:
            raise NotAllowedError(_(error.message) % error.values) from error


class NationalUploadForm(UploadForm):
    file = _build_file_field(MAX_NATIONAL_FILE_BYTES)


def _get_column_targets(type_: EntryType) -> dict[str, Any]:
    return {"": _("left out"), **type_.labels, **(CONTACT_LABELS if type_.has_contact else {})}


@require_http_methods(["GET", "HEAD", "POST"])
@views.require_sign_in
def import_list(request: HttpRequest, reference: str) -> HttpResponseBase:
    """Import entries from a file: upload, preview, then save when "go" is posted.

    Returns 404 if the section's content type cannot be imported.
    """
    section, user, type_ = detail.get_editable_section(request, reference)
    if section.content != Content.RISKS and section.content not in engine.HEADERS:
        raise Http404
    form = _build_upload_form(request, section)
    if "text" in request.POST:
        return _handle_import_step(request, section, user, type_, request.POST["text"])
    if form.is_bound and form.is_valid():
        try:
            return _handle_import_step(request, section, user, type_, form.text())
        except NotAllowedError as error:
            form.add_error("file", str(error))
    return _render_upload_page(request, section, type_, form)


def _build_upload_form(request: HttpRequest, section: Section) -> UploadForm:
    is_first = request.method == "POST" and "text" not in request.POST
    form_class = NationalUploadForm if section.content == Content.RISKS else UploadForm
    return form_class(request.POST if is_first else None, request.FILES or None)


def _render_upload_page(request: HttpRequest, section: Section, type_: EntryType, form: UploadForm) -> HttpResponse:
    context = {"form": form, "type": type_, "is_national": section.content == Content.RISKS}
    return detail.render_entries_page(
        request, section, "import", context, status=detail.INVALID_FORM_STATUS if form.errors else 200
    )


def _handle_import_step(
    request: HttpRequest, section: Section, user: User, type_: EntryType, text: str
) -> HttpResponse:
    is_trial = "go" not in request.POST
    try:
        report = _run_import(request, section, user, type_, text, is_trial)
    except NotAllowedError as error:
        error_form = UploadForm({"pasted": text[:MAX_LIST_BYTES]})
        error_form.is_valid()
        error_form.add_error(None, str(error))
        return _render_upload_page(request, section, type_, error_form)
    if is_trial:
        return _render_preview(request, section, type_, text, report)
    count = report.count(Outcome.IMPORTED)
    message = ngettext("%(count)s line came in.", "%(count)s lines came in.", count)
    messages.success(request, message % {"count": count})
    return detail.redirect_to_entries(section)


def _run_import(
    request: HttpRequest, section: Section, user: User, type_: EntryType, text: str, is_trial: bool
) -> ImportReport:
    file = io.BytesIO(text.encode())
    if section.content == Content.RISKS:
        return risk_import.import_risks(section=section, user=user, file=file, is_trial=is_trial)
    columns = _get_posted_mapping(request, type_, file)
    variety = request.POST.get("variety", "")
    known = dict(_get_type_choices(type_))
    return importer.import_entries(
        section=section,
        user=user,
        file=file,
        columns=columns,
        variety=variety if variety in known else "",
        is_trial=is_trial,
    )


def _get_type_choices(type_: EntryType) -> list[tuple[str, Any]]:
    fields: dict[str, Any] = {field.name: field for field in type_.model._meta.get_fields()}
    return list(fields["variety"].flatchoices) if "variety" in type_.labels else []


def _get_posted_mapping(request: HttpRequest, type_: EntryType, file: io.BytesIO) -> dict[str, str] | None:
    if "text" not in request.POST:
        return None
    header = importer.parse_file(file, type_.content)[1]
    file.seek(0)
    form = files_forms.ColumnMappingForm(
        request.POST, mapping=dict.fromkeys(header, ""), targets=_get_column_targets(type_)
    )
    return form.get_mapping() if form.is_valid() else None


def _render_preview(
    request: HttpRequest, section: Section, type_: EntryType, text: str, report: ImportReport
) -> HttpResponse:
    is_national = section.content == Content.RISKS
    rows = [row for row in report.rows if row.sentence and not row.is_outside_plan]
    form = files_forms.ColumnMappingForm(mapping=report.columns, targets=_get_column_targets(type_))
    context: dict[str, Any] = {
        "type": type_,
        "report": report,
        "taken": report.count(Outcome.IMPORTED),
        "rows": [(row.line, row.title, row.outcome.label, row.sentence) for row in rows[:MAX_PREVIEW_ROWS]],
        "row_count": len(rows),
        "elsewhere": sum(row.is_outside_plan for row in report.rows),
        "is_national": is_national,
        "form": form,
        "varieties": _get_type_choices(type_),
        "columns": form.list_columns(report.samples),
        "text": risk_import.drop_other_communes(text, report) if is_national else text,
    }
    return detail.render_entries_page(request, section, "tried", context)
