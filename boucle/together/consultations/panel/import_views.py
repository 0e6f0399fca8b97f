"""Invite a pasted or uploaded list of people, after a preview."""

from typing import Any, BinaryIO

from django.http import HttpResponse, HttpResponseBase, QueryDict
from django.utils.translation import gettext_lazy, pgettext_lazy

from boucle.foundation import files
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.files.forms import ColumnMappingForm
from boucle.together.consultations.panel import imports, views
from boucle.together.consultations.views.facilitate import layout
from boucle.together.consultations.views.facilitate.imports import ConsultationImport

TARGETS = {
    "": gettext_lazy("left out"),
    "name": pgettext_lazy("panel column", "Name"),
    "first_name": pgettext_lazy("panel column", "First name"),
    "email": pgettext_lazy("panel column", "Email address"),
    "spare_email": pgettext_lazy("panel column", "Other email address"),
    "group": gettext_lazy("Group"),
}


class ReviewForm(ColumnMappingForm, views.ImportOptionsForm):
    pass


class PanelImport(ConsultationImport):
    title = gettext_lazy("Invite the list")
    review_form = ReviewForm
    preview_template = "facilitate/import_panel"

    def build_upload_form(self, data: QueryDict | None, uploads: Any) -> views.ImportPeopleForm:
        return views.ImportPeopleForm(data, uploads)

    def read_rows(self, file: BinaryIO) -> tuple[list[str], list[files.Row]]:
        return imports.read_rows(file, self.notes, self.worksheet)

    def list_targets(self) -> dict[str, Any]:
        return TARGETS

    def guess_mapping(self) -> dict[str, str]:
        return imports.guess_mapping(self.columns, self.rows)

    def try_import(self, form: ReviewForm) -> dict[str, Any]:
        warnings: list[str] = []
        people = imports.parse_rows(self.rows, form.get_mapping(), warnings)
        rows = imports.preview_invitations(
            consultation=self.consultation, user=self.user, people=people, corrects=form.cleaned_data["corrects"]
        )
        return {"rows": rows, "warnings": warnings, "shared_email_warning": views.SHARED_EMAIL_WARNING}

    def save(self, upload: bytes, form: ReviewForm) -> HttpResponse:
        people = imports.parse_rows(self.rows, form.get_mapping(), self.notes)
        rows = imports.invite_many(
            consultation=self.consultation, user=self.user, people=people, corrects=form.cleaned_data["corrects"]
        )
        invited = [row.panellist for row in rows if row.is_new and row.panellist]
        paper = [panellist for panellist in invited if not (panellist.contact and panellist.contact.email)]
        context = {
            "taken": rows,
            "notes": self.notes,
            "shared_email_warning": views.SHARED_EMAIL_WARNING,
            "fresh": len(invited),
            "doubles": sum(1 for row in rows if row.panellist and not row.is_new),
            "wrong": sum(1 for row in rows if row.person.problem),
            "paper": len(paper),
            "letters_url": views.get_letters_url(self.consultation, paper) if paper else "",
        }
        return layout.render_page(self.request, self.consultation, "facilitate/import_result", context)

    def render_page(self, template: str, context: dict[str, Any], status: int) -> HttpResponse:
        if template == self.upload_template:  # the upload form is part of the panel page
            return views.render_panel(self.request, self.consultation, self.user, list_form=context["form"])
        return super().render_page(template, context, status)


@member_view("GET", "POST")
def import_people(request: MemberRequest, reference: str) -> HttpResponseBase:
    """Invite a pasted or uploaded list of people. Each row is reported as invited, duplicate or invalid."""
    consultation, user = layout.get_facilitated_or_404(request, reference)
    if request.method != "POST":
        return layout.redirect_to_route("panel", consultation)
    return PanelImport(request, consultation, user).handle()
