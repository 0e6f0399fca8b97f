"""An activation by page: the board, its end, its debrief."""

from typing import Any

from django.contrib import messages
from django.http import Http404, HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import get_object_or_404, redirect, render
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from boucle.before.plans import rules
from boucle.before.plans import views as plans_views
from boucle.before.plans.activation import actions as activation_actions
from boucle.before.plans.activation import board as activation_board
from boucle.before.plans.activation import pictures, scenarios
from boucle.before.plans.activation import rules as activation_rules
from boucle.before.plans.activation.forms import DebriefForm, EndForm
from boucle.before.plans.models import Activation, Plan, Scenario
from boucle.foundation.accounts.views import who
from boucle.foundation.lifecycle.views import attempts
from boucle.foundation.live import views as live
from boucle.foundation.situations.enums import Nature
from boucle.foundation.situations.views import standing
from boucle.foundation.tasks import queries as tasks
from boucle.foundation.tasks.enums import OPEN
from boucle.foundation.territories import queries as territories


@require_safe
@plans_views.require_sign_in
def show_board(request: HttpRequest, number: int) -> HttpResponseBase:
    """Who does what, by role; the address keeps the role that was chosen. To a script it gives the part that moves."""
    activation = find_activation(request, number)
    plan, user = activation.scenario.plan, who.member(request)
    is_staff = rules.is_staff(plan, user)
    if not is_staff:
        activation_rules.check_follow(activation, user)
    role = request.GET.get("role", "").strip()
    context = describe_live_board(request, activation, role, is_staff)
    if request.headers.get("HX-Request"):
        return render_activation_page(request, "board_live", context)
    return render_activation_page(request, "board", context | describe_past_uses(request, activation, is_staff))


def describe_live_board(request: HttpRequest, activation: Activation, role: str, is_staff: bool) -> dict[str, Any]:
    shown = activation_board.build_board(activation, who.member(request), is_staff=is_staff, role=role)
    shows_calls = is_staff and activation.ended_at is None
    people = (
        activation_actions.read_recipients(activation=activation, reader=who.member(request)) if shows_calls else []
    )
    return {
        "activation": activation,
        "plan": activation.scenario.plan,
        "board": shown,
        "role": role,
        "here": request.get_full_path(),
        "now": shown.now,
        "lede": summarise_board(shown),
        "figure": pictures.draw_progress(shown) if shown.tally.total else None,
        "unreached": activation_board.list_unreached_roles(shown, people) if shows_calls else [],
        "to_call": [each for each in people if each.needs_call and (not role or role in each.roles)],
        "others": [] if role else [each for each in people if not each.needs_call],
        "notified_count": sum(each.is_notified for each in people),
        "recipient_count": len(people),
    }


@require_POST
@plans_views.require_sign_in
def mark_reached(request: HttpRequest, number: int) -> HttpResponseBase:
    """Records that a person was notified of the activation by phone, or undoes it."""
    activation = find_activation(request, number)
    rules.check_staff(activation.scenario.plan, request.user)
    key = request.GET.get("recipient", "")
    recipient = get_object_or_404(activation.recipients, pk=int(key[:18]) if key.isdecimal() else 0)
    activation_actions.set_reached(recipient=recipient, user=who.member(request), is_reached="undo" not in request.POST)
    return live.acknowledge() if live.is_background_write(request) else redirect("plans:board", number)


def summarise_board(shown: activation_board.Board) -> str:
    tally = shown.tally
    sentence = _("%(done)s done out of %(total)s") % {"done": tally.done, "total": tally.total - tally.dropped}
    return sentence + (_(", %(late)s late") % {"late": tally.late_open} if tally.late_open else "") + "."


def describe_past_uses(request: HttpRequest, activation: Activation, is_staff: bool) -> dict[str, Any]:
    """What does not move while it runs: what the last uses left, for the staff."""
    runs = activation_rules.can_run(activation, request.user)
    return {
        "runs": runs,
        "conducts": runs and activation.situation.nature == Nature.EXERCISE,
        "is_staff": is_staff,
        "left": scenarios.gather_past_uses(activation.scenario, activation) if is_staff else None,
    }


@require_http_methods(["GET", "HEAD", "POST"])
@plans_views.require_sign_in
def end_one_activation(request: HttpRequest, number: int) -> HttpResponseBase:
    """Ends an activation: what is left is dropped or stays open, task by task; then its debrief is asked for."""
    activation = find_own_activation(request, number)
    if activation.ended_at is not None:
        return redirect("plans:debrief", activation.pk)
    left = list(tasks.of_situation(activation.situation).filter(standing__in=OPEN))
    is_exercise = activation.situation.nature == Nature.EXERCISE
    form = EndForm(attempts.typed(request), tasks=left, is_exercise=is_exercise)
    if attempts.attempt(form, lambda: finish_activation(request, activation, form.cleaned_data)):
        messages.success(request, _("It has ended. Write its debrief while everybody remembers."))
        return redirect("plans:debrief_write", activation.pk)
    context = {"activation": activation, "plan": activation.scenario.plan, "form": form, "left": left}
    context["to_call"] = [each for each in activation.recipients.select_related("user", "email") if each.needs_call]
    return render_activation_page(request, "end", context, status=attempts.status_of(form))


def finish_activation(request: HttpRequest, activation: Activation, data: dict[str, Any]) -> None:
    dropped = [int(each) for each in data["dropped"]]
    activation_actions.end_activation(
        activation=activation, user=who.member(request), dropped=dropped, reason=data["reason"]
    )


@require_safe
@never_cache
def show_debrief(request: HttpRequest, number: int) -> HttpResponseBase:
    """What was expected, what happened, why, what next; beside it, what the rows say. Public once it was opened."""
    activation = find_activation(request, number)
    activation_rules.check_read_debrief(activation, request.user)
    activation_figures = activation_board.count_activation(activation)
    is_staff = rules.is_staff(activation.scenario.plan, request.user)
    context = {
        "activation": activation,
        "plan": activation.scenario.plan,
        "debrief": getattr(activation, "debrief", None),
        "counted": activation_figures,
        "figure": pictures.draw_outcome(activation_figures) if activation_figures.tally.total else None,
        "runs": activation_rules.can_run(activation, request.user),
        "is_staff": is_staff,
        "open_count": tasks.of_situation(activation.situation).filter(standing__in=OPEN).count() if is_staff else 0,
        "heard": list(reversed(activation_board.list_played(activation))) if is_staff else [],
    }
    return render_activation_page(request, "debrief", context)


@require_http_methods(["GET", "HEAD", "POST"])
@plans_views.require_sign_in
def edit_debrief(request: HttpRequest, number: int) -> HttpResponseBase:
    """The form of a debrief, beside the figures of the activation."""
    activation = find_own_activation(request, number)
    if activation.ended_at is None:
        messages.error(request, _("End the activation first: the debrief looks back on it."))
        return redirect("plans:end", activation.pk)
    form = DebriefForm(attempts.typed(request), debrief=getattr(activation, "debrief", None))
    if attempts.attempt(form, lambda: save_debrief(request, activation, form)):
        messages.success(request, _("The debrief is written."))
        return redirect("plans:debrief", activation.pk)
    activation_figures = activation_board.count_activation(activation)
    context = {
        "activation": activation,
        "plan": activation.scenario.plan,
        "form": form,
        "counted": activation_figures,
        "figure": pictures.draw_outcome(activation_figures) if activation_figures.tally.total else None,
    }
    return render_activation_page(request, "debrief_form", context, status=attempts.status_of(form))


def save_debrief(request: HttpRequest, activation: Activation, form: DebriefForm) -> None:
    user, data = who.member(request), form.cleaned_data
    activation_actions.write_debrief(activation=activation, user=user, seen=data["seen"], **form.fields_of_debrief())
    activation_actions.open_debrief(activation=activation, user=user, is_open=data["is_open"])


@require_safe
@plans_views.require_sign_in
def show_empty_debrief(request: HttpRequest, number: int) -> HttpResponseBase:
    """The form on paper, empty, with who does what and for how long: half a day in a room."""
    activation = find_activation(request, number)
    activation_rules.check_follow(activation, request.user)
    activation_figures = activation_board.count_activation(activation)
    context = {"activation": activation, "plan": activation.scenario.plan, "counted": activation_figures}
    return render_activation_page(request, "debrief_empty", context)


def find_plan(request: HttpRequest, slug: str, *, is_kept: bool = False) -> Plan:
    """Raises Http404 for none, PermissionDenied for whoever is not of its staff (with `is_kept`: does not keep it)."""
    plan = Plan.objects.select_related("territory").filter(slug=slug).first()
    if plan is None:
        raise Http404
    if is_kept:
        rules.check_keep(plan, request.user)
    else:
        rules.check_staff(plan, request.user)
    standing.dress(request, plan.territory)
    return plan


def find_scenario(plan: Plan, number: int) -> Scenario:
    scenario = scenarios.find_scenario(plan, number)
    if scenario is None:
        raise Http404
    return scenario


def find_activation(request: HttpRequest, number: int) -> Activation:
    """Raises Http404 for none. The frame is the situation's: an exercise brings its ribbon and its watermark."""
    activation = activation_board.find_activation(number)
    if activation is None:
        raise Http404
    standing.stand(request, territories.open_around(activation.scenario.plan.territory), activation.situation)
    return activation


def find_own_activation(request: HttpRequest, number: int) -> Activation:
    """Raises PermissionDenied for whoever does not keep the plan."""
    activation = find_activation(request, number)
    activation_rules.check_run(activation, request.user)
    return activation


def render_activation_page(
    request: HttpRequest, template: str, context: dict[str, Any], *, status: int = 200
) -> HttpResponse:
    return render(request, f"plans/active/{template}.html", context, status=status)
