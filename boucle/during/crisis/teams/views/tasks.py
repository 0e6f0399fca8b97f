"""The tasks page of a workspace."""

from typing import Any

from django.contrib import messages
from django.http import HttpRequest, HttpResponseBase
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.before.plans.activation.views.activations import render_board
from boucle.during.crisis.teams.actions import tasks
from boucle.during.crisis.teams.forms import TaskForm
from boucle.during.crisis.teams.views import feedback
from boucle.during.crisis.views import RoomContext, room_view
from boucle.foundation.core import form_pages
from boucle.foundation.core.params import parse_int


@room_view("GET", "POST")
def task_board(request: HttpRequest, ctx: RoomContext) -> HttpResponseBase:
    """Show a crisis's tasks and roll call, or add a task. `?again=<id>` prefills the form from a declined task."""
    situation = ctx.room.situation
    again = parse_int(request.GET.get("again"), 0)
    refused = situation.tasks.filter(pk=again, is_refused=True).values("title", "place").first() if again else None
    form = TaskForm(form_pages.get_post_data(request), initial=refused or {})

    def add(_data: dict[str, Any]) -> None:
        task = tasks.add_task(room=ctx.room, user=ctx.user, draft=form.build_draft(situation.territory), role=ctx.role)
        messages.success(request, _("Task assigned: %(title)s") % {"title": task.title})
        feedback.flash_task_reach(request, task)

    return form_pages.form_page(
        request,
        form,
        save=add,
        next_url=reverse("crisis:tasks", args=[ctx.room.pk]),
        render_form=lambda: render_board(
            request, situation, getattr(situation, "activation", None), is_staff=True, task_form=form
        ),
    )
