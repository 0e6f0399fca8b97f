"""A member's tasks; one task with its story; what is done to it, in one tap; what was entrusted by a letter."""

from collections.abc import Callable
from datetime import timedelta
from typing import Any
from uuid import UUID

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.http import Http404, HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import redirect, render
from django.urls import NoReverseMatch, reverse
from django.utils.http import url_has_allowed_host_and_scheme
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from boucle.foundation.accounts.models import User
from boucle.foundation.accounts.views import who
from boucle.foundation.core import clock, ready
from boucle.foundation.lifecycle import registry
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.lifecycle.rules import NotPossible
from boucle.foundation.live import views as live
from boucle.foundation.situations.views import standing
from boucle.foundation.tasks import actions, engine, queries, rules
from boucle.foundation.tasks.enums import Standing
from boucle.foundation.tasks.forms import EvidenceForm, GiveForm, ReasonForm
from boucle.foundation.tasks.models import Task

REFUSED = 422
LATELY = timedelta(days=14)
SHOWN = 200
Move = Callable[[Task, User, dict[str, Any]], object]

MOVES: dict[str, Move] = {
    "begin": lambda task, user, said: actions.begin(task=task, by=user),
    "finish": lambda task, user, said: actions.finish(task=task, by=user, evidence=said.get("evidence", "")),
    "drop": lambda task, user, said: actions.drop_task(task=task, by=user, reason=said["reason"]),
    "reopen": lambda task, user, said: actions.reopen(task=task, by=user),
    "take": lambda task, user, said: actions.give(task=task, by=user, to=user),
    "give": lambda task, user, said: actions.give(task=task, by=user, to=said["to"]),
}


@require_safe
@never_cache
@login_required
def mine(request: HttpRequest) -> HttpResponse:
    """What the person who is signed in has to do, and what waits for whoever fills a role where they are."""
    user = who.member(request)
    context = {
        "own": list(queries.of(user)[:SHOWN]),
        "waiting": list(queries.for_roles(user)[:SHOWN]),
        "ended": list(queries.done_by(user, clock.now() - LATELY)[:20]),
        "now": clock.now(),
    }
    return render(request, "tasks/mine.html", context)


@require_safe
@never_cache
@login_required
def show_task(request: HttpRequest, uid: UUID) -> HttpResponse:
    """One task: what is to be done, by whom, by when, and its story."""
    task = find_readable_task(request, uid)
    return render_task(request, task)


@require_POST
@never_cache
@login_required
def move(request: HttpRequest, uid: UUID) -> HttpResponseBase:
    """Begins, ticks, drops, reopens or gives a task, then goes back to where the button was."""
    task = find_readable_task(request, uid)
    wanted = request.POST.get("do", "")
    if wanted not in MOVES:
        messages.error(request, _("This button is not known: go back to the task and try again."))
        return redirect(back(request, task))
    form = form_of(wanted, task, request.POST)
    if form is not None and not form.is_valid():
        return render_task(request, task, form, wanted)
    try:
        MOVES[wanted](task, who.member(request), form.cleaned_data if form else {})
    except NotPossible as refusal:
        if live.is_background_write(request):
            return live.acknowledge(str(refusal))
        messages.error(request, str(refusal))
    return live.acknowledge() if live.is_background_write(request) else redirect(back(request, task))


@require_http_methods(["GET", "HEAD", "POST"])
@never_cache
def entrusted(request: HttpRequest, token: str) -> HttpResponseBase:
    """What a letter gave to somebody who has no account: they say that they are on it, or that it is done."""
    contact = queries.by_token(token)
    if contact is None:
        return ready.private(standing.render_page(request, "tasks/unknown.html", {}, status=404))
    if request.method == "POST":
        return _answer_task(request, contact)
    tasks = list(queries.entrusted_to(contact)[:SHOWN])
    if tasks:
        # The exercise ribbon says that nothing on the page is real, so any real task decides the layout.
        real = (task for task in tasks if task.situation is None or not standing.is_trial(task.situation.nature))
        first = next(real, tasks[0])
        standing.stand(request, first.territory, first.situation)
    context = {"tasks": tasks, "open": sum(task.is_open for task in tasks), "now": clock.now()}
    return ready.private(standing.render_page(request, "tasks/entrusted.html", context))


def _answer_task(request: HttpRequest, contact: Contact) -> HttpResponse:
    task = queries.entrusted_to(contact).filter(pk__in=list_typed_number(request.POST.get("task", ""))).first()
    target = Standing.DONE if request.POST.get("do") == "finish" else Standing.UNDER_WAY
    error = ""
    try:
        if task is None:
            raise NotPossible(_("This button is not known: go back to the task and try again."))
        actions.answer_task(task=task, contact=contact, target=target, evidence=request.POST.get("evidence", ""))
    except NotPossible as refusal:
        error = str(refusal)
    if live.is_background_write(request):
        return live.acknowledge(error)
    if error:
        messages.error(request, error)
    elif target == Standing.DONE:
        messages.success(request, _("It is done: thank you."))
    else:
        messages.success(request, _("Those who coordinate see that you are on it."))
    return redirect(request.path)


def list_typed_number(typed: str) -> list[int]:
    return [int(typed)] if typed.isdecimal() and len(typed) < 16 else []


def form_of(wanted: str, task: Task, data: Any = None) -> Any:
    """A tick on a phone asks for nothing; a tick from the task's page brings its evidence, if there is some."""
    if wanted == "drop":
        return ReasonForm(data)
    if wanted == "give":
        return GiveForm(data, people=queries.select_possible_owners(task), initial={"to": task.owner_id})
    is_told = data is None or bool(data.get("evidence", "").strip())
    return EvidenceForm(data) if wanted == "finish" and is_told else None


def render_task(request: HttpRequest, task: Task, wrong: Any = None, wanted: str = "") -> HttpResponse:
    user = who.member(request)
    context = {
        "task": task,
        "steps": list(queries.steps(task)),
        "is_late": engine.is_late(task, clock.now()),
        "origin_url": find_origin_page(task),
        "may_do": rules.can_do(task, user),
        "may_drop": rules.can_drop(task, user),
        "may_take": task.is_open and task.owner_id != user.pk and rules.fills_role(task, user),
        "may_give": rules.is_owner(task, user) or rules.can_direct(task, user),
        "evidence": form_of("finish", task),
        "reason": form_of("drop", task),
        "give": form_of("give", task),
    }
    if wrong is not None:
        context[{"finish": "evidence", "drop": "reason"}.get(wanted, "give")] = wrong
    return render(
        request, "tasks/task.html", {**context, "wrong": wanted}, status=REFUSED if wrong is not None else 200
    )


def find_readable_task(request: HttpRequest, uid: UUID) -> Task:
    """Raises Http404 for none, PermissionDenied for whoever may not read it. Its frame says whether all is exercise."""
    task = queries.by_uid(uid)
    if task is None:
        raise Http404
    rules.check_see(task, request.user)
    standing.stand(request, task.territory, task.situation)
    return task


def back(request: HttpRequest, task: Task) -> str:
    """The page whose button it was, if it is one of ours."""
    wanted = request.POST.get("next", "")
    is_ours = url_has_allowed_host_and_scheme(wanted, {request.get_host()}, require_https=request.is_secure())
    return wanted if wanted and is_ours else reverse("tasks:task", args=[task.uid])


def find_origin_page(task: Task) -> str:
    """The page of what it comes from, if its kind has one."""
    if task.origin is None:
        return ""
    try:
        return reverse(registry.kind(task.origin.kind).url_name, args=[task.origin.reference])
    except NoReverseMatch:
        return ""
