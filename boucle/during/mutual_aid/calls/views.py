"""Views of campaigns of welfare calls, and of the call to each person in a campaign (a callee)."""

from typing import Any, cast

from django import forms
from django.contrib import messages
from django.core.paginator import Paginator
from django.db.models import QuerySet
from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils import formats
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.during.mutual_aid.actions import claim_callee
from boucle.during.mutual_aid.board.access import get_board_territory
from boucle.during.mutual_aid.calls import actions
from boucle.during.mutual_aid.enums import Access, Outcome
from boucle.during.mutual_aid.models import Callee, Campaign, RegisteredPerson
from boucle.during.mutual_aid.queries.callees import read_case, select_callees, select_other_open_calls
from boucle.during.mutual_aid.register import actions as register_actions
from boucle.during.mutual_aid.register.forms import RegisterFileField
from boucle.during.mutual_aid.register.parser import PHONE
from boucle.during.mutual_aid.register.views import import_file, render_import_report
from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.enums import Right
from boucle.foundation.accounts.views import current_user
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core import clock, form_pages
from boucle.foundation.core.fields import LineField, TextField, textarea
from boucle.foundation.situations.models import Situation
from boucle.foundation.situations.views import layout
from boucle.foundation.territories.models import Territory

PAGE_SIZE = 100
RETRY_DELAY_HOURS = {"again_later": 3, "again_tomorrow": 20}


class CampaignForm(forms.Form):
    name = LineField(
        label=gettext_lazy("Name of the campaign"),
        max_length=120,
        error_messages={"required": gettext_lazy("Enter a name, for example “July heatwave”.")},
    )
    list = RegisterFileField(
        label=gettext_lazy("File to import"),
        help_text=gettext_lazy(
            "Its people are added to the register and called. Without a file, the whole register is."
        ),
        required=False,
    )
    script = TextField(
        label=gettext_lazy("Call script"),
        required=False,
        max_length=2000,
        widget=textarea(5),
        initial=gettext_lazy(
            "Hello, this is your town hall. How are you? Do you have water, food, light, your medicines?"
            " Is somebody coming by today?"
        ),
    )


class CallForm(forms.Form):
    """The result of a call. Only `outcome` can be invalid, so that a bad note never prevents recording an emergency."""

    outcome = forms.ChoiceField(
        choices=[(each, each) for each in (*Outcome.values, "later") if each != Outcome.WAITING]
    )
    heard = TextField(required=False)
    when = LineField(required=False)
    knows_emergency = forms.BooleanField(required=False)


@member_view("GET", "POST")
def campaign_list(request: MemberRequest, slug: str) -> HttpResponseBase:
    """List a territory's call campaigns, and start one from the register or a file."""
    territory = get_board_territory(request, slug)
    name = _("Calls of %(day)s") % {"day": formats.date_format(clock.today(), "j F")}
    return form_pages.form_page(
        request,
        CampaignForm,
        form_options={"initial": {"name": name}},
        save=lambda data: _start_campaign(request, territory, data),
        next_url=lambda response: cast(HttpResponse, response),
        template="mutual_aid/calls/campaigns.html",
        get_context=lambda: _describe_campaigns(territory),
    )


def _describe_campaigns(territory: Territory) -> dict[str, Any]:
    campaigns = [
        (campaign, actions.count_outcomes(campaign), not campaign.ended_at and _select_missing(campaign).count())
        for campaign in Campaign.objects.filter(territory=territory)[:50]
    ]
    return {
        "place": territory,
        "campaigns": campaigns,
        "is_running": any(campaign.ended_at is None for campaign, _counts, _missing in campaigns),
        "registered": _select_register(territory).count(),
    }


def _start_campaign(request: MemberRequest, territory: Territory, data: dict[str, Any]) -> HttpResponseBase:
    report = import_file(request, territory, data["list"]) if data["list"] else None
    campaign = actions.start_campaign(
        territory=territory,
        user=request.user,
        name=data["name"],
        script=data["script"] if "script" in request.POST else str(CampaignForm.base_fields["script"].initial),
        people=report["people"] if report else _select_register(territory),
    )
    if "at_once" in request.POST:
        return claim_next_call(request, campaign.pk)
    return (
        render_import_report(request, territory, report, campaign)
        if report
        else redirect("mutual_aid:campaign", campaign.pk)
    )


def _select_register(territory: Territory) -> QuerySet[RegisteredPerson]:
    return RegisteredPerson.objects.filter(territory=territory)


def _select_missing(campaign: Campaign) -> QuerySet[RegisteredPerson]:
    return _select_register(campaign.territory).exclude(contact__in=campaign.callees.values("contact"))


def _get_campaign(request: HttpRequest, number: int) -> Campaign:
    campaign = get_object_or_404(Campaign.objects.select_related("territory"), pk=number)
    current_user.check_room_right(request, campaign.territory_id)
    layout.set_page_territory(request, campaign.territory)
    return campaign


def _is_run_from_crisis(request: MemberRequest, campaign: Campaign) -> bool:
    situation = campaign.open_situation
    return situation is not None and not campaign.ended_at and _may_enter(request, situation)


def _may_enter(request: MemberRequest, situation: Situation) -> bool:
    """A commune's staff cannot enter their group's room, so they keep the campaign's own pages."""
    return accounts_rules.can(request.user, Right.SEE, territory_id=situation.territory_id, theme_id=None)


@member_view("GET", "POST")
def campaign_detail(request: MemberRequest, number: int) -> HttpResponseBase:
    """List a campaign's callees, most worrying first. A POST adds any registered people who are not listed yet."""
    campaign = _get_campaign(request, number)
    missing = _select_missing(campaign)
    if request.method == "POST":
        form_pages.run_with_message(
            request, _("Your changes are saved."), lambda: actions.add_callees(campaign=campaign, people=missing)
        )
        return redirect("mutual_aid:campaign", campaign.pk)
    if _is_run_from_crisis(request, campaign):
        return redirect("crisis:people", campaign.situation_id)
    counts = campaign.counts or actions.count_outcomes(campaign)
    callees = select_callees().filter(campaign=campaign).select_related("contact").prefetch_related("attempts")
    page = Paginator(callees, PAGE_SIZE).get_page(request.GET.get("page"))
    contacts = [read_case(callee).contact for callee in page]
    register_actions.log_access(territory=campaign.territory, user=request.user, action=Access.VIEW, contacts=contacts)
    context = {
        "campaign": campaign,
        "counts": [(outcome.label, counts[outcome]) for outcome in Outcome if counts.get(outcome)],
        "page": page,
        "missing": missing.count(),
        "all": sum(counts.values()),
        "done": counts.get(Outcome.FINE, 0),
        "left": counts.get(Outcome.WAITING, 0) + counts.get(Outcome.AGAIN, 0),
    }
    return render(request, "mutual_aid/calls/campaign.html", context)


@member_view("POST")
def claim_next_call(request: MemberRequest, number: int) -> HttpResponseBase:
    """Claim the next callee who is due and redirect to their call page."""
    campaign = _get_campaign(request, number)
    if _is_run_from_crisis(request, campaign):
        return redirect("crisis:next_call", campaign.situation_id, preserve_request=True)
    callee = actions.claim_next_callee(campaign=campaign, user=request.user)
    if callee is None:
        messages.success(request, _("No call is due right now. Check the list below for visits and later calls."))
        return redirect("mutual_aid:campaign", campaign.pk)
    return redirect("mutual_aid:one_call", callee.pk)


@member_view("GET", "POST")
def call_detail(request: MemberRequest, number: int) -> HttpResponseBase:
    """Show a callee and the script, and record the call's outcome."""
    callee = get_object_or_404(Callee.objects.select_related("campaign", "contact"), pk=number)
    campaign = _get_campaign(request, callee.campaign_id)
    case_route = _find_case_route(request, callee, campaign)
    if "claim" in request.POST:
        if case_route:
            return redirect(reverse("crisis:party_claim", args=case_route), preserve_request=True)
        claim_callee(callee=_read_state(callee), user=request.user)
        return redirect("mutual_aid:one_call", callee.pk)
    if (form := CallForm(request.POST)).is_valid():
        return _record_call(request, callee, form.cleaned_data)
    if case_route:
        return redirect("crisis:party", *case_route)
    callee = _read_state(callee)
    register_actions.log_access(
        territory=campaign.territory, user=request.user, action=Access.VIEW, contacts=[callee.contact]
    )
    others = list(select_other_open_calls(callee).prefetch_related("attempts__user"))
    context = {
        "callee": callee,
        "others": [each for each in others if each.outcome != Outcome.WAITING or each.has_alarm],
        "campaign": campaign,
        "contact": callee.contact,
        "attempts": list(callee.attempts.select_related("user")),
        "remark_phones": PHONE.findall(callee.known),
        "person": RegisteredPerson.objects.filter(contact=callee.contact).first(),
    }
    return render(request, "mutual_aid/calls/call.html", context)


def _read_state(callee: Callee) -> Callee:
    return read_case(select_callees().get(pk=callee.pk)) if callee.case else callee


def _find_case_route(request: MemberRequest, callee: Callee, campaign: Campaign) -> tuple[int, int] | None:
    """In a crisis, a person has one page, on its list of people. Return the ids of that crisis and of their case."""
    if callee.case is None:
        return None
    situation = campaign.open_situation or callee.case.situation
    return (situation.pk, callee.case.root_id) if _may_enter(request, situation) else None


def _record_call(request: MemberRequest, callee: Callee, data: dict[str, Any]) -> HttpResponseBase:
    choice = data["outcome"]
    saved = actions.record_call(
        callee=callee,
        outcome=Outcome.AGAIN if choice == "later" else Outcome(choice),
        heard=data["heard"],
        hours=RETRY_DELAY_HOURS.get(data["when"], 0),
        user=request.user,
        has_answered=choice == "later",
        knows_emergency=data["knows_emergency"],
        seen=request.POST.getlist("seen"),
    )
    if saved.is_safe and (unseen := select_other_open_calls(saved).first()):
        messages.warning(
            request, _("An emergency or a visit is still open for this person. Read it before closing it.")
        )
        return redirect("mutual_aid:one_call", unseen.pk)
    if not saved.has_alarm:
        messages.success(request, _("Your changes are saved."))
        if saved.case and saved.needs_help:
            return redirect("mutual_aid:one_call", callee.pk)
        return redirect("mutual_aid:campaign", callee.campaign_id)
    warning = _("Recorded as a possible emergency. Call 112 if needed; if the person is safe, say so below.")
    messages.warning(request, warning)
    return redirect("mutual_aid:one_call", callee.pk)


@member_view("POST")
def end_campaign(request: MemberRequest, number: int) -> HttpResponseBase:
    """End a call campaign."""
    campaign = _get_campaign(request, number)
    accounts_rules.check_right(request.user, Right.DECIDE, territory_id=campaign.territory_id, theme_id=None)
    success_message = _("The campaign has ended. The register is kept.")
    handed_to = request.POST.get("handed_to", "")
    form_pages.run_with_message(
        request, success_message, lambda: actions.end_campaign(campaign=campaign, handed_to=handed_to)
    )
    return redirect("mutual_aid:campaign", campaign.pk)
