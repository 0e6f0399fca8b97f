"""The receipt of a report, and the private page where its author follows the outcome."""

from dataclasses import replace
from typing import Any

from django.http import HttpRequest, HttpResponseBase
from django.shortcuts import redirect
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.during.crisis.models import Observation
from boucle.during.crisis.signals.reporting import actions, progress
from boucle.during.crisis.signals.reporting.forms import CorrectReportForm
from boucle.foundation.core import form_pages
from boucle.foundation.lifecycle import queries, rules
from boucle.foundation.lifecycle.actions import ProposalResult
from boucle.foundation.lifecycle.enums import Verb
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.lifecycle.views.contribution_pages import ContributionPages
from boucle.foundation.situations.views import layout
from boucle.foundation.territories.addresses import reader

PHOTO_DROPPED = gettext_lazy("Your photo could not be read. Your report was recorded without it.")


class ReportPages(ContributionPages):
    app_name = "crisis"
    is_reviewed = has_title = False
    verbs = (Verb.REVISE, Verb.WITHDRAW, Verb.RESTORE)
    templates = {
        "ask": "crisis/reporting/ask.html",
        "receipt": "crisis/reporting/receipt.html",
        "follow": "crisis/reporting/follow.html",
        "revise": "crisis/reporting/revise.html",
    }
    my_label = gettext_lazy("my report")
    your_label = gettext_lazy("your report")
    receipt_title = gettext_lazy("Your report has been recorded")
    what_follows = gettext_lazy("It is in the crisis team’s queue. Nobody has read it yet. None of it is public.")

    def find(self, request: HttpRequest, secret: str) -> Observation | None:
        contribution = queries.find_by_secret(secret)
        if contribution is None or contribution.kind != "observation":
            return None
        layout.set_page_territory(request, contribution.territory)
        return Observation.objects.defer("photo").select_related("contribution").get(pk=contribution.pk)

    def get_extra_context(self, own: Observation) -> dict[str, Any]:
        message = own.contribution.messages.select_related("signal").defer("photo").first()
        return {
            "signal": message.signal if message else None,
            "message": message,
            "response": progress.describe_response(message.signal) if message else "",
            "is_emergency": actions.is_open_emergency(own.contribution),
        }

    def list_history(self, contribution: Contribution) -> list[queries.HistoryEntry]:
        """Return the history with its first step labelled "Report sent", since reports are not moderated."""
        *later, first = super().list_history(contribution)
        return [*later, replace(first, what=_("Report sent"))]

    def build_form(self, request: HttpRequest, own: Observation) -> CorrectReportForm:
        row = own.contribution
        point = "" if row.lat is None else f"{row.lat}, {row.lon}"
        initial: dict[str, Any] = {
            "text": row.text,
            "address": row.address,
            "point": point,
            "seen": queries.get_version(row),
        }
        initial["location"] = reader.read_address(row.address, row.territory).with_position(row.lat, row.lon)
        return CorrectReportForm(
            form_pages.get_post_data(request), request.FILES or None, territory=row.territory, initial=initial
        )

    def save_form(self, own: Observation, form: CorrectReportForm, by: rules.Principal) -> None:
        cleaned = form.cleaned_data
        actions.correct_observation(
            contribution=own.contribution,
            content=form.get_content(),
            photo=cleaned["photo"],
            by=by,
            seen=cleaned["seen"],
            is_in_danger=form.get_danger_answer(),
        )

    def handle_confirmation(
        self, request: HttpRequest, own: Observation, by: rules.Principal, secret: str, **options: Any
    ) -> HttpResponseBase:
        what = options["what"]
        if what == "restore" or not actions.is_open_emergency(own.contribution):
            return super().handle_confirmation(request, own, by, secret, **options)
        if request.method != "POST":
            return self.render_with_row(request, "ask", own, secret, {"what": what, "is_emergency": True})
        act = actions.defer_erasure if what == "erase" else options["act"]
        form_pages.run_with_message(request, "", lambda: act(contribution=own.contribution, by=by))
        return redirect(self.build_private_path(secret))

    def render_receipt(self, request: HttpRequest, result: ProposalResult, context: dict[str, Any]) -> HttpResponseBase:
        is_closed = result.contribution.situation_id is None
        return self.render_shared_receipt(request, result, {**context, "is_closed": is_closed})

    def get_revision_warning(self, form: CorrectReportForm) -> str:
        return str(PHOTO_DROPPED) if form.is_photo_dropped else ""

    def get_revised_message(self, contribution: Contribution) -> str:
        return _("Change saved.")


PAGES = ReportPages()
