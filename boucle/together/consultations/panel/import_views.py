"""Invite a pasted or uploaded list of people, after a preview."""

from collections.abc import Mapping
from dataclasses import dataclass, replace
from typing import Any, BinaryIO

from django.http import HttpResponseBase
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, pgettext_lazy

from boucle.commons.imports import sheets
from boucle.commons.imports.importer import FileImporter
from boucle.commons.imports.report import Display, Outcome, Report
from boucle.commons.imports.views import Undo, import_page
from boucle.foundation.accounts.models import User
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.together.consultations.models import Consultation, Panellist
from boucle.together.consultations.panel import actions, imports, views
from boucle.together.consultations.views.facilitate import layout

TARGETS = {
    "": gettext_lazy("left out"),
    "name": pgettext_lazy("panel column", "Name"),
    "first_name": pgettext_lazy("panel column", "First name"),
    "email": pgettext_lazy("panel column", "Email address"),
    "spare_email": pgettext_lazy("panel column", "Other email address"),
    "group": gettext_lazy("Group"),
}


@dataclass
class PanelImporter(FileImporter):
    consultation: Consultation
    user: User
    letter_count: int = 0  # the new panellists who have no email address
    letters_url: str = ""
    text_field = "text"
    needs_go = True
    slot = "consultations/facilitate/import_letters.html"

    def read(self, file: BinaryIO, name: str = "", worksheet: str = "") -> sheets.Sheet:
        sheet = imports.read_sheet(file, worksheet)
        self.refused = imports.read_refusals(file, sheet.table)
        return sheet

    def guess_mapping(self, sheet: sheets.Sheet) -> dict[str, str]:
        return imports.guess_mapping(sheet.table.columns, sheet.rows)

    def list_targets(self, header: str) -> Mapping[str, Any]:
        return TARGETS

    def run(self, sheet: sheets.Sheet, *, is_dry_run: bool) -> Report[None]:
        report = Report[None](notes=list(sheet.notes))
        listed = sheet.rows
        if self.options.get("keeps_withdrawn"):
            listed = [replace(row, is_withdrawn=False) for row in listed]
        people = imports.parse_rows(listed, self.mapping, report.notes)
        people = [imports.apply_refusals(each, self.refused) for each in people]
        invite = imports.preview_invitations if is_dry_run else imports.invite_many
        rows = invite(consultation=self.consultation, user=self.user, people=people, corrects=self.options["corrects"])
        report.notes += imports.count_by_section(listed, [row.person for row in rows])
        for row in rows:
            _add_row(report, row)
        invited = [row.panellist for row in rows if row.is_new and row.panellist]
        report.saved_ids = [] if self.consultation.opened_at else [each.pk for each in invited]
        report.changes_others = any(row.person.refuses and row.notes for row in rows)
        if not is_dry_run and (paper := [each for each in invited if not (each.contact and each.contact.email)]):
            self.letter_count, self.letters_url = len(paper), views.get_letters_url(self.consultation, paper)
        return report

    def undo(self, ids: list[int]) -> None:
        actions.cancel_invitations(consultation=self.consultation, user=self.user, ids=ids)


def _name_panellist(panellist: Panellist) -> str:
    return (panellist.contact.name or panellist.contact.email) if panellist.contact else "–"


def _add_row(report: Report[None], row: imports.InvitedRow) -> None:
    person = row.person
    outcome = Outcome.choose(is_new=row.is_new, is_changed=row.is_updated)
    group = str(row.panellist.group or "") if row.panellist else person.group
    display = Display(person.name or person.email or "–", [person.email, group])
    # A column that is not imported may say that the person should not be invited.
    doubts = (person.problem, str(views.SHARED_EMAIL_WARNING) if row.shares_email else "", *row.notes, person.remarks)
    report.add(person.line, display, Outcome.LEFT_OUT if person.problem else outcome, *doubts)


@member_view("GET", "POST")
def import_people(request: MemberRequest, reference: str) -> HttpResponseBase:
    """Invite a pasted or uploaded list of people. Each row is reported as invited, duplicate or invalid."""
    consultation, user = layout.get_facilitated_or_404(request, reference)
    if request.method != "POST":
        return layout.redirect_to_route("panel", consultation)
    importer = PanelImporter(consultation, user)
    return import_page(
        request,
        importer,
        back_url=reverse("consultations:panel", args=[reference]),
        form=views.ImportPeopleForm,
        undo=Undo(Panellist, importer.undo, _name_panellist),
        upload_page=lambda form: views.render_panel(request, consultation, user, list_form=form),
        context={"title": _("Invite a list"), "back_label": consultation.contribution.title},
    )
