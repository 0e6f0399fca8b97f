"""Import a participatory budget's paper ballots from a spreadsheet."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from functools import cached_property
from typing import Any, BinaryIO

from django import forms
from django.contrib import messages
from django.http import HttpResponse, HttpResponseBase
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, ngettext

from boucle.commons.imports import sheets
from boucle.commons.imports.importer import FileImporter
from boucle.commons.imports.report import Display, Outcome, Report
from boucle.commons.imports.views import Undo, import_page
from boucle.foundation import files
from boucle.foundation.accounts.models import User
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core import formatting
from boucle.foundation.core.columns import fit
from boucle.foundation.files.forms import SpreadsheetField
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.together.consultations import queries
from boucle.together.consultations.ballots import validators
from boucle.together.consultations.budget import actions, ballot_files, spreadsheets
from boucle.together.consultations.budget.ballot_files import PaperBallot
from boucle.together.consultations.enums import Method
from boucle.together.consultations.models import Consultation, Item, PaperImport, Round
from boucle.together.consultations.views.facilitate import layout

ADD = "add"
TARGETS = {
    "": gettext_lazy("left out"),
    ballot_files.UNKNOWN: gettext_lazy("not recognised: choose"),
    "number": gettext_lazy("Ballot number"),
    "code": gettext_lazy("Code on the letter"),
    "title": gettext_lazy("For totals: project"),
    "votes": gettext_lazy("For totals: votes"),
}


class UploadForm(forms.Form):
    field_order = ("file",)
    count = forms.IntegerField(
        label=gettext_lazy("For totals: number of valid ballots"),
        min_value=1,
        max_value=ballot_files.MAX_BALLOTS,
        required=False,
    )
    is_repeat = forms.BooleanField(
        label=gettext_lazy("Count them even if another ballot box had exactly the same content"), required=False
    )
    file = SpreadsheetField(
        label=gettext_lazy("Spreadsheet of the count"),
        help_text=gettext_lazy(
            "Either a row per ballot and a column per project (title or number), or totals: columns “Project” and"
            " “Votes”."
        ),
        max_bytes=spreadsheets.MAX_BYTES,
    )


class WithdrawalForm(forms.Form):
    withdraw = forms.IntegerField(min_value=1, max_value=2**31 - 1)
    is_sure = forms.BooleanField()


def _describe(record: PaperImport) -> str:
    at = record.imported_at
    time = formatting.format_numeric_datetime(at) if at else ""
    count = ngettext("%(count)d paper ballot", "%(count)d paper ballots", record.ballots) % {"count": record.ballots}
    return " · ".join(filter(None, (record.name, time, count)))


@dataclass
class BallotImporter(FileImporter):
    consultation: Consultation
    user: User
    name: str = ""
    ballot_count: int = 0
    totals: list[tuple[Item, int]] = field(default_factory=list)
    uses_numbers: bool = False  # whether the file names projects by number
    needs_go = True
    upload_only = ("count",)
    slot = "consultations/facilitate/import_ballots.html"

    @cached_property
    def open_round(self) -> Round | None:
        return queries.find_open_round(self.consultation)

    @cached_property
    def items(self) -> list[Item]:
        return queries.list_round_items(self.open_round) if self.open_round else []

    @cached_property
    def earlier(self) -> list[PaperImport]:
        return list(self.open_round.paper_imports.all()) if self.open_round else []

    def describe_earlier(self) -> list[tuple[PaperImport, str]]:
        return [(each, _describe(each)) for each in self.earlier]

    def read(self, file: BinaryIO, name: str = "", worksheet: str = "") -> sheets.Sheet:
        validators.require_open_round(self.open_round)
        self.name = fit(PaperImport, "name", name)
        return ballot_files.read_sheet(file, self.items, worksheet)

    def guess_mapping(self, sheet: sheets.Sheet) -> dict[str, str]:
        return ballot_files.guess_mapping(sheet.table.columns, self.items)

    def find_rivals(self, sheet: sheets.Sheet, guessed: Mapping[str, str]) -> dict[str, list[str]]:
        # In a file of ballots, an unrecognised column is always asked about.
        return {"votes": super().find_rivals(sheet, guessed).get("votes", [])} if "votes" in guessed.values() else {}

    def list_targets(self, header: str) -> Mapping[str, Any]:
        return TARGETS | {str(item.number): f"{item.number}. {item.text[:60]}" for item in self.items}

    def build_fields(self, mapping: Mapping[str, str]) -> dict[str, forms.Field]:
        name = forms.CharField(label=_("Name of this import"), max_length=120, required=False, initial=self.name)
        fields: dict[str, forms.Field] = {"name": name}
        if "votes" in mapping.values():
            fields["count"] = UploadForm().fields["count"]
        if self.earlier:  # there is no default, because a corrected file may have any name
            label = _("Replace the import %(import)s")
            choices = [
                (str(each.pk), label % {"import": _describe(each)}) for each in self.earlier if each.participant_ids
            ]
            fields["mode"] = forms.ChoiceField(
                label=_("This round already has imported ballots"),
                choices=[(ADD, _("Add these ballots to those already counted")), *choices],
                widget=forms.RadioSelect,
                required=False,
            )
        return fields

    def find_obstacle(self) -> str:
        is_unanswered = self.earlier and not self.options["mode"]
        return _("Nothing was counted: choose whether to add these ballots or to replace.") if is_unanswered else ""

    def run(self, sheet: sheets.Sheet, *, is_dry_run: bool) -> Report[None]:
        report = Report[None](notes=list(sheet.notes))
        rows = spreadsheets.select_rows(sheet.rows, report, keeps_withdrawn=self.options.get("keeps_withdrawn", False))
        mode = self.options.get("mode", "")
        name = self.options["name"]
        replaces = int(mode) if mode.isdecimal() else None
        self.uses_numbers = ballot_files.uses_project_numbers(rows, self.mapping, self.items)
        ballots = self.parse_ballots(rows, report.notes)
        record = actions.import_ballots(
            round_=validators.require_open_round(self.open_round),
            user=self.user,
            ballots=ballots,
            name=name,
            replaces=replaces,
            is_totals="votes" in self.mapping.values(),
            is_repeat=self.options["is_repeat"],
            is_dry_run=is_dry_run,
        )
        if is_dry_run and replaces is None:
            report.notes[:0] = self.list_match_warnings(name, ballots)
        if record and replaces is not None:
            report.notes.append(_("The ballots of the replaced import are no longer counted."))
            report.changes_others = True
        report.saved_ids = [record.pk] if record and record.participant_ids else []
        self.ballot_count = len(ballots)
        self.totals = [(item, sum(ballot.votes.get(item, 0) for ballot in ballots)) for item in self.items]
        if "votes" not in self.mapping.values():  # otherwise the totals are the rows
            _add_rows(report, rows, ballots)
        return report

    def summarize(self, count: int) -> str:
        message = ngettext(
            "%(count)d paper ballot is counted.", "%(count)d paper ballots are counted.", self.ballot_count
        )
        return message % {"count": self.ballot_count}

    def undo(self, ids: list[int]) -> None:
        for pk in ids:
            actions.withdraw_import(round_=validators.require_open_round(self.open_round), user=self.user, import_id=pk)

    def list_match_warnings(self, name: str, ballots: list[PaperBallot]) -> list[str]:
        numbers = {ballot.number for ballot in ballots}
        message = _("The import %(import)s has the same name or ballot numbers. Adding may count ballots twice.")
        return [
            message % {"import": _describe(each)}
            for each in self.earlier
            if (name and each.name == name) or numbers.intersection(each.ballot_numbers)
        ]

    def parse_ballots(self, rows: list[files.Row], warnings: list[str]) -> list[PaperBallot]:
        mapping = self.mapping
        count = self.options["count"]
        if "votes" in mapping.values():
            if not count:
                raise NotAllowedError(_("This file gives totals: enter the number of valid ballots too."))
            totals = ballot_files.parse_totals(rows, mapping, self.items, warnings)
            return actions.split_totals(self.consultation, totals, count)
        ballots = ballot_files.parse_ballots(rows, mapping, self.items, warnings)
        if not ballots or count not in (None, len(ballots)):
            message = _("Valid ballots in this file: %(count)d. Check the file, and the number that you entered.")
            raise NotAllowedError(message % {"count": len(ballots)})
        return ballots


def _add_rows(report: Report[None], rows: list[files.Row], ballots: list[PaperBallot]) -> None:
    by_line = {ballot.line: ballot for ballot in ballots}
    for row in rows:
        if ballot := by_line.get(row.line):  # its code is not shown, since it would tell who voted for what
            votes = (item.text[:60] + (f" ({count})" if count > 1 else "") for item, count in ballot.votes.items())
            report.add(row.line, Display(", ".join(votes)), Outcome.NEW)
        else:
            report.add(row.line, Display("–"), Outcome.LEFT_OUT)


def _withdraw(request: MemberRequest, importer: BallotImporter) -> HttpResponse:
    form = WithdrawalForm(request.POST)
    try:
        if not form.is_valid():
            raise NotAllowedError(_("Nothing was withdrawn: tick the box to confirm."))
        importer.undo([form.cleaned_data["withdraw"]])
        messages.success(request, _("The import is withdrawn: its ballots are no longer counted."))
    except NotAllowedError as error:
        messages.error(request, str(error))
    return layout.redirect_to_route("paper_import", importer.consultation)


@member_view("GET", "POST")
def import_paper_ballots(request: MemberRequest, reference: str) -> HttpResponseBase:
    """Count paper ballots from a spreadsheet, given one per row or as totals."""
    consultation, user = layout.get_facilitated_or_404(request, reference, Method.BUDGET)
    importer = BallotImporter(consultation, user)
    if "withdraw" in request.POST:
        return _withdraw(request, importer)
    return import_page(
        request,
        importer,
        back_url=reverse("consultations:paper", args=[reference]),
        form=UploadForm,
        undo=Undo(PaperImport, importer.undo, _describe),
        context={"title": _("Import paper ballots"), "back_label": consultation.contribution.title},
    )
