"""Import a participatory budget's projects from a spreadsheet."""

from pathlib import PureWindowsPath
from typing import Any, BinaryIO

from django import forms
from django.contrib import messages
from django.http import HttpResponse, HttpResponseBase, QueryDict
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, ngettext

from boucle.foundation import files
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core import text
from boucle.foundation.core.fields import ImageField
from boucle.foundation.files.forms import ColumnMappingForm, SpreadsheetField
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.together.consultations.budget import actions, import_report, queries, spreadsheets
from boucle.together.consultations.enums import Method
from boucle.together.consultations.views.facilitate import layout
from boucle.together.consultations.views.facilitate.imports import ConsultationImport

TARGETS = {
    "": gettext_lazy("left out"),
    "title": gettext_lazy("Title"),
    "cost": gettext_lazy("Cost"),
    "detail": gettext_lazy("Description"),
    "address": gettext_lazy("Address"),
    "lat": gettext_lazy("Latitude"),
    "lon": gettext_lazy("Longitude"),
    "image": gettext_lazy("Image"),
}


class ImagesInput(forms.FileInput):
    allow_multiple_selected = True


class ImagesField(ImageField):
    """A multiple image upload. The cleaned value maps each file name, without its extension, to WebP bytes."""

    widget = ImagesInput(attrs=ImageField.widget.attrs)

    def clean(self, data: Any, initial: Any = None) -> Any:
        images = {}
        for file in data or ():
            try:
                encoded = super().clean(file)
            except forms.ValidationError as error:
                raise forms.ValidationError(f"{file.name}: {error.messages[0]}") from error
            images[_get_stem(file.name)] = encoded.image if encoded else b""
        return images


def _get_stem(name: str) -> str:
    return text.fold(PureWindowsPath(name).stem)


class ProjectsForm(forms.Form):
    file = SpreadsheetField(
        label=gettext_lazy("Spreadsheet of the projects"),
        help_text=gettext_lazy(
            "Columns: title, cost, description, address (or latitude and longitude), image (a file name). A project"
            " with the same title is updated."
        ),
        max_bytes=spreadsheets.MAX_BYTES,
    )


class ReviewForm(ColumnMappingForm):
    images = ImagesField(
        label=gettext_lazy("Images"),
        help_text=gettext_lazy("The files that the spreadsheet names, up to 99 at a time."),
        required=False,
        max_side=queries.IMAGE_SIDE,
    )


class ProjectImport(ConsultationImport):
    title = gettext_lazy("Import projects")
    review_form = ReviewForm
    preview_template = "facilitate/import_projects"

    def build_upload_form(self, data: QueryDict | None, uploads: Any) -> ProjectsForm:
        return ProjectsForm(data, uploads)

    def read_rows(self, file: BinaryIO) -> tuple[list[str], list[files.Row]]:
        return spreadsheets.read_project_rows(file, self.notes, self.worksheet)

    def list_targets(self) -> dict[str, Any]:
        return TARGETS

    def guess_mapping(self) -> dict[str, str]:
        return spreadsheets.guess_project_mapping(self.columns)

    def try_import(self, form: ReviewForm) -> dict[str, Any]:
        rows = self.run_import(form, is_dry_run=True)
        return {
            "warnings": import_report.list_warnings(self.consultation, rows, form.get_mapping()),
            "rows": [(row.item, import_report.describe_changes(row)) for row in rows if not row.project.rejection],
        }

    def save(self, upload: bytes, form: ReviewForm) -> HttpResponse:
        rows = self.run_import(form, is_dry_run=False)
        saved = [row.project for row in rows if not row.project.rejection]
        message = ngettext("%(count)d project is saved.", "%(count)d projects are saved.", len(saved))
        messages.success(self.request, message % {"count": len(saved)})
        names, uploaded = {project.image_name for project in saved} - {""}, set(form.cleaned_data["images"])
        images = {
            _("Images named in the file but not uploaded: %(names)s."): {
                n for n in names if _get_stem(n) not in uploaded
            },
            _("Images that no project names: %(names)s."): uploaded - set(map(_get_stem, names)),
        }
        warnings = [each % {"names": ", ".join(sorted(listed))[:500]} for each, listed in images.items() if listed]
        warnings += import_report.list_warnings(self.consultation, rows, form.get_mapping())
        for warning in warnings[: spreadsheets.MAX_ERRORS]:
            messages.warning(self.request, warning)
        return layout.redirect_to_route("items", self.consultation)

    def run_import(self, form: ReviewForm, *, is_dry_run: bool) -> list[actions.ImportedProject]:
        try:
            needs_cost = queries.needs_cost(self.consultation)
            projects = spreadsheets.parse_projects(self.rows, form.get_mapping(), needs_cost=needs_cost)
        except forms.ValidationError as error:
            raise NotAllowedError(" ".join(error.messages)) from error
        uploaded, names = form.cleaned_data["images"], {project.image_name for project in projects} - {""}
        images = {name: uploaded[_get_stem(name)] for name in names if _get_stem(name) in uploaded}
        return actions.import_projects(
            consultation=self.consultation, user=self.user, projects=projects, images=images, is_dry_run=is_dry_run
        )


@member_view("GET", "POST")
def import_projects(request: MemberRequest, reference: str) -> HttpResponseBase:
    """Import projects from a spreadsheet: upload, preview, then save with their images when "go" is posted."""
    return ProjectImport(request, *layout.get_facilitated_or_404(request, reference, Method.BUDGET)).handle()
