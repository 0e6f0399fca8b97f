"""Import a participatory budget's paper ballots from a spreadsheet."""

from functools import cached_property
from typing import Any, BinaryIO, cast

from django import forms
from django.contrib import messages
from django.http import HttpResponse, HttpResponseBase, QueryDict
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, ngettext

from boucle.commons.imports import sheets
from boucle.foundation import files
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core import formatting
from boucle.foundation.files.forms import ColumnMappingForm, SpreadsheetField
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.together.consultations.ballots import validators
from boucle.together.consultations.budget import actions, ballot_files, spreadsheets
from boucle.together.consultations.budget.ballot_files import PaperBallot
from boucle.together.consultations.enums import Method
from boucle.together.consultations.models import Item, PaperImport, Round
from boucle.together.consultations.queries import lookups
from boucle.together.consultations.views.facilitate import layout
from boucle.together.consultations.views.facilitate.imports import ConsultationImport

ADD = "add"
TARGETS = {
    "": gettext_lazy("left out"),
    ballot_files.UNKNOWN: gettext_lazy("not recognised: choose"),
    "number": gettext_lazy("Ballot number"),
    "code": gettext_lazy("Code on the letter"),
    "title": gettext_lazy("For totals: project"),
    "votes": gettext_lazy("For totals: votes"),
}


class OptionsForm(forms.Form):
    count = forms.IntegerField(
        label=gettext_lazy("For totals: number of valid ballots"),
        min_value=1,
        max_value=ballot_files.MAX_BALLOTS,
        required=False,
    )
    is_repeat = forms.BooleanField(
        label=gettext_lazy("Count them even if another ballot box had exactly the same content"), required=False
    )


class UploadForm(OptionsForm):
    field_order = ("file",)
    file = SpreadsheetField(
        label=gettext_lazy("Spreadsheet of the count"),
        help_text=gettext_lazy(
            "Either a row per ballot and a column per project (title or number), or totals: columns “Project” and"
            " “Votes”."
        ),
        max_bytes=spreadsheets.MAX_BYTES,
    )


class ReviewForm(ColumnMappingForm, OptionsForm):
    name = forms.CharField(label=gettext_lazy("Name of this import"), max_length=120, required=False)

    def add_mode_field(self, earlier: list[PaperImport]) -> None:
        """Ask whether to add or to replace. There is no default, because a corrected file may have any name."""
        replace = _("Replace the import %(import)s")
        choices = [(str(each.pk), replace % {"import": _describe(each)}) for each in earlier if each.participant_ids]
        self.fields["mode"] = forms.ChoiceField(
            label=_("This round already has imported ballots"),
            choices=[(ADD, _("Add these ballots to those already counted")), *choices],
            widget=forms.RadioSelect,
            required=False,
        )

    def get_replaced_id(self) -> int | None:
        mode = self.cleaned_data.get("mode", "")
        return int(mode) if mode.isdecimal() else None


class WithdrawalForm(forms.Form):
    withdraw = forms.IntegerField(min_value=1, max_value=2**31 - 1)
    is_sure = forms.BooleanField()


def _describe(record: PaperImport) -> str:
    at = record.imported_at
    time = formatting.format_numeric_datetime(at) if at else ""
    count = ngettext("%(count)d paper ballot", "%(count)d paper ballots", record.ballots) % {"count": record.ballots}
    return " · ".join(filter(None, (record.name, time, count)))


class BallotImport(ConsultationImport):
    title = gettext_lazy("Import paper ballots")
    review_form = ReviewForm
    upload_template = "facilitate/import_ballots_upload"
    preview_template = "facilitate/import_ballots"

    @cached_property
    def open_round(self) -> Round | None:
        return lookups.find_open_round(self.consultation)

    @cached_property
    def items(self) -> list[Item]:
        return lookups.list_round_items(self.open_round) if self.open_round else []

    @cached_property
    def earlier(self) -> list[PaperImport]:
        return list(self.open_round.paper_imports.all()) if self.open_round else []

    def handle(self) -> HttpResponse:
        return self.withdraw() if "withdraw" in self.request.POST else super().handle()

    def withdraw(self) -> HttpResponse:
        form = WithdrawalForm(self.request.POST)
        try:
            if not form.is_valid():
                raise NotAllowedError(_("Nothing was withdrawn: tick the box to confirm."))
            round_ = validators.require_open_round(self.open_round)
            actions.withdraw_import(round_=round_, user=self.user, import_id=form.cleaned_data["withdraw"])
            messages.success(self.request, _("The import is withdrawn: its ballots are no longer counted."))
        except NotAllowedError as error:
            messages.error(self.request, str(error))
        return layout.redirect_to_route("paper_import", self.consultation)

    def render_page(self, template: str, context: dict[str, Any], status: int) -> HttpResponse:
        earlier = [(each, _describe(each)) for each in self.earlier]
        return super().render_page(template, {**context, "earlier": earlier}, status)

    def build_mapping_form(self, upload: bytes, data: QueryDict | None) -> ReviewForm:
        form = cast("ReviewForm", super().build_mapping_form(upload, data))
        if data is None and (file := sheets.get_uploads(self.request).get("file")):
            form.data = {**form.data, "name": (file.name or "")[:120]}
        if self.earlier:
            form.add_mode_field(self.earlier)
        return form

    def build_preview_context(self, upload: bytes, form: ColumnMappingForm) -> dict[str, Any]:
        context, mapping = super().build_preview_context(upload, form), form.get_mapping()
        if "votes" not in mapping.values() and not form["count"].value():
            context["options"] = [each for each in context["options"] if each.name != "count"]
        if ballot_files.uses_project_numbers(self.rows, mapping, self.items):
            context["numbered_items"] = self.items
        return context

    def is_confirmed(self, upload: bytes) -> bool:
        if super().is_confirmed(upload) and self.earlier and not self.request.POST.get("mode"):
            messages.error(self.request, _("Nothing was counted: choose whether to add these ballots or to replace."))
            return False
        return super().is_confirmed(upload)

    def list_match_warnings(self, name: str, ballots: list[PaperBallot]) -> list[str]:
        numbers = {ballot.number for ballot in ballots}
        message = _("The import %(import)s has the same name or ballot numbers. Adding may count ballots twice.")
        return [
            message % {"import": _describe(each)}
            for each in self.earlier
            if (name and each.name == name) or numbers.intersection(each.ballot_numbers)
        ]

    def build_upload_form(self, data: QueryDict | None, uploads: Any) -> UploadForm:
        return UploadForm(data, uploads)

    def accept_upload(self, form: UploadForm) -> HttpResponse:
        validators.require_open_round(self.open_round)
        return super().accept_upload(form)

    def read_rows(self, file: BinaryIO) -> tuple[list[str], list[files.Row]]:
        return ballot_files.read_rows(file, self.items, self.notes, self.worksheet)

    def list_targets(self) -> dict[str, Any]:
        return TARGETS | {str(item.number): f"{item.number}. {item.text[:60]}" for item in self.items}

    def guess_mapping(self) -> dict[str, str]:
        return ballot_files.guess_mapping(self.columns, self.items)

    def try_import(self, form: ReviewForm) -> dict[str, Any]:
        ballots, warnings = self.run_import(form, is_dry_run=True)
        totals = [(item, sum(ballot.votes.get(item, 0) for ballot in ballots)) for item in self.items]
        if form.get_replaced_id() is None:
            warnings = self.list_match_warnings(form.cleaned_data["name"], ballots) + warnings
        return {"rows": totals, "ballot_count": len(ballots), "warnings": warnings}

    def save(self, upload: bytes, form: ReviewForm) -> HttpResponse:
        ballots, warnings = self.run_import(form, is_dry_run=False)
        message = ngettext("%(count)d paper ballot is counted.", "%(count)d paper ballots are counted.", len(ballots))
        messages.success(self.request, message % {"count": len(ballots)})
        if form.get_replaced_id() is not None:
            messages.success(self.request, _("The ballots of the replaced import are no longer counted."))
        for warning in warnings[: spreadsheets.MAX_ERRORS]:
            messages.warning(self.request, warning)
        return layout.redirect_to_route("paper", self.consultation)

    def run_import(self, form: ReviewForm, *, is_dry_run: bool) -> tuple[list[PaperBallot], list[str]]:
        round_, is_totals = validators.require_open_round(self.open_round), "votes" in form.get_mapping().values()
        warnings: list[str] = []
        try:
            ballots = self.parse_ballots(form.get_mapping(), form.cleaned_data["count"], warnings)
            actions.import_ballots(
                round_=round_,
                user=self.user,
                ballots=ballots,
                name=form.cleaned_data["name"],
                replaces=form.get_replaced_id(),
                is_totals=is_totals,
                is_repeat=form.cleaned_data["is_repeat"],
                is_dry_run=is_dry_run,
            )
        except forms.ValidationError as error:
            raise NotAllowedError(" ".join(error.messages)) from error
        return ballots, warnings

    def parse_ballots(self, mapping: dict[str, str], count: int | None, warnings: list[str]) -> list[PaperBallot]:
        if "votes" in mapping.values():
            if not count:
                raise NotAllowedError(_("This file gives totals: enter the number of valid ballots too."))
            totals = ballot_files.parse_totals(self.rows, mapping, self.items, warnings)
            return actions.split_totals(self.consultation, totals, count)
        ballots = ballot_files.parse_ballots(self.rows, mapping, self.items, warnings)
        if not ballots or count not in (None, len(ballots)):
            message = _("Valid ballots in this file: %(count)d. Check the file, and the number that you entered.")
            raise NotAllowedError(message % {"count": len(ballots)})
        return ballots


@member_view("GET", "POST")
def import_paper_ballots(request: MemberRequest, reference: str) -> HttpResponseBase:
    """Count paper ballots from a spreadsheet, given one per row or as totals."""
    return BallotImport(request, *layout.get_facilitated_or_404(request, reference, Method.BUDGET)).handle()
