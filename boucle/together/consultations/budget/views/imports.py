"""Import a participatory budget's projects and paper ballots from spreadsheets."""

import base64
import io
from dataclasses import dataclass, field
from pathlib import PureWindowsPath
from typing import Any

from django import forms
from django.contrib import messages
from django.http import HttpRequest, HttpResponse, HttpResponseBase, QueryDict
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, ngettext
from django.views.decorators.http import require_http_methods

from boucle.commons.opendata.views.wizard import ImportWizard
from boucle.foundation import files
from boucle.foundation.accounts.models import User
from boucle.foundation.core import text
from boucle.foundation.core.fields import ImageField
from boucle.foundation.files import queries as files_queries
from boucle.foundation.files.forms import ColumnMappingForm, SpreadsheetField
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.lifecycle.views import form_actions
from boucle.together.consultations.ballots import validators
from boucle.together.consultations.budget import actions, import_report, queries, spreadsheets
from boucle.together.consultations.enums import Method
from boucle.together.consultations.models import Consultation
from boucle.together.consultations.queries import lookups
from boucle.together.consultations.views.facilitate import layout

MAX_BYTES = 5_000_000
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
        max_bytes=MAX_BYTES,
    )


class ReviewForm(ColumnMappingForm):
    images = ImagesField(
        label=gettext_lazy("Images"),
        help_text=gettext_lazy("The files that the spreadsheet names, up to 99 at a time."),
        required=False,
        max_side=queries.IMAGE_SIDE,
    )


class PaperImportForm(forms.Form):
    file = SpreadsheetField(
        label=gettext_lazy("Spreadsheet of the count"),
        help_text=gettext_lazy(
            "Either a row per ballot and a column per project (title or number), or totals: columns “Project” and"
            " “Votes”."
        ),
        max_bytes=MAX_BYTES,
    )
    count = forms.IntegerField(
        label=gettext_lazy("For totals: number of valid ballots"),
        min_value=1,
        max_value=spreadsheets.MAX_BALLOTS,
        required=False,
    )
    is_repeat = forms.BooleanField(
        label=gettext_lazy("Count them even if another ballot box had exactly the same content"), required=False
    )


@dataclass
class ProjectImport(ImportWizard[bytes]):
    """The import wizard for projects.

    The file may name the projects' authors, so the server does not store it. Each step's form posts it again.
    """

    consultation: Consultation
    user: User
    columns: list[str] = field(default_factory=list)
    rows: list[files.Row] = field(default_factory=list)
    notes: list[str] = field(default_factory=list)
    upload_template = "facilitate/import"
    preview_template = "facilitate/import_preview"

    def build_upload_form(self, data: QueryDict | None, uploads: Any) -> ProjectsForm:
        return ProjectsForm(data, uploads)

    def accept_upload(self, form: ProjectsForm) -> HttpResponse:
        return self.review(form.cleaned_data["file"].read(), None)

    def review(self, upload: bytes, data: QueryDict | None) -> HttpResponse:
        try:
            self.columns, self.rows = spreadsheets.read_project_rows(io.BytesIO(upload), self.notes)
        except forms.ValidationError as error:
            form = ProjectsForm({})
            form.errors["file"] = form.error_class(error.messages)
            return self.render_step(self.upload_template, {"form": form})
        return self.handle_review(upload, data)

    def build_mapping_form(self, upload: bytes, data: QueryDict | None) -> ReviewForm:
        mapping = spreadsheets.guess_project_mapping(self.columns)
        guessed = {f"column_{index}": name for index, name in enumerate(mapping.values())}
        return ReviewForm(guessed if data is None else data, self.request.FILES, mapping=mapping, targets=TARGETS)

    def build_preview_context(self, upload: bytes, form: ReviewForm) -> dict[str, Any]:
        rows = [] if form.errors else self.run_import(form, is_dry_run=True)
        warnings = import_report.list_warnings(self.consultation, rows, form.get_mapping()) if rows else []
        return {
            "content": base64.b64encode(upload).decode(),
            "columns": form.list_columns(files_queries.collect_samples([row.cells for row in self.rows], self.columns)),
            "warnings": self.notes + warnings,
            "projects": [(row.item, import_report.describe_changes(row)) for row in rows if not row.project.rejection],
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

    def render_page(self, template: str, context: dict[str, Any], status: int) -> HttpResponse:
        response = layout.render_page(
            self.request, self.consultation, template, {**context, "title": _("Import projects")}
        )
        response.status_code = status  # the layout takes any bound form for an invalid one
        return response


@require_http_methods(["GET", "HEAD", "POST"])
@layout.private_login_required
def import_projects(request: HttpRequest, reference: str) -> HttpResponseBase:
    """Import projects from a spreadsheet: upload, preview, then save with their images when "go" is posted."""
    wizard = ProjectImport(request, *layout.get_facilitated_or_404(request, reference, Method.BUDGET))
    try:
        content = base64.b64decode(request.POST.get("content", ""))
    except ValueError:
        content = b""
    return wizard.review(content, request.POST) if content else wizard.handle_upload()


@require_http_methods(["GET", "HEAD", "POST"])
@layout.private_login_required
def import_paper_ballots(request: HttpRequest, reference: str) -> HttpResponseBase:
    """Count paper ballots from a spreadsheet, given one per row or as totals."""
    consultation, user = layout.get_facilitated_or_404(request, reference, Method.BUDGET)
    form = PaperImportForm(form_actions.get_post_data(request), request.FILES or None)

    def save() -> None:
        round_ = validators.require_open_round(lookups.find_open_round(consultation))
        items, file, count = lookups.list_round_items(round_), form.cleaned_data["file"], form.cleaned_data["count"]
        notes: list[str] = []
        if count:
            ballots = actions.split_totals(consultation, spreadsheets.parse_totals(file, items, notes), count)
        else:
            ballots = spreadsheets.parse_ballots(file, items, notes)
        is_repeat = form.cleaned_data["is_repeat"]
        actions.import_ballots(round_=round_, user=user, ballots=ballots, is_totals=bool(count), is_repeat=is_repeat)
        message = ngettext("%(count)d paper ballot is counted.", "%(count)d paper ballots are counted.", len(ballots))
        messages.success(request, message % {"count": len(ballots)})
        for note in notes:
            messages.warning(request, note)

    if form_actions.run_form_action(form, save):
        return layout.redirect_to_route("paper", consultation)
    context = {"form": form, "title": _("Import paper ballots")}
    return layout.render_page(request, consultation, "facilitate/import", context)
