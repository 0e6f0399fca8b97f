"""Scenarios by page: prepared with their injects, then activated."""

from typing import Any

from django.contrib import messages
from django.http import Http404, HttpRequest, HttpResponseBase
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from boucle.before.plans import rules
from boucle.before.plans import views as plans_views
from boucle.before.plans.activation import actions as activation_actions
from boucle.before.plans.activation import alert, exercises, scenarios, views
from boucle.before.plans.activation.forms import (
    ActivateForm,
    InjectForm,
    ScenarioForm,
    read_inject_fields,
    read_scenario_fields,
)
from boucle.before.plans.models import Activation, Inject, Plan, Scenario
from boucle.foundation.accounts.views import who
from boucle.foundation.core import text as texts
from boucle.foundation.lifecycle.views import attempts
from boucle.foundation.situations.enums import Nature

LONGEST = {"title": 160, "text": 2000, "expected": 500}


@require_safe
@plans_views.require_sign_in
def show_scenarios(request: HttpRequest, slug: str) -> HttpResponseBase:
    """The scenarios of a plan, what runs now, what was activated before."""
    plan = views.find_plan(request, slug)
    used = list(scenarios.list_activations(plan))
    context = {
        "plan": plan,
        "scenarios": scenarios.list_scenarios(plan),
        "running": [activation for activation in used if activation.ended_at is None],
        "ended": [activation for activation in used if activation.ended_at is not None],
        "exercises": exercises.list_awaited_exercises(plan, is_staff=True),
        "overdue": exercises.list_overdue_exercises(plan),
        "keeps": rules.can_keep(plan, request.user),
    }
    return views.render_activation_page(request, "scenarios", context)


@require_safe
@plans_views.require_sign_in
def show_scenario(request: HttpRequest, slug: str, number: int) -> HttpResponseBase:
    """What a scenario holds; its injects for whoever keeps the plan, and for nobody who may have to play."""
    plan = views.find_plan(request, slug)
    scenario = views.find_scenario(plan, number)
    keeps = rules.can_keep(plan, request.user)
    left = scenarios.gather_past_uses(scenario)
    context = {
        "plan": plan,
        "scenario": scenario,
        "keeps": keeps,
        "sections": group_by_section(scenario),
        "injects": list(scenarios.list_injects(scenario)) if keeps else [],
        "left": left,
        "to_play": [past_lesson for past_lesson in left.learnt if past_lesson.is_open] if keeps else [],
    }
    return views.render_activation_page(request, "scenario", context)


def group_by_section(scenario: Scenario) -> list[tuple[Any, list[Any]]]:
    found: dict[int, tuple[Any, list[Any]]] = {}
    for measure in scenarios.list_active_measures(scenario):
        found.setdefault(measure.section_id, (measure.section, []))[1].append(measure)
    return list(found.values())


@require_http_methods(["GET", "HEAD", "POST"])
@plans_views.require_sign_in
def write_new_scenario(request: HttpRequest, slug: str) -> HttpResponseBase:
    """A new scenario: its name, and which measures of which sections it holds."""
    plan = views.find_plan(request, slug, is_kept=True)
    return render_scenario_form(request, plan, None)


@require_http_methods(["GET", "HEAD", "POST"])
@plans_views.require_sign_in
def edit_scenario(request: HttpRequest, slug: str, number: int) -> HttpResponseBase:
    """The same form, for a scenario that is already there."""
    plan = views.find_plan(request, slug, is_kept=True)
    return render_scenario_form(request, plan, views.find_scenario(plan, number))


def render_scenario_form(request: HttpRequest, plan: Plan, scenario: Scenario | None) -> HttpResponseBase:
    form = ScenarioForm(attempts.typed(request), plan=plan, initial=read_scenario_fields(scenario))
    made: list[Scenario] = []
    if attempts.attempt(form, lambda: made.append(save_scenario(request, plan, scenario, form))):
        messages.success(request, _("“%(name)s” is written.") % {"name": made[0].name})
        return redirect("plans:scenario", plan.slug, made[0].pk)
    context = {"plan": plan, "scenario": scenario, "form": form}
    return views.render_activation_page(request, "scenario_form", context, status=attempts.status_of(form))


def save_scenario(request: HttpRequest, plan: Plan, scenario: Scenario | None, form: ScenarioForm) -> Scenario:
    user, data = who.member(request), form.cleaned_data
    if scenario is None:
        return scenarios.create_scenario(plan=plan, user=user, form_key=data["form_key"], **form.fields_of_scenario())
    return scenarios.change_scenario(scenario=scenario, user=user, seen=data["seen"], **form.fields_of_scenario())


@require_http_methods(["GET", "HEAD", "POST"])
@plans_views.require_sign_in
def confirm_activation(request: HttpRequest, slug: str, number: int) -> HttpResponseBase:
    """Opens the situation, with a task for each measure; then the board."""
    plan = views.find_plan(request, slug, is_kept=True)
    scenario = views.find_scenario(plan, number)
    form = ActivateForm(attempts.typed(request), scenario=scenario)
    made: list[Activation] = []
    if attempts.attempt(form, lambda: made.append(start_activation(request, scenario, form.cleaned_data))):
        messages.success(request, _("“%(name)s” is open.") % {"name": made[0].situation.name})
        return redirect("plans:board", made[0].pk)
    context = {
        "plan": plan,
        "scenario": scenario,
        "form": form,
        "measures": list(scenarios.list_active_measures(scenario)),
        "has_injects": scenarios.list_injects(scenario).exists(),
        "left": scenarios.gather_past_uses(scenario),
        "letters": alert.count_emails(plan, who.member(request)),
    }
    return views.render_activation_page(request, "activate", context, status=attempts.status_of(form))


def start_activation(request: HttpRequest, scenario: Scenario, data: dict[str, Any]) -> Activation:
    return activation_actions.activate_scenario(
        scenario=scenario,
        user=who.member(request),
        nature=Nature(data["nature"]),
        name=data["name"],
        starts_at=data["starts_at"],
        end_review_on=data["end_review_on"],
        form_key=data["form_key"],
        plays_alone=data["plays_alone"],
    )


def find_inject(plan: Plan, number: int, inject: int) -> tuple[Scenario, Inject]:
    scenario = views.find_scenario(plan, number)
    one = scenarios.list_injects(scenario).select_related("scenario__plan").filter(pk=inject).first()
    if one is None:
        raise Http404
    return scenario, one


@require_http_methods(["GET", "HEAD", "POST"])
@plans_views.require_sign_in
def write_new_inject(request: HttpRequest, slug: str, number: int) -> HttpResponseBase:
    """Another inject of a scenario."""
    plan = views.find_plan(request, slug, is_kept=True)
    return render_inject_form(request, plan, views.find_scenario(plan, number), None)


@require_http_methods(["GET", "HEAD", "POST"])
@plans_views.require_sign_in
def edit_inject(request: HttpRequest, slug: str, number: int, inject: int) -> HttpResponseBase:
    """Changes an inject; one that an exercise heard stays there as it was heard."""
    plan = views.find_plan(request, slug, is_kept=True)
    return render_inject_form(request, plan, *find_inject(plan, number, inject))


def render_inject_form(request: HttpRequest, plan: Plan, scenario: Scenario, inject: Inject | None) -> HttpResponseBase:
    form = InjectForm(attempts.typed(request), initial={**read_inject_fields(inject), **begin_inject(request, inject)})
    if attempts.attempt(form, lambda: save_inject(request, scenario, inject, form)):
        messages.success(request, _("It is saved."))
        return redirect(reverse("plans:scenario", args=[plan.slug, scenario.pk]) + "#injects")
    context = {"plan": plan, "scenario": scenario, "inject": inject, "form": form}
    return views.render_activation_page(request, "inject_form", context, status=attempts.status_of(form))


def begin_inject(request: HttpRequest, inject: Inject | None) -> dict[str, str]:
    """What a lesson that is still open gives to a new inject: the address of the link names it."""
    if inject is not None:
        return {}
    named = {name: texts.clean_line(request.GET.get(name, "")) for name in ("title", "text", "expected")}
    return {name: value[: LONGEST[name]] for name, value in named.items() if value}


def save_inject(request: HttpRequest, scenario: Scenario, inject: Inject | None, form: InjectForm) -> Inject:
    user, fields = who.member(request), form.fields_of_inject()
    if inject is not None:
        return activation_actions.change_inject(inject=inject, user=user, **fields)
    return activation_actions.add_inject(scenario=scenario, user=user, form_key=form.cleaned_data["form_key"], **fields)


@require_POST
@plans_views.require_sign_in
def remove_one_inject(request: HttpRequest, slug: str, number: int, inject: int) -> HttpResponseBase:
    """Takes an inject out of a scenario."""
    plan = views.find_plan(request, slug, is_kept=True)
    scenario, row = find_inject(plan, number, inject)
    user = who.member(request)
    attempts.act(request, _("It is removed."), lambda: activation_actions.remove_inject(inject=row, user=user))
    return redirect(reverse("plans:scenario", args=[plan.slug, scenario.pk]) + "#injects")
