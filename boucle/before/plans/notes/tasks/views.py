"""The pages on which a task is proposed, and on which a coordinator decides on it."""

from collections.abc import Callable
from typing import Any

from django.contrib import messages
from django.http import HttpResponse, HttpResponseBase
from django.shortcuts import render
from django.urls import reverse
from django.utils.text import Truncator
from django.utils.translation import gettext as _

from boucle.before.plans import rules
from boucle.before.plans.activation import queries as activation_queries
from boucle.before.plans.cards.engine import MAX_TITLE_LENGTH
from boucle.before.plans.models import Measure, Note, Plan, Scenario
from boucle.before.plans.notes.tasks import actions, queries
from boucle.before.plans.notes.tasks.forms import TaskForm
from boucle.before.plans.notes.tasks.queries import PlannedTask
from boucle.foundation.accounts.views.current_user import MemberRequest
from boucle.foundation.core import form_pages
from boucle.foundation.core.text import clean_line
from boucle.foundation.guard.forms import copy_with_value
from boucle.foundation.lifecycle.models import Contribution

NEW = "new"
DEFAULT_MINUTES = 60


def task_page(
    request: MemberRequest,
    *,
    plan: Plan,
    source: Contribution,
    addition: str,
    scenario: Scenario | None,
    on_created: Callable[[Contribution], object] | None,
    context: dict[str, Any],
) -> HttpResponseBase:
    """Word a new task, or the one whose id is `?task=`. With any other value, list the tasks to choose from."""
    choice = request.GET.get("task", NEW)
    measure = next((each for each in queries.select_measures(plan) if str(each.pk) == choice), None)
    context = {**context, "plan": plan, "is_task": True}
    if measure is None and choice != NEW:
        if request.method == "POST":
            messages.error(request, _("This task has changed since you opened this page. Check it, then apply again."))
        sections = activation_queries.list_measure_choices(plan)
        return render(request, "plans/work/choose_task.html", {**context, "sections": sections})
    task = queries.read_task(measure) if measure else _suggest_task(plan, addition, scenario)
    form = TaskForm(form_pages.get_post_data(request), plan=plan, task=task, seen=queries.get_version(measure))

    def propose(data: dict[str, Any]) -> Note:
        options = {name: data[name] for name in ("seen", "accept", "form_key")}
        options["on_created"] = on_created
        return actions.propose_task(
            plan=plan, user=request.user, source=source, task=form.get_task(), measure=measure, **options
        )

    return form_pages.form_page(
        request,
        form,
        save=propose,
        success=_format_success,
        next_url=context["back_url"],
        render_form=lambda: _render_form(request, form, plan, measure, "plans/work/propose_task.html", context),
    )


def _suggest_task(plan: Plan, addition: str, scenario: Scenario | None) -> PlannedTask:
    title = Truncator(clean_line(addition).removesuffix(".")).chars(MAX_TITLE_LENGTH)
    ticked = [scenario.pk] if scenario and scenario.plan_id == plan.pk else []
    return PlannedTask(title, minutes=DEFAULT_MINUTES, scenarios=ticked)


def decision_page(request: MemberRequest, note: Note) -> HttpResponseBase:
    """Show a proposed task, for a coordinator to amend and apply."""
    assert note.task is not None
    plan = note.section.plan
    measure = queries.find_changed_measure(note)
    context = {"note": note, "title": _("Decide on a proposal"), "lede": plan.name}
    posted = form_pages.get_post_data(request)
    form = TaskForm(posted, plan=plan, task=PlannedTask(**note.task), seen=queries.get_version(measure))
    return form_pages.form_page(
        request,
        form,
        save=lambda data: actions.accept_task(note=note, user=request.user, task=form.get_task(), seen=data["seen"]),
        success=_format_success,
        next_url=reverse("plans:note", args=[note.contribution.reference]),
        render_form=lambda: _render_form(request, form, plan, measure, "plans/work/accept_task.html", context),
    )


def _format_success(note: Note) -> str:
    if note.taken_into is None:
        return _("Your proposal is saved.")
    return _("The task is in the plan, for the next crisis. Print its role’s pack again.")


def _render_form(
    request: MemberRequest, form: TaskForm, plan: Plan, measure: Measure | None, template: str, context: dict[str, Any]
) -> HttpResponse:
    if form.is_bound:
        # The page shows the task as it is now, so that sending the form again is an informed choice.
        form.data = copy_with_value(form.data, "seen", queries.get_version(measure))
    context = {
        **context,
        "form": form,
        "measure": measure,
        "roles": queries.list_roles(plan),
        "may_apply": rules.can_manage(plan, request.user),
    }
    return render(request, template, context, status=form_pages.get_form_status(form))
