"""The form by which anybody reports what they see, and the private page that tells what became of it."""

from dataclasses import replace
from typing import Any, cast

from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods

from boucle.during.exchange.asking import actions as asking
from boucle.during.exchange.asking.views import PAGES as NEED_PAGES
from boucle.during.watch.models import Observation
from boucle.during.watch.signals.reporting import actions
from boucle.during.watch.signals.reporting.forms import CorrectReportForm, ReportForm
from boucle.during.watch.sources.rooms import list_open_situations
from boucle.during.watch.views import find_watched
from boucle.foundation.accounts.views import who
from boucle.foundation.guard import rules as guard
from boucle.foundation.guard.views import accepts_help_requests
from boucle.foundation.lifecycle import queries, rules
from boucle.foundation.lifecycle.actions import Proposed
from boucle.foundation.lifecycle.enums import Verb
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.lifecycle.views import attempts
from boucle.foundation.lifecycle.views.contribution_pages import ContributionPages
from boucle.foundation.situations import queries as situations
from boucle.foundation.situations.views import standing
from boucle.foundation.territories import queries as territories
from boucle.foundation.territories.enums import Level


class ReportPages(ContributionPages):
    room = "watch"
    is_reviewed = has_title = False
    verbs = (Verb.REVISE, Verb.WITHDRAW, Verb.RESTORE)
    templates = {
        "propose": "watch/reporting/report.html",
        "ask": "watch/reporting/ask.html",
        "receipt": "watch/reporting/receipt.html",
        "follow": "watch/reporting/follow.html",
        "revise": "watch/reporting/revise.html",
    }
    mine, yours = gettext_lazy("my report"), gettext_lazy("your report")
    arrived = gettext_lazy("Your report has arrived")
    what_follows = gettext_lazy(
        "It is in the queue of the crisis room. Nobody has read it yet. Nothing of it is public."
    )

    def find(self, request: HttpRequest, secret: str) -> Observation | None:
        contribution = queries.by_secret(secret)
        if contribution is None or contribution.kind != "observation":
            return None
        standing.dress(request, contribution.territory)
        return Observation.objects.defer("photo").select_related("contribution").get(pk=contribution.pk)

    def describe(self, own: Observation) -> dict[str, Any]:
        message = own.contribution.messages.select_related("signal").defer("photo").first()
        return {
            "signal": message.signal if message else None,
            "message": message,
            "is_emergency": actions.is_open_emergency(own.contribution),
        }

    def make_form(self, request: HttpRequest, own: Observation) -> CorrectReportForm:
        row = own.contribution
        point = "" if row.lat is None else f"{row.lat}, {row.lon}"
        initial = {"text": row.text, "address": row.address, "point": point, "seen": queries.last_number(row)}
        return CorrectReportForm(
            attempts.typed(request), request.FILES or None, territory=row.territory, initial=initial
        )

    def save_form(self, own: Observation, form: CorrectReportForm, by: rules.By) -> None:
        typed = form.cleaned_data
        actions.correct_observation(
            contribution=own.contribution,
            content=form.content(),
            photo=typed["photo"],
            by=by,
            seen=typed["seen"],
            is_urgent=form.may_be_in_danger,
        )

    def ask(
        self, request: HttpRequest, own: Observation, by: rules.By, secret: str, **options: Any
    ) -> HttpResponseBase:
        what = options["what"]
        if what == "restore" or not actions.is_open_emergency(own.contribution):
            return super().ask(request, own, by, secret, **options)
        if request.method != "POST":
            return self.render_own(request, "ask", own, secret, {"what": what, "is_emergency": True})
        act = actions.defer_erasure if what == "erase" else options["act"]
        attempts.act(request, "", lambda: act(contribution=own.contribution, by=by))
        return redirect(self.find_path(secret))

    def say_corrected(self, contribution: Contribution) -> str:
        return _("It is corrected.")


PAGES = ReportPages()


@accepts_help_requests
@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def report_signal(request: HttpRequest, slug: str) -> HttpResponseBase:
    """One page, no account. When nothing goes on, it says whom to call."""
    named = find_watched(slug)
    place, visitor = standing.dress(request, named), guard.visitor(request)
    context: dict[str, Any] = {
        "title": _("Report what you see"),
        "back": reverse("exchange:start", args=[territories.open_around(place).slug]),
        "back_label": _("Help one another"),
    }
    inside = list_open_situations().filter(territory__outward__outside=place)
    is_open = situations.current(place) is not None or inside.exists()
    if not is_open and (request.method != "POST" or actions.find_receiving_situation(place, place) is None):
        context |= {"place": place, "text": request.POST.get("text", "")}
        return standing.render_page(request, "watch/reporting/nothing.html", context)
    initial = {"commune": named.name} if named != place and named.level == Level.COMMUNE else {}
    form = ReportForm(attempts.typed(request), request.FILES or None, territory=place, visitor=visitor, initial=initial)

    def write() -> Proposed | HttpResponse:
        if actions.belongs_elsewhere(form.place, place):
            return _receive_as_request(request, form, context)
        return actions.take_observation(
            territory=form.place,
            content=form.content(),
            photo=form.cleaned_data["photo"],
            contact=form.contact(),
            author=visitor.network,
            user=who.reader(request),
            form_key=form.cleaned_data["key"],
            follow=PAGES.find_path,
            home=place,
            is_urgent=form.may_be_in_danger,
        )

    return PAGES.receive_proposal(request, form, write, context)


def _receive_as_request(request: HttpRequest, form: ReportForm, context: dict[str, Any]) -> HttpResponse:
    """No room covers the commune, so its own members get it among the requests for help, for review."""
    content = form.content()
    made = asking.take_need(
        territory=form.place,
        content={**content, "title": _("Report outside a crisis room"), "address": ""},
        contact=replace(form.contact(), name=_("Author of the report"), street=content["address"]),
        form_key=form.cleaned_data["key"],
        follow=NEED_PAGES.find_path,
        alarm=content["text"] if form.may_be_in_danger else "",
        needs_review=True,
    )
    return cast(HttpResponse, NEED_PAGES.give_receipt(request, made, {**context, "rerouted_from": form.place}))
