"""Pages of those who ring: the campaigns of a territory, one of them, one person at a time."""

from typing import Any

from django import forms
from django.contrib import messages
from django.core.paginator import Paginator
from django.db.models import QuerySet
from django.http import Http404, HttpRequest, HttpResponseBase
from django.shortcuts import redirect, render
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy
from django.views.decorators.http import require_http_methods, require_POST

from boucle.during.exchange import queries
from boucle.during.exchange.actions import claim_callee
from boucle.during.exchange.board.views import enter_board, for_dispatcher
from boucle.during.exchange.calls import actions
from boucle.during.exchange.enums import Access, Outcome
from boucle.during.exchange.models import Callee, Campaign, RegisteredPerson
from boucle.during.exchange.register import actions as register
from boucle.during.exchange.register.forms import RegisterFileField
from boucle.during.exchange.register.parsing import PHONE
from boucle.during.exchange.register.views import import_file, render_import_report
from boucle.foundation.accounts import rules as accounts
from boucle.foundation.accounts.enums import Right
from boucle.foundation.accounts.models import User
from boucle.foundation.accounts.views import who
from boucle.foundation.core.fields import LineField, TextField
from boucle.foundation.lifecycle.views import attempts
from boucle.foundation.situations.views import standing
from boucle.foundation.territories.models import Territory

PAGE_SIZE = 100
DELAYS = {"again_later": 3, "again_tomorrow": 20}  # hours


class CampaignForm(forms.Form):
    name = LineField(
        label=gettext_lazy("Name of the campaign"),
        max_length=120,
        error_messages={"required": gettext_lazy("Give it a name: “Heat wave of July”.")},
    )
    list = RegisterFileField(
        label=gettext_lazy("File to import"),
        help_text=gettext_lazy(
            "Its people are added to the register and called. Without a file, the whole register is."
        ),
        required=False,
    )
    script = TextField(
        label=gettext_lazy("What to say and to ask"),
        required=False,
        max_length=2000,
        widget=forms.Textarea(attrs={"rows": 5}),
        initial=gettext_lazy(
            "Hello, this is your town hall. How are you? Do you have water, food, light, your medicines?"
            " Is somebody coming by today?"
        ),
    )


@require_http_methods(["GET", "HEAD", "POST"])
@for_dispatcher
def show_campaigns(request: HttpRequest, slug: str) -> HttpResponseBase:
    """Those of a territory, and a new one from a list."""
    place = enter_board(request, slug)
    form = CampaignForm(attempts.typed(request), request.FILES or None)
    responses: list[HttpResponseBase] = []
    if attempts.attempt(form, lambda: responses.append(_begin_campaign(request, place, form.cleaned_data))):
        return responses[0]
    campaigns = [
        (campaign, actions.count_outcomes(campaign)) for campaign in Campaign.objects.filter(territory=place)[:50]
    ]
    context = {"place": place, "form": form, "campaigns": campaigns, "registered": _select_register(place).count()}
    return render(request, "exchange/calls/campaigns.html", context, status=attempts.status_of(form))


def _begin_campaign(request: HttpRequest, place: Territory, data: dict[str, Any]) -> HttpResponseBase:
    report = import_file(request, place, data["list"]) if data["list"] else None
    campaign = actions.begin_campaign(
        territory=place,
        user=who.member(request),
        name=data["name"],
        script=data["script"],
        people=report["people"] if report else _select_register(place),
    )
    return (
        render_import_report(request, place, report, campaign) if report else redirect("exchange:campaign", campaign.pk)
    )


def _select_register(place: Territory) -> QuerySet[RegisteredPerson]:
    return RegisteredPerson.objects.filter(territory=place)


def find_campaign(request: HttpRequest, number: int) -> tuple[Campaign, User]:
    campaign = Campaign.objects.select_related("territory").filter(pk=number).first()
    if campaign is None:
        raise Http404
    accounts.check(request.user, Right.SEE, territory_id=campaign.territory_id, theme_id=None)
    assert isinstance(request.user, User)
    standing.dress(request, campaign.territory)
    return campaign, request.user


@require_http_methods(["GET", "HEAD", "POST"])
@for_dispatcher
def show_campaign(request: HttpRequest, number: int) -> HttpResponseBase:
    """Everybody by name, the most worrying first."""
    campaign, user = find_campaign(request, number)
    missing = _select_register(campaign.territory).exclude(contact__in=campaign.callees.values("contact"))
    if request.method == "POST":
        attempts.act(request, _("It is noted."), lambda: actions.add_people(campaign=campaign, people=missing))
        return redirect("exchange:campaign", campaign.pk)
    counts = campaign.counts or actions.count_outcomes(campaign)
    callees = queries.select_callees().filter(campaign=campaign).select_related("contact").prefetch_related("attempts")
    page = Paginator(callees, PAGE_SIZE).get_page(request.GET.get("page"))
    contacts = [callee.contact for callee in page]
    register.log_access(territory=campaign.territory, user=user, action=Access.VIEW, contacts=contacts)
    context = {
        "campaign": campaign,
        "counts": [(outcome.label, counts[outcome]) for outcome in Outcome if counts.get(outcome)],
        "page": page,
        "missing": missing.count(),
        "all": sum(counts.values()),
        "done": counts.get(Outcome.FINE, 0),
        "left": counts.get(Outcome.WAITING, 0) + counts.get(Outcome.AGAIN, 0),
    }
    return render(request, "exchange/calls/campaign.html", context)


@require_POST
@for_dispatcher
def take_next_call(request: HttpRequest, number: int) -> HttpResponseBase:
    campaign, user = find_campaign(request, number)
    callee = actions.take_next(campaign=campaign, user=user)
    if callee is None:
        messages.success(request, _("No call is due right now. Check the list below for visits and later calls."))
        return redirect("exchange:campaign", campaign.pk)
    return redirect("exchange:one_call", callee.pk)


@require_http_methods(["GET", "HEAD", "POST"])
@for_dispatcher
def show_call(request: HttpRequest, number: int) -> HttpResponseBase:
    """One person: whom to ring, what to say, what came of it."""
    callee = Callee.objects.select_related("campaign", "contact").filter(pk=number).first()
    if callee is None:
        raise Http404
    campaign, user = find_campaign(request, callee.campaign_id)
    if "claim" in request.POST:
        claim_callee(callee=callee, user=user)
        return redirect("exchange:one_call", callee.pk)
    if request.POST.get("outcome") in (*Outcome.values, "later") and request.POST["outcome"] != Outcome.WAITING:
        return _record_call(request, callee, user)
    register.log_access(territory=campaign.territory, user=user, action=Access.VIEW, contacts=[callee.contact])
    context = {
        "callee": callee,
        "campaign": campaign,
        "contact": callee.contact,
        "attempts": list(callee.attempts.select_related("user")),
        "remark_phones": PHONE.findall(callee.known),
        "person": RegisteredPerson.objects.filter(contact=callee.contact).first(),
    }
    return render(request, "exchange/calls/call.html", context)


def _record_call(request: HttpRequest, callee: Callee, user: User) -> HttpResponseBase:
    choice = request.POST["outcome"]
    saved = actions.note_call(
        callee=callee,
        outcome=Outcome.AGAIN if choice == "later" else Outcome(choice),
        heard=request.POST.get("heard", ""),
        hours=DELAYS.get(request.POST.get("when", ""), 0),
        user=user,
        has_answered=choice == "later",
        knows_emergency="knows_emergency" in request.POST,
    )
    if saved.outcome != Outcome.EMERGENCY:
        messages.success(request, _("It is noted."))
        return redirect("exchange:campaign", callee.campaign_id)
    warning = _("Recorded as a possible emergency. Call 112 if needed; if the person is safe, say so below.")
    messages.warning(request, warning)
    return redirect("exchange:one_call", callee.pk)


@require_POST
@for_dispatcher
def end_campaign(request: HttpRequest, number: int) -> HttpResponseBase:
    campaign, user = find_campaign(request, number)
    accounts.check(user, Right.DECIDE, territory_id=campaign.territory_id, theme_id=None)
    done, handed_to = _("The campaign has ended. The register is kept."), request.POST.get("handed_to", "")
    attempts.act(request, done, lambda: actions.end_campaign(campaign=campaign, handed_to=handed_to))
    return redirect("exchange:campaign", campaign.pk)
