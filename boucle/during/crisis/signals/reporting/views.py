"""The public report form, and the private page where its author follows the outcome."""

from collections.abc import Callable
from dataclasses import replace
from typing import Any, cast
from uuid import UUID

from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods

from boucle.during.crisis.models import Observation
from boucle.during.crisis.signals import routing
from boucle.during.crisis.signals.reporting import actions, progress
from boucle.during.crisis.signals.reporting.forms import CorrectReportForm, ReportForm
from boucle.during.crisis.views import get_watched_territory
from boucle.during.mutual_aid.models import Need
from boucle.during.mutual_aid.needs import actions as needs_actions
from boucle.during.mutual_aid.needs.views import PAGES as NEED_PAGES
from boucle.during.mutual_aid.policy.queries import find_help_phone
from boucle.foundation.accounts.views import current_user
from boucle.foundation.guard import rules as guard_rules
from boucle.foundation.guard.views import accepts_help_requests
from boucle.foundation.lifecycle import queries, rules
from boucle.foundation.lifecycle.actions import ContactDetails, ProposalResult
from boucle.foundation.lifecycle.enums import Verb
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.lifecycle.views import form_actions
from boucle.foundation.lifecycle.views.blank_forms import cache_blank_form
from boucle.foundation.lifecycle.views.contribution_pages import ContributionPages
from boucle.foundation.situations import queries as situations_queries
from boucle.foundation.situations.views import layout
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.addresses import reader
from boucle.foundation.territories.models import Territory

PHOTO_DROPPED = gettext_lazy("Your photo could not be read. Your report was recorded without it.")


class ReportPages(ContributionPages):
    app_name = "crisis"
    is_reviewed = has_title = False
    verbs = (Verb.REVISE, Verb.WITHDRAW, Verb.RESTORE)
    templates = {
        "propose": "crisis/reporting/report.html",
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
            form_actions.get_post_data(request), request.FILES or None, territory=row.territory, initial=initial
        )

    def save_form(self, own: Observation, form: CorrectReportForm, by: rules.Principal) -> None:
        cleaned = form.cleaned_data
        actions.correct_observation(
            contribution=own.contribution,
            content=form.get_content(),
            photo=cleaned["photo"],
            by=by,
            seen=cleaned["seen"],
            is_urgent=form.may_be_in_danger,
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
        form_actions.run_with_message(request, "", lambda: act(contribution=own.contribution, by=by))
        return redirect(self.build_private_path(secret))

    def render_receipt(self, request: HttpRequest, result: ProposalResult, context: dict[str, Any]) -> HttpResponseBase:
        is_closed = result.contribution.situation_id is None
        return self.render_shared_receipt(request, result, {**context, "phone": "", "is_closed": is_closed})

    def get_revision_warning(self, form: CorrectReportForm) -> str:
        return str(PHOTO_DROPPED) if form.is_photo_dropped else ""

    def get_revised_message(self, contribution: Contribution) -> str:
        return _("Change saved.")


PAGES = ReportPages()


@accepts_help_requests
@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
@cache_blank_form
def create_report(request: HttpRequest, slug: str) -> HttpResponseBase:
    """Report an observation to the crisis room without an account. With no open situation, shows whom to call."""
    place = get_watched_territory(slug)
    layout.set_page_context(request, place, None)
    visitor = guard_rules.get_visitor(request)
    context: dict[str, Any] = {
        "title": _("Report what you see"),
        "phone": lambda: find_help_phone(place),  # the receipt does not show it
        "back": reverse("mutual_aid:start", args=[place.slug]),
        "back_label": _("Help one another"),
    }
    running = situations_queries.list_overlapping(place)
    if request.method != "POST" and not running and not _has_crisis_in_group(place):
        return layout.render_page(request, "crisis/reporting/no_crisis.html", {**context, "place": place})
    form = ReportForm(
        form_actions.get_post_data(request), request.FILES or None, territory=place, running=running, visitor=visitor
    )

    def write() -> ProposalResult | HttpResponse:
        context["warning"] = str(PHOTO_DROPPED) if form.is_photo_dropped else ""
        context["is_unplaced"] = form.location.is_doubtful
        content = form.get_content()
        route = routing.find_route(form.place, content, running, form.cleaned_data["crisis"])
        if route.situation is None:
            return _submit_without_room(request, context, form, route.place)
        return actions.submit_observation(
            route=route,
            content=content,
            photo=form.cleaned_data["photo"],
            contact=form.contact(),
            author=visitor.network,
            user=current_user.get_member_or_none(request),
            form_key=form.cleaned_data["key"],
            follow=PAGES.build_private_path,
            is_urgent=form.may_be_in_danger,
        )

    return PAGES.handle_proposal(request, form, write, context)


def _submit_without_room(
    request: HttpRequest, context: dict[str, Any], form: ReportForm, place: Territory
) -> HttpResponse:
    content = form.get_content()
    return submit_as_help_request(
        request,
        context,
        place=place,
        content=content,
        contact=replace(form.contact(), name=_("Author of the report"), street=content["address"]),
        form_key=form.cleaned_data["key"],
        is_urgent=form.may_be_in_danger,
    )


def submit_as_help_request(
    request: HttpRequest,
    context: dict[str, Any],
    *,
    place: Territory,
    content: dict[str, Any],
    contact: ContactDetails,
    form_key: UUID,
    is_urgent: bool,
    on_saved: Callable[[Need], None] | None = None,
) -> HttpResponse:
    """Store what no crisis room covers as a request for help, which the place's own members see. Return the receipt."""
    proposed = needs_actions.submit_need(
        territory=place,
        content={**content, "title": _("Report outside a crisis room"), "address": "", "territory": place.code},
        contact=contact,
        form_key=form_key,
        follow=NEED_PAGES.build_private_path,
        alarm=content["text"] if is_urgent else "",
        needs_review=True,
    )
    if on_saved:
        on_saved(proposed.contribution.need)
    return cast(HttpResponse, NEED_PAGES.render_receipt(request, proposed, {**context, "rerouted_from": place}))


def _has_crisis_in_group(place: Territory) -> bool:
    return bool(situations_queries.list_overlapping(territories_queries.find_group(place)))
