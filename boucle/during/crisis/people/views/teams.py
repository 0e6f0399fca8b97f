"""Send a team to a case, and take its news when the task is finished."""

from collections.abc import Mapping
from typing import Any

from django.contrib import messages
from django.http import HttpRequest, HttpResponseBase
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods

from boucle.during.cases import queries
from boucle.during.cases.enums import StatusSource
from boucle.during.cases.forms import bind_outcomes
from boucle.during.cases.models import Case
from boucle.during.crisis.people.actions import teams
from boucle.during.crisis.signals import queries as signals_queries
from boucle.during.crisis.signals.actions import outcomes
from boucle.during.crisis.team.forms import SendTeamForm
from boucle.during.crisis.team.queries import list_roles
from boucle.during.crisis.views import build_page_context, get_room_context, room_view
from boucle.during.mutual_aid.models import Need
from boucle.foundation.accounts.models import User
from boucle.foundation.core import params
from boucle.foundation.core.shortcuts import or_404
from boucle.foundation.lifecycle.views import form_actions
from boucle.foundation.tasks.models import Task


@require_http_methods(["GET", "HEAD", "POST"])
@room_view
def send_team(request: HttpRequest, number: int, pk: int) -> HttpResponseBase:
    """Send a team to a person, a household or an address of the list of people."""
    ctx = get_room_context(request, number)
    case = or_404(queries.select_roots(queries.select_known(ctx.room.situation).filter(pk=pk)).first())

    def save(data: dict[str, Any]) -> None:
        read_request = _find_read_request(request, case)
        last_read = params.parse_int(request.GET.get("read"), 0)
        signal = teams.send_team(
            case=case, room=ctx.room, user=ctx.user, read_request=read_request, last_read=last_read, **data
        )
        if not (signal.place or case.address):
            messages.warning(request, _("This task has no place. Add one to the signal: the team will be sent it."))

    return form_actions.form_page(
        request,
        SendTeamForm,
        form_options={"initial": {"title": _("Go and help: entry no. %(number)d") % {"number": case.pk}}},
        save=save,
        success=_("Your changes are saved."),
        next_url=reverse("crisis:party", args=[number, case.pk]),
        template="crisis/people/team.html",
        get_context=lambda: {**build_page_context(ctx), "case": case, "team_names": list_roles(ctx.room)},
    )


def _find_read_request(request: HttpRequest, case: Case) -> Need | None:
    """Return the request for help whose page led here, unless it has raised a new alarm since."""
    needs = Need.objects.filter(queries.match_group(case, "case__"))
    found = (each for each in needs if each.contribution.reference == request.GET.get("request"))
    return next((each for each in found if str(len(each.danger_text)) == request.GET.get("seen")), None)


def save_task_news(*, task: Task, user: User | None, data: Mapping[str, Any], **kwargs: Any) -> None:
    """Read the fields that the tag `task_outcomes` adds to a task's form. This receives `finish_posted`."""
    author: dict[str, Any] = {"user": user} if user else {"source": StatusSource.DOOR, "team": task.role}
    answers = bind_outcomes(data, signals_queries.select_task_cases(task), prefix=f"task{task.pk}")
    news = {each.case: report for each in answers if (report := each.build_report(**author))}
    outcomes.record_task_news(task=task, news=news)
