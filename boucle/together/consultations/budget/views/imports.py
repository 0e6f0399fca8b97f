"""Import a participatory budget's projects from a spreadsheet."""

from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import PureWindowsPath
from typing import Any, BinaryIO

from django import forms
from django.http import HttpResponseBase
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, ngettext

from boucle.commons.imports import sheets
from boucle.commons.imports.importer import FileImporter
from boucle.commons.imports.report import Report
from boucle.commons.imports.views import Undo, import_page
from boucle.foundation.accounts.models import User
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core import text
from boucle.foundation.core.fields import ImageField
from boucle.foundation.files.forms import SpreadsheetField
from boucle.together.consultations.budget import actions, import_report, queries, spreadsheets
from boucle.together.consultations.enums import Method
from boucle.together.consultations.models import Consultation, Item
from boucle.together.consultations.views.facilitate import layout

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


@dataclass
class ProjectImporter(FileImporter):
    consultation: Consultation
    user: User
    needs_go = True

    def read(self, file: BinaryIO, name: str = "", worksheet: str = "") -> sheets.Sheet:
        return spreadsheets.read_projects(file, worksheet)

    def guess_mapping(self, sheet: sheets.Sheet) -> dict[str, str]:
        return spreadsheets.guess_project_mapping(sheet.table.columns)

    def list_targets(self, header: str) -> Mapping[str, Any]:
        return TARGETS

    def build_fields(self, mapping: Mapping[str, str]) -> dict[str, forms.Field]:
        hint = _("The files that the spreadsheet names, up to 99 at a time.")
        return {"images": ImagesField(label=_("Images"), help_text=hint, required=False, max_side=queries.IMAGE_SIDE)}

    def run(self, sheet: sheets.Sheet, *, is_dry_run: bool) -> Report[None]:
        report = Report[None](notes=list(sheet.notes))
        rows = spreadsheets.select_rows(sheet.rows, report, keeps_withdrawn=self.options.get("keeps_withdrawn", False))
        projects = spreadsheets.parse_projects(rows, self.mapping, needs_cost=queries.needs_cost(self.consultation))
        uploaded = self.options["images"]
        names = {each.image_name for each in projects if not each.rejection} - {""}
        images = {name: uploaded[_get_stem(name)] for name in names if _get_stem(name) in uploaded}
        imported = actions.import_projects(
            consultation=self.consultation, user=self.user, projects=projects, images=images, is_dry_run=is_dry_run
        )
        country = self.consultation.contribution.territory.country
        for row in imported:
            import_report.add_row(report, row, country, has_image=row.project.image_name in images)
        unmatched = {
            _("Images named in the file but not uploaded: %(names)s."): names - set(images),
            _("Images that no project names: %(names)s."): set(uploaded) - set(map(_get_stem, names)),
        }
        report.notes += [note % {"names": ", ".join(sorted(each))[:500]} for note, each in unmatched.items() if each]
        report.notes += import_report.list_warnings(self.consultation, imported, self.mapping)
        return report

    def summarize(self, count: int) -> str:
        return ngettext("%(count)d project is saved.", "%(count)d projects are saved.", count) % {"count": count}

    def undo(self, ids: list[int]) -> None:
        actions.delete_projects(consultation=self.consultation, user=self.user, ids=ids)


@member_view("GET", "POST")
def import_projects(request: MemberRequest, reference: str) -> HttpResponseBase:
    """Import projects from a spreadsheet: upload, preview, then save with their images when "go" is posted."""
    consultation, user = layout.get_facilitated_or_404(request, reference, Method.BUDGET)
    importer = ProjectImporter(consultation, user)
    return import_page(
        request,
        importer,
        back_url=reverse("consultations:items", args=[reference]),
        form=ProjectsForm,
        undo=Undo(Item, importer.undo, lambda item: item.text),
        map_territory=consultation.contribution.territory,
        context={"title": _("Import projects"), "back_label": consultation.contribution.title},
    )
