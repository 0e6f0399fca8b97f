"""The page of a scenario's triggers, where staff also answer the proposals to activate it."""

from collections.abc import Mapping
from typing import Any

from django.contrib import messages
from django.forms import Form
from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import redirect
from django.utils.translation import gettext as _

from boucle.before.plans import rules as plans_rules
from boucle.before.plans.activation.views import activations
from boucle.before.plans.models import Scenario
from boucle.before.plans.triggers import actions as triggers_actions
from boucle.during.crisis.sources.forms import CommandForm
from boucle.during.crisis.sources.gauges import queries as gauges_queries
from boucle.during.crisis.sources.proposals import actions, on_call, queries
from boucle.during.crisis.sources.proposals.forms import DeclineForm, GaugeTriggerForm, WarningTriggerForm
from boucle.during.crisis.views import staff_view
from boucle.foundation.accounts.views import current_user
from boucle.foundation.core import form_pages

HISTORY_LENGTH = 10


@staff_view("GET", "POST")
def trigger_list(request: HttpRequest, slug: str, number: int) -> HttpResponseBase:
    """Show a scenario's triggers and proposals. A POST adds or removes a trigger, or declines the proposals."""
    plan = activations.get_staff_plan(request, slug, must_manage=request.method == "POST")
    scenario = activations.get_scenario_or_404(plan, number)
    command = CommandForm.parse(request)
    action = command["do"]
    if action == "remove":
        _remove_trigger(request, scenario, command["trigger"])
        return _evaluate_and_redirect(scenario)
    stations = {gauge.source.query: gauge.source.name for gauge in gauges_queries.list_plan_gauges(plan)}
    bound = {
        "warning": WarningTriggerForm(request.POST if action == "warning" else None),
        "gauge": GaugeTriggerForm(request.POST if action == "gauge" else None, stations=stations),
        "decline": DeclineForm(request.POST if action == "decline" else None),
    }
    form = bound.get(action, bound["warning"])
    return form_pages.form_page(
        request,
        form,
        save=lambda _data: _add_trigger_or_decline(request, scenario, form, stations),
        next_url=lambda _saved: _evaluate_and_redirect(scenario),
        template="crisis/sources/triggers.html",
        get_context=lambda: _build_context(request, scenario),
        forms=bound,
        has_stations=bool(stations),
    )


def _evaluate_and_redirect(scenario: Scenario) -> HttpResponse:
    actions.evaluate_triggers()
    return redirect("crisis:triggers", scenario.plan.slug, scenario.pk)


def _build_context(request: HttpRequest, scenario: Scenario) -> dict[str, Any]:
    plan = scenario.plan
    undecided = list(queries.select_undecided().filter(scenario=scenario))
    decided = queries.select_proposals().filter(scenario=scenario).exclude(pk__in=[each.pk for each in undecided])
    return {
        "plan": plan,
        "scenario": scenario,
        "triggers": queries.list_triggers(scenario),
        "undecided": undecided,
        "latest_seen": max((each.pk for each in undecided), default=0),
        "decided": decided.select_related("declined_by")[:HISTORY_LENGTH],
        "duty_person": on_call.find_duty_person(plan),
        "on_call": on_call.list_on_call(plan),
        "can_manage": plans_rules.can_manage(plan, request.user),
    }


def _remove_trigger(request: HttpRequest, scenario: Scenario, number: int | None) -> None:
    trigger = scenario.triggers.filter(pk=number or 0).first()
    if trigger is not None:
        triggers_actions.remove_trigger(trigger=trigger, user=current_user.get_member(request))
    messages.success(request, _("The trigger is removed."))


def _add_trigger_or_decline(request: HttpRequest, scenario: Scenario, form: Form, stations: Mapping[str, str]) -> None:
    user = current_user.get_member(request)
    data = form.cleaned_data
    if isinstance(form, DeclineForm):
        actions.decline_proposals(scenario=scenario, user=user, **data)
        messages.success(request, _("Your decision is recorded."))
        return
    if isinstance(form, GaugeTriggerForm):
        station = data["station"]
        height_mm = int(data["height"] * 1000)
        triggers_actions.add_gauge_trigger(
            scenario=scenario, user=user, station=station, station_name=stations[station], height_mm=height_mm
        )
    else:
        triggers_actions.add_warning_trigger(scenario=scenario, user=user, **data)
    messages.success(request, _("The trigger is added."))
