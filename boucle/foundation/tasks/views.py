"""Task list, detail and status changes, for members and for contacts with a private link."""

from collections.abc import Callable
from datetime import timedelta
from typing import Any
from uuid import UUID

from django.contrib import messages
from django.core.paginator import Paginator
from django.db import transaction
from django.db.models import QuerySet
from django.http import Http404, HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods

from boucle.foundation.accounts.models import User
from boucle.foundation.accounts.views import current_user
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core import attachments, clock, form_pages, page_cache, restores
from boucle.foundation.core.shortcuts import clean_next_url, or_404
from boucle.foundation.lifecycle import queries as lifecycle_queries
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.live import views as live_views
from boucle.foundation.situations.views import layout
from boucle.foundation.tasks import actions, events, queries, rules
from boucle.foundation.tasks.enums import TaskStatus
from boucle.foundation.tasks.forms import AssignForm, CommandForm, EvidenceForm, ReasonForm
from boucle.foundation.tasks.models import Task

RECENT_PERIOD = timedelta(days=14)
PAGE_SIZE = 100
ENDED_PAGE_SIZE = 20
FORM_CONTEXT_KEYS: dict[type, str] = {EvidenceForm: "evidence", ReasonForm: "reason", AssignForm: "give"}
TaskAction = Callable[[Task, User, dict[str, Any]], object]

TASK_ACTIONS: dict[str, TaskAction] = {
    "begin": lambda task, user, data: actions.start_task(task=task, by=user, note=data.get("evidence", "")),
    "finish": lambda task, user, data: actions.finish_task(task=task, by=user, evidence=data.get("evidence", "")),
    "drop": lambda task, user, data: actions.drop_task(task=task, by=user, reason=data["reason"]),
    "reopen": lambda task, user, data: actions.reopen_task(task=task, by=user),
    "take": lambda task, user, data: actions.assign_task(task=task, by=user, to=user, note=data.get("evidence", "")),
    "give": lambda task, user, data: actions.assign_task(task=task, by=user, to=data["to"]),
}


@member_view("GET")
def task_list(request: MemberRequest) -> HttpResponse:
    """List the user's tasks, and the unclaimed role tasks of their territories."""
    user = request.user
    ended = queries.list_ended_by(user, clock.now() - RECENT_PERIOD)
    context = {
        "own": Paginator(queries.list_user_tasks(user), PAGE_SIZE).get_page(request.GET.get("page")),
        "waiting": Paginator(queries.list_unclaimed_tasks(user), PAGE_SIZE).get_page(request.GET.get("waiting")),
        "ended": Paginator(ended, ENDED_PAGE_SIZE).get_page(request.GET.get("ended")),
        "now": clock.now(),
    }
    return render(request, "tasks/mine.html", context)


@member_view("GET")
def task_detail(request: MemberRequest, uid: UUID) -> HttpResponse:
    """Show a task and its history."""
    task = _get_visible_task_or_404(request, uid)
    return _render_task(request, task)


@member_view("POST")
def update_task(request: MemberRequest, uid: UUID) -> HttpResponseBase:
    """Start, finish, drop, reopen or assign a task, then redirect back."""
    task = _get_visible_task_or_404(request, uid)
    command = CommandForm.parse(request)
    _forward_alarming_note(request, task, command, request.user)
    action = command["do"]
    next_url = _get_redirect_url(request, task, command["next"])
    if action not in TASK_ACTIONS:
        messages.error(request, _("Unknown command: go back to the task and try again."))
        return redirect(next_url)
    form = _build_action_form(action, task, request.POST)
    if form is not None and not form.is_valid():
        return _render_task(request, task, form)
    user = request.user
    try:
        with transaction.atomic():
            # On an ended task, check the version only to reopen it. Other actions cannot change its status.
            if command["seen"] and (task.is_open or action == "reopen"):
                actions.check_unchanged(task=task, by=user, seen=command["seen"])
            TASK_ACTIONS[action](task, user, form.cleaned_data if form else {})
            if action == "finish":
                events.finish_posted.send(Task, task=task, user=user, data=request.POST)
    except rules.TaskChangedError as error:
        messages.error(request, str(error))
        response = _render_task(request, task, form)
        response.status_code = form_pages.STATUS_CONFLICT
        return response
    except NotAllowedError as error:
        if live_views.is_background_write(request):
            return live_views.acknowledge(str(error))
        messages.error(request, str(error))
    return live_views.acknowledge() if live_views.is_background_write(request) else redirect(next_url)


@member_view("POST")
def upload_evidence(request: MemberRequest, uid: UUID) -> HttpResponseBase:
    """Attach photos or documents to a task."""
    task = _get_visible_task_or_404(request, uid)
    user = request.user

    def attach() -> None:
        actions.attach_evidence(task=task, by=user, files=attachments.clean_uploads(request.FILES.getlist("files")))

    form_pages.run_with_message(request, _("Your changes are saved."), attach)
    return redirect("tasks:task", uid)


@member_view("GET")
def download_evidence(request: MemberRequest, uid: UUID, number: int) -> HttpResponse:
    """Serve a task's evidence file: a re-encoded image inline, anything else as a download."""
    file = or_404(_get_visible_task_or_404(request, uid).files.filter(pk=number).first())
    return attachments.build_file_response(attachments.Attachment(file.name, file.type, bytes(file.content)))


@require_http_methods(["GET", "HEAD", "POST"])
@never_cache
def contact_task_list(request: HttpRequest, token: str) -> HttpResponseBase:
    """List the tasks of a contact without an account, who can start or finish them."""
    contact = queries.find_contact_by_token(token)
    if contact is None:
        return page_cache.mark_private(layout.render_page(request, "tasks/unknown.html", {}, status=404))
    if request.method == "POST":
        return answer_task(request, queries.list_contact_tasks(contact), contact)
    if team_path := queries.find_team_path(contact):
        return redirect(team_path)
    tasks = list(queries.list_contact_tasks(contact))
    if tasks:
        # Prefer a real task's situation for the layout. An exercise's layout has a banner saying that nothing is real.
        real = (
            task for task in tasks if task.situation is None or not layout.is_exercise_or_test(task.situation.nature)
        )
        first = next(real, tasks[0])
        layout.set_page_context(request, first.territory, first.situation)
    context = {"contact": contact, "tasks": tasks, "open": sum(task.is_open for task in tasks), "now": clock.now()}
    return page_cache.mark_private(layout.render_page(request, "tasks/entrusted.html", context))


def answer_task(request: HttpRequest, tasks: QuerySet[Task], contact: Contact | None) -> HttpResponse:
    """Start, finish or decline one of `tasks` through a private link: a contact's, or a team's if `contact` is None."""
    command = CommandForm.parse(request)
    task = tasks.filter(pk=command["task"]).first()
    if task is None and restores.get_restored_to():
        raise Http404  # so that the phone keeps the answer
    action = command["do"]
    note = command["evidence"]
    target = TaskStatus.DONE if action == "finish" else TaskStatus.UNDER_WAY
    error = ""
    try:
        if task is None:
            raise NotAllowedError(_("Unknown command: go back to the task and try again."))
        if action != "fail" or not task.is_open:  # `report_failure` forwards the note itself
            _forward_alarming_note(request, task, command)
        if action == "fail":
            actions.report_failure(task=task, contact=contact, note=note)
        else:
            actions.update_status_as_contact(task=task, contact=contact, target=target, evidence=note)
        if action == "finish":
            events.finish_posted.send(Task, task=task, user=None, data=request.POST)
    except NotAllowedError as denied:
        error = str(denied)
    if live_views.is_background_write(request):
        return live_views.acknowledge(error)
    if error:
        messages.error(request, error)
    elif action == "fail":
        messages.warning(request, _("Recorded: the task stays open. If anyone is in danger, call 112 now."))
    elif target == TaskStatus.DONE:
        messages.success(request, _("It is done: thank you."))
    else:
        messages.success(request, _("The coordinators can see that you are handling it."))
    return redirect(request.path)


def _forward_alarming_note(request: HttpRequest, task: Task, command: dict[str, Any], by: User | None = None) -> None:
    if actions.forward_alarming_note(task=task, note=command["evidence"] or command["reason"], by=by):
        messages.warning(request, _("If anyone is in danger, call 112 now. Your note is passed to the crisis room."))


def _build_action_form(action: str, task: Task, data: Any = None) -> Any:
    if action == "drop":
        return ReasonForm(data)
    if action == "give":
        return AssignForm(data, people=queries.list_possible_owners(task), initial={"to": task.owner_id})
    has_evidence = data is None or bool(data.get("evidence", "").strip())
    return EvidenceForm(data) if action in ("finish", "begin", "take") and has_evidence else None


def _render_task(request: HttpRequest, task: Task, rejected_form: Any = None) -> HttpResponse:
    """Render a task's page. `rejected_form` replaces the blank form of its class, so that the user's input stays."""
    user = current_user.get_member(request)
    context = {
        "task": task,
        "steps": list(task.steps.select_related("by", "owner").order_by("number")),
        "files": list(task.files.defer("content")),
        "origin_url": lifecycle_queries.build_detail_path(task.origin.kind, task.origin.reference)
        if task.origin
        else "",
        "may_do": rules.can_perform(task, user),
        "may_drop": rules.can_drop(task, user),
        "may_take": task.is_open and task.owner_id != user.pk and rules.can_act_for_role(task, user),
        "may_give": rules.is_owner(task, user) or rules.can_manage(task, user),
        "evidence": _build_action_form("finish", task),
        "reason": _build_action_form("drop", task),
        "give": _build_action_form("give", task),
    }
    if not context["may_do"]:
        current_user.mark_if_read_only(request, task.territory_id)
    if rejected_form is None:
        return render(request, "tasks/task.html", context)
    key = FORM_CONTEXT_KEYS[type(rejected_form)]
    return render(
        request, "tasks/task.html", {**context, key: rejected_form, "rejected": key}, status=form_pages.STATUS_INVALID
    )


def _get_visible_task_or_404(request: HttpRequest, uid: UUID) -> Task:
    task = or_404(queries.list_tasks().filter(uid=uid).first())
    rules.check_see(task, request.user)
    layout.set_page_context(request, task.territory, task.situation)
    return task


def _get_redirect_url(request: HttpRequest, task: Task, url: str) -> str:
    return clean_next_url(request, url, reverse("tasks:task", args=[task.uid]))
