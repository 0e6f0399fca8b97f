"""Views for an activation's board, ending and debrief."""

from typing import Any

from django.contrib import messages
from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import get_object_or_404, redirect, render
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from boucle.before.plans import rules
from boucle.before.plans.activation import board, charts, queries
from boucle.before.plans.activation import rules as activation_rules
from boucle.before.plans.activation.actions import activations, call_out
from boucle.before.plans.activation.forms import DebriefForm, EndActivationForm
from boucle.before.plans.models import Activation, Plan, Scenario
from boucle.foundation.accounts.views import current_user
from boucle.foundation.core.params import parse_int
from boucle.foundation.core.shortcuts import or_404
from boucle.foundation.lifecycle.views import form_actions
from boucle.foundation.live import views as live_views
from boucle.foundation.situations.enums import Nature
from boucle.foundation.situations.views import layout
from boucle.foundation.tasks import queries as tasks_queries
from boucle.foundation.territories import queries as territories_queries


@require_safe
@current_user.require_sign_in
def board_detail(request: HttpRequest, number: int) -> HttpResponseBase:
    """Show an activation's tasks by role. `?role=` filters them; htmx requests get only the live fragment."""
    activation = _get_activation_or_404(request, number)
    plan, user = activation.scenario.plan, current_user.get_member(request)
    is_staff = rules.is_staff(plan, user)
    if not is_staff:
        activation_rules.check_follow(activation, user)
    role = request.GET.get("role", "").strip()
    context = _build_live_board_context(request, activation, role, is_staff)
    if request.headers.get("HX-Request"):
        return render_activation_page(request, "board_live", context)
    return render_activation_page(
        request, "board", context | _build_static_board_context(request, activation, is_staff)
    )


def _build_live_board_context(
    request: HttpRequest, activation: Activation, role: str, is_staff: bool
) -> dict[str, Any]:
    shown = board.build_board(activation, current_user.get_member(request), is_staff=is_staff, role=role)
    shows_calls = is_staff and activation.ended_at is None
    people = (
        activations.access_recipients(activation=activation, reader=current_user.get_member(request))
        if shows_calls
        else []
    )
    return {
        "activation": activation,
        "plan": activation.scenario.plan,
        "board": shown,
        "role": role,
        "here": request.get_full_path(),
        "now": shown.now,
        "lede": _format_board_summary(shown),
        "figure": charts.build_progress_chart(shown) if shown.tally.total else None,
        "unreached": board.find_unreached_roles(shown, people) if shows_calls else [],
        "to_call": [each for each in people if each.needs_call and (not role or role in each.roles)],
        "others": [] if role else [each for each in people if not each.needs_call],
        "roll_call": board.count_roll_call(people),
        "notified_count": sum(each.is_notified for each in people),
        "recipient_count": len(people),
    }


@require_POST
@current_user.require_sign_in
def mark_reached(request: HttpRequest, number: int) -> HttpResponseBase:
    """Record that a person was notified of the activation by phone, or is unavailable, or undo it."""
    activation = _get_activation_or_404(request, number)
    rules.check_staff(activation.scenario.plan, request.user)
    recipient = get_object_or_404(activation.recipients, pk=parse_int(request.GET.get("recipient"), 0))
    activations.set_reached(
        recipient=recipient, user=current_user.get_member(request), is_reached="undo" not in request.POST
    )
    if "unavailable" in request.POST:
        call_out.record_answer(recipient=recipient, is_coming=False)
    return live_views.acknowledge() if live_views.is_background_write(request) else redirect("plans:board", number)


def _format_board_summary(board: board.Board) -> str:
    tally = board.tally
    text = _("%(done)s done out of %(total)s") % {"done": tally.done, "total": tally.total - tally.dropped}
    return text + (_(", %(late)s late") % {"late": tally.late_open} if tally.late_open else "") + "."


def _build_static_board_context(request: HttpRequest, activation: Activation, is_staff: bool) -> dict[str, Any]:
    can_run = activation_rules.can_run(activation, request.user)
    return {
        "runs": can_run,
        "conducts": can_run and activation.situation.nature == Nature.EXERCISE,
        "is_staff": is_staff,
        "left": queries.get_scenario_history(activation.scenario, activation) if is_staff else None,
    }


@require_http_methods(["GET", "HEAD", "POST"])
@current_user.require_sign_in
def end_activation(request: HttpRequest, number: int) -> HttpResponseBase:
    """End an activation, dropping the selected open tasks, then redirect to the debrief form."""
    activation = get_managed_activation(request, number)
    if activation.ended_at is not None:
        return redirect("plans:debrief", activation.pk)
    open_tasks = list(tasks_queries.list_situation_tasks(activation.situation).open())
    is_exercise = activation.situation.nature == Nature.EXERCISE
    form = EndActivationForm(form_actions.get_post_data(request), tasks=open_tasks, is_exercise=is_exercise)
    user = current_user.get_member(request)
    if form_actions.run_form_action(
        form, lambda: activations.end_activation(activation=activation, user=user, **form.cleaned_data)
    ):
        messages.success(request, _("It has ended. Write its debrief while everybody remembers."))
        return redirect("plans:debrief_write", activation.pk)
    context = {"activation": activation, "plan": activation.scenario.plan, "form": form, "left": open_tasks}
    context["to_call"] = [
        each
        for each in activation.recipients.select_related("user", "email")
        if each.needs_call and not (each.is_notified or each.reply)
    ]
    return render_activation_page(request, "end", context, status=form_actions.get_form_status(form))


@require_safe
@never_cache
def debrief_detail(request: HttpRequest, number: int) -> HttpResponseBase:
    """Show a debrief with the activation's statistics. Public once it has been published."""
    activation = _get_activation_or_404(request, number)
    activation_rules.check_read_debrief(activation, request.user)
    activation_figures = board.compute_stats(activation)
    is_staff = rules.is_staff(activation.scenario.plan, request.user)
    context = {
        "activation": activation,
        "plan": activation.scenario.plan,
        "debrief": getattr(activation, "debrief", None),
        "counted": activation_figures,
        "figure": charts.build_outcome_chart(activation_figures) if activation_figures.tally.total else None,
        "runs": activation_rules.can_run(activation, request.user),
        "is_staff": is_staff,
        "open_count": tasks_queries.list_situation_tasks(activation.situation).open().count() if is_staff else 0,
        "played_injects": list(reversed(board.list_played(activation))) if is_staff else [],
    }
    return render_activation_page(request, "debrief", context)


@require_http_methods(["GET", "HEAD", "POST"])
@current_user.require_sign_in
def edit_debrief(request: HttpRequest, number: int) -> HttpResponseBase:
    """Edit a debrief, with the activation's statistics next to the form."""
    activation = get_managed_activation(request, number)
    if activation.ended_at is None:
        messages.error(request, _("End the activation first: the debrief looks back on it."))
        return redirect("plans:end", activation.pk)
    form = DebriefForm(form_actions.get_post_data(request), debrief=getattr(activation, "debrief", None))
    if form_actions.run_form_action(form, lambda: _save_debrief(request, activation, form)):
        messages.success(request, _("The debrief is written."))
        return redirect("plans:debrief", activation.pk)
    activation_figures = board.compute_stats(activation)
    context = {
        "activation": activation,
        "plan": activation.scenario.plan,
        "form": form,
        "counted": activation_figures,
        "figure": charts.build_outcome_chart(activation_figures) if activation_figures.tally.total else None,
    }
    return render_activation_page(request, "debrief_form", context, status=form_actions.get_form_status(form))


def _save_debrief(request: HttpRequest, activation: Activation, form: DebriefForm) -> None:
    user, data = current_user.get_member(request), form.cleaned_data
    activations.save_debrief(activation=activation, user=user, seen=data["seen"], **form.get_debrief_fields())
    activations.set_debrief_public(activation=activation, user=user, is_open=data["is_open"])


@require_safe
@current_user.require_sign_in
def blank_debrief(request: HttpRequest, number: int) -> HttpResponseBase:
    """Show a printable blank debrief form, with roles and timings for a half-day meeting."""
    activation = _get_activation_or_404(request, number)
    activation_rules.check_follow(activation, request.user)
    activation_figures = board.compute_stats(activation)
    context = {"activation": activation, "plan": activation.scenario.plan, "counted": activation_figures}
    return render_activation_page(request, "debrief_empty", context)


def get_staff_plan(request: HttpRequest, slug: str, *, must_manage: bool = False) -> Plan:
    """Return the plan; the user must be on its staff or, with `must_manage`, manage it."""
    plan = get_object_or_404(Plan.objects.select_related("territory"), slug=slug)
    (rules.check_manage if must_manage else rules.check_staff)(plan, request.user)
    layout.set_nearest_page_context(request, plan.territory)
    return plan


def get_scenario_or_404(plan: Plan, number: int) -> Scenario:
    return or_404(Scenario.objects.filter(plan=plan, pk=number).select_related("plan__territory", "template").first())


def _get_activation_or_404(request: HttpRequest, number: int) -> Activation:
    """Return the activation and set its situation's layout, which gives exercises a ribbon and watermark."""
    activation = or_404(board.find_activation(number))
    layout.set_page_context(
        request, territories_queries.find_nearest_open(activation.scenario.plan.territory), activation.situation
    )
    return activation


def get_managed_activation(request: HttpRequest, number: int) -> Activation:
    activation = _get_activation_or_404(request, number)
    activation_rules.check_run(activation, request.user)
    return activation


def render_activation_page(
    request: HttpRequest, template: str, context: dict[str, Any], *, status: int = 200
) -> HttpResponse:
    return render(request, f"plans/active/{template}.html", context, status=status)
