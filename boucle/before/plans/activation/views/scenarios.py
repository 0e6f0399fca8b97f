"""Views to edit scenarios and their injects (the fictional events of an exercise), and to activate a scenario."""

from django.http import HttpRequest, HttpResponseBase
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.before.plans import rules
from boucle.before.plans import views as plans_views
from boucle.before.plans.activation import queries
from boucle.before.plans.activation.actions import injects, scenarios
from boucle.before.plans.activation.forms import (
    InjectForm,
    ScenarioForm,
    get_scenario_initial,
)
from boucle.before.plans.activation.views import activations
from boucle.before.plans.models import Inject, Plan, Scenario
from boucle.foundation.accounts.views import current_user
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core import form_pages, text

MAX_LENGTHS = {"title": 160, "text": 2000, "expected": 500}


@member_view("GET")
def scenario_list(request: MemberRequest, slug: str) -> HttpResponseBase:
    """List a plan's scenarios with its running and past activations."""
    plan = activations.get_staff_plan(request, slug)
    used = list(queries.list_activations(plan))
    context = {
        "plan": plan,
        "parts": plans_views.list_tabs(request, plan, is_staff=True),
        "scenarios": queries.list_scenarios(plan),
        "running": [activation for activation in used if activation.ended_at is None],
        "ended": [activation for activation in used if activation.ended_at is not None],
        "exercises": queries.list_upcoming_exercises(plan, is_staff=True),
        "overdue": queries.list_overdue_exercises(plan),
        "can_manage": rules.can_manage(plan, request.user),
    }
    return activations.render_activation_page(request, "scenarios", context)


@member_view("GET")
def scenario_detail(request: MemberRequest, slug: str, number: int) -> HttpResponseBase:
    """Show a scenario. Only plan managers see its injects, since other staff may be players."""
    plan = activations.get_staff_plan(request, slug)
    scenario = activations.get_scenario_or_404(plan, number)
    can_manage = rules.can_manage(plan, request.user)
    past_uses = queries.get_scenario_history(scenario)
    context = {
        "plan": plan,
        "scenario": scenario,
        "can_manage": can_manage,
        "sections": queries.group_by_section(queries.list_active_measures(scenario)),
        "studied": queries.list_study_actions(plan.territory, scenario.hazard),
        "injects": list(queries.list_injects(scenario)) if can_manage else [],
        "history": past_uses,
        "to_play": [past_lesson for past_lesson in past_uses.learnt if past_lesson.is_open] if can_manage else [],
    }
    return activations.render_activation_page(request, "scenario", context)


@member_view("GET", "POST")
def create_scenario(request: MemberRequest, slug: str) -> HttpResponseBase:
    """Create a scenario from a name and a selection of measures."""
    plan = activations.get_staff_plan(request, slug, must_manage=True)
    return _handle_scenario_form(request, plan, None)


@member_view("GET", "POST")
def edit_scenario(request: MemberRequest, slug: str, number: int) -> HttpResponseBase:
    """Edit a scenario."""
    plan = activations.get_staff_plan(request, slug, must_manage=True)
    return _handle_scenario_form(request, plan, activations.get_scenario_or_404(plan, number))


def _handle_scenario_form(request: HttpRequest, plan: Plan, scenario: Scenario | None) -> HttpResponseBase:
    form = ScenarioForm(form_pages.get_post_data(request), plan=plan, initial=get_scenario_initial(scenario))
    return form_pages.form_page(
        request,
        form,
        save=lambda _data: _save_scenario(request, plan, scenario, form),
        success=lambda saved: _("“%(name)s” has been saved.") % {"name": saved.name},
        next_url=lambda saved: reverse("plans:scenario", args=[plan.slug, saved.pk]),
        template="scenario_form",
        renderer=activations.render_activation_page,
        plan=plan,
        scenario=scenario,
    )


def _save_scenario(request: HttpRequest, plan: Plan, scenario: Scenario | None, form: ScenarioForm) -> Scenario:
    user = current_user.get_member(request)
    data = form.cleaned_data
    if scenario is None:
        return scenarios.create_scenario(plan=plan, user=user, form_key=data["form_key"], **form.get_scenario_fields())
    return scenarios.update_scenario(scenario=scenario, user=user, seen=data["seen"], **form.get_scenario_fields())


@member_view("GET", "POST")
def create_inject(request: MemberRequest, slug: str, number: int) -> HttpResponseBase:
    """Add an inject to a scenario."""
    plan = activations.get_staff_plan(request, slug, must_manage=True)
    return _handle_inject_form(request, plan, activations.get_scenario_or_404(plan, number), None)


@member_view("GET", "POST")
def edit_inject(request: MemberRequest, slug: str, number: int, inject: int) -> HttpResponseBase:
    """Edit an inject. Past exercises keep the version that they played."""
    plan = activations.get_staff_plan(request, slug, must_manage=True)
    return _handle_inject_form(request, plan, *_get_inject_or_404(plan, number, inject))


def _handle_inject_form(
    request: HttpRequest, plan: Plan, scenario: Scenario, inject: Inject | None
) -> HttpResponseBase:
    initial = _get_inject_prefill(request, inject)
    form = InjectForm(form_pages.get_post_data(request), instance=inject, initial=initial)
    return form_pages.form_page(
        request,
        form,
        save=lambda _data: _save_inject(request, scenario, inject, form),
        success=_("Your changes are saved."),
        next_url=reverse("plans:scenario", args=[plan.slug, scenario.pk]) + "#injects",
        template="inject_form",
        renderer=activations.render_activation_page,
        plan=plan,
        scenario=scenario,
        inject=inject,
    )


def _get_inject_prefill(request: HttpRequest, inject: Inject | None) -> dict[str, str]:
    if inject is not None:
        return {}
    values = {name: text.clean_line(request.GET.get(name, "")) for name in ("title", "text", "expected")}
    return {name: value[: MAX_LENGTHS[name]] for name, value in values.items() if value}


def _save_inject(request: HttpRequest, scenario: Scenario, inject: Inject | None, form: InjectForm) -> Inject:
    user = current_user.get_member(request)
    fields = form.get_inject_fields()
    if inject is not None:
        return injects.update_inject(inject=inject, user=user, **fields)
    return injects.add_inject(scenario=scenario, user=user, form_key=form.cleaned_data["form_key"], **fields)


@member_view("POST")
def delete_inject(request: MemberRequest, slug: str, number: int, inject: int) -> HttpResponseBase:
    """Remove an inject from a scenario."""
    plan = activations.get_staff_plan(request, slug, must_manage=True)
    scenario, row = _get_inject_or_404(plan, number, inject)
    user = request.user
    form_pages.run_with_message(request, _("Removed."), lambda: injects.remove_inject(inject=row, user=user))
    return redirect(reverse("plans:scenario", args=[plan.slug, scenario.pk]) + "#injects")


def _get_inject_or_404(plan: Plan, number: int, inject: int) -> tuple[Scenario, Inject]:
    scenario = activations.get_scenario_or_404(plan, number)
    row = get_object_or_404(queries.list_injects(scenario).select_related("scenario__plan"), pk=inject)
    return scenario, row
