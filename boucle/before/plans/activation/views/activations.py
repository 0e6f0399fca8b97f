"""Views for an activation's board, ending and debrief."""

from typing import Any

from django.forms import BaseForm
from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import get_object_or_404, redirect, render
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_safe

from boucle.before.plans import rules
from boucle.before.plans.activation import board, charts, duties, queries
from boucle.before.plans.activation import rules as activation_rules
from boucle.before.plans.activation.actions import activations, call_out
from boucle.before.plans.activation.forms import EndActivationForm
from boucle.before.plans.models import Activation, Plan, Scenario
from boucle.before.plans.printing.documents import build_debrief_agenda
from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.enums import Right
from boucle.foundation.accounts.views import current_user
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core import form_pages
from boucle.foundation.core.params import parse_int
from boucle.foundation.core.shortcuts import or_404
from boucle.foundation.live import views as live_views
from boucle.foundation.situations.models import Situation
from boucle.foundation.situations.views import layout


@member_view("GET")
def board_detail(request: MemberRequest, number: int) -> HttpResponseBase:
    """Show an activation's tasks by role. `?role=` filters them; htmx requests get only the live fragment."""
    activation = _get_activation_or_404(request, number)
    is_staff = activation_rules.is_staff(activation, request.user)
    if is_staff:
        current_user.mark_if_read_only(request, activation.situation.territory_id)
    else:
        activation_rules.check_follow(activation, request.user)
    return render_board(request, activation.situation, activation, is_staff=is_staff)


def render_board(
    request: HttpRequest,
    situation: Situation,
    activation: Activation | None,
    *,
    is_staff: bool,
    task_form: BaseForm | None = None,
) -> HttpResponse:
    """Render the board of a situation's tasks and call-out answers. Pass a bound `task_form` to show its errors."""
    context = _build_live_board_context(request, situation, activation, is_staff)
    if request.headers.get("HX-Request"):
        return render_activation_page(request, "board_live", context)
    scenario = activation.scenario if activation else None
    context |= {
        "can_run": accounts_rules.can_coordinate(request.user, situation.territory_id),
        "can_add": accounts_rules.can(request.user, Right.OPERATE, territory_id=situation.territory_id, theme_id=None),
        "can_play_injects": scenario is not None
        and activation is not None
        and activation_rules.is_playable(activation),
        "history": queries.get_scenario_history(scenario, activation) if scenario and is_staff else None,
        "task_form": task_form,
    }
    return render_activation_page(
        request, "board", context, status=form_pages.get_form_status(task_form) if task_form else 200
    )


def _build_live_board_context(
    request: HttpRequest, situation: Situation, activation: Activation | None, is_staff: bool
) -> dict[str, Any]:
    user = current_user.get_member(request)
    role = request.GET.get("role", "").strip()
    is_partner = not is_staff and activation is not None and activation_rules.is_partner(activation, user)
    shown = board.build_board(situation, user, is_staff=is_staff, is_partner=is_partner, role=role)
    shows_calls = is_staff and activation is not None and activation.ended_at is None
    people = (
        activations.read_recipients_and_log_access(activation=activation, reader=user)
        if activation and shows_calls
        else []
    )
    show = request.GET.get("show", "")
    own_roles = {name for each in people if each.user_id == user.pk for name in each.roles}
    role_cards = duties.list_role_cards(situation.pk) if own_roles else []
    return {
        "situation": situation,
        "activation": activation,
        "plan": activation.plan if activation else None,
        "role_cards": duties.select_cards(role_cards, own_roles),
        "board": shown,
        "lanes": board.select_lanes(shown, own_roles, show=show),
        "shows_finished": show == "finished",
        "shows_late": show == "late",
        "finished_count": shown.tally.done + shown.tally.dropped,
        "role": role,
        "near_roles": [name for name in shown.roles if name in own_roles or name.lower() == role.lower()],
        "here": request.get_full_path(),
        "now": shown.now,
        "lede": _format_board_summary(shown),
        "unreached": board.find_unreached_roles(shown, people) if shows_calls else [],
        "planned_roles": duties.select_planned_roles(situation.pk),
        "to_call": [each for each in people if each.needs_call and (not role or role in each.roles)],
        "others": [] if role else [each for each in people if not each.needs_call],
        "roll_call": board.count_roll_call(people),
        "notified_count": sum(each.is_notified for each in people),
        "recipient_count": len(people),
    }


@member_view("POST")
def mark_reached(request: MemberRequest, number: int) -> HttpResponseBase:
    """Mark a person as reached by phone or as unavailable, or clear that mark."""
    activation = _get_activation_or_404(request, number)
    activation_rules.check_staff(activation, request.user)
    recipient = get_object_or_404(activation.recipients, pk=parse_int(request.GET.get("recipient"), 0))
    if "unavailable" not in request.POST:  # staff may know that without reaching them
        activations.set_reached(recipient=recipient, user=request.user, is_reached="undo" not in request.POST)
    if "unavailable" in request.POST or "available" in request.POST:
        call_out.record_answer(recipient=recipient, is_coming="available" in request.POST)
    return live_views.acknowledge() if live_views.is_background_write(request) else redirect("plans:board", number)


def _format_board_summary(board: board.Board) -> str:
    tally = board.tally
    text = _("%(done)s done out of %(total)s") % {"done": tally.done, "total": tally.total}
    return text + (_(", %(late)s late") % {"late": tally.late_open} if tally.late_open else "") + "."


@member_view("GET", "POST")
def end_activation(request: MemberRequest, number: int) -> HttpResponseBase:
    """End the activation on POST, dropping the chosen tasks. Then redirect to the debrief or the closing page."""
    activation = get_managed_activation(request, number)
    form = EndActivationForm(request.POST)
    situation = activation.situation
    user = request.user
    if request.method == "POST" and form.is_valid():
        form_pages.run_with_message(
            request, "", lambda: activations.end_activation(activation=activation, user=user, **form.cleaned_data)
        )
        activation.refresh_from_db()
    if activation.ended_at is not None or situation.is_closed:
        return redirect("crisis:debrief", situation.pk)
    return redirect("moderation:situation_close", situation.territory.slug, situation.slug)


@require_safe
@never_cache
def debrief_detail(request: HttpRequest, number: int) -> HttpResponseBase:
    """Show a published debrief to the public. Staff who cannot enter the crisis room also read it here."""
    activation = _get_activation_or_404(request, number)
    activation_rules.check_read_debrief(activation, request.user)
    is_published = hasattr(activation, "debrief") and activation.debrief.is_open
    if not is_published and accounts_rules.can(
        request.user, Right.SEE, territory_id=activation.situation.territory_id, theme_id=None
    ):
        return redirect("crisis:debrief", activation.situation_id)
    context = build_debrief_context(activation, is_staff=activation_rules.is_staff(activation, request.user))
    return render_activation_page(request, "debrief", context)


def build_debrief_context(activation: Activation, *, is_staff: bool) -> dict[str, Any]:
    stats = board.compute_stats(activation)
    return {
        "activation": activation,
        "plan": activation.plan,
        "debrief": getattr(activation, "debrief", None),
        "stats": stats,
        "figure": charts.build_outcome_chart(stats) if stats.tally.total else None,
        "is_staff": is_staff,
        "played_injects": list(reversed(board.list_played(activation.situation))) if is_staff else [],
    }


@member_view("GET", "POST")
def edit_debrief(request: MemberRequest, number: int) -> HttpResponseBase:
    """Redirect to the crisis room's debrief page, preserving the method and any posted data."""
    return redirect("crisis:debrief", get_managed_activation(request, number).situation_id, preserve_request=True)


@member_view("GET")
def blank_debrief(request: MemberRequest, number: int) -> HttpResponseBase:
    """Show a printable blank debrief form, with roles and timings for a half-day meeting."""
    activation = _get_activation_or_404(request, number)
    activation_rules.check_follow(activation, request.user)
    stats = board.compute_stats(activation)
    context = {"activation": activation, "plan": activation.plan, "stats": stats, "agenda": build_debrief_agenda()}
    return render_activation_page(request, "debrief_empty", context)


def get_staff_plan(request: HttpRequest, slug: str, *, must_manage: bool = False) -> Plan:
    """Return the plan if the user is on its staff. With `must_manage`, the user must also manage the plan."""
    plan = get_object_or_404(Plan.objects.select_related("territory"), slug=slug)
    (rules.check_manage if must_manage else rules.check_staff)(plan, request.user)
    layout.set_page_territory(request, plan.territory)
    return plan


def get_scenario_or_404(plan: Plan, number: int) -> Scenario:
    return or_404(Scenario.objects.filter(plan=plan, pk=number).select_related("plan__territory", "template").first())


def _get_activation_or_404(request: HttpRequest, number: int) -> Activation:
    """Return the activation or raise Http404, and set the page context that marks an exercise as such."""
    activation = or_404(board.find_activation(number))
    layout.set_page_context(request, activation.situation.territory, activation.situation)
    return activation


def get_managed_activation(request: HttpRequest, number: int) -> Activation:
    activation = _get_activation_or_404(request, number)
    activation_rules.check_run(activation, request.user)
    return activation


def render_activation_page(
    request: HttpRequest, template: str, context: dict[str, Any], *, status: int = 200
) -> HttpResponse:
    return render(request, f"plans/active/{template}.html", context, status=status)
