"""The page that starts a crisis."""

from django.http import HttpRequest, HttpResponseBase
from django.shortcuts import redirect, render

from boucle.commons.moderation.views import situation_context
from boucle.during.crisis.views import staff_view
from boucle.during.crisis.workspace import queries
from boucle.during.crisis.workspace.actions import start
from boucle.during.crisis.workspace.forms import StartForm
from boucle.foundation.core import form_pages
from boucle.foundation.sms import queries as sms_queries


@staff_view("GET", "POST")
def start_crisis(request: HttpRequest, slug: str) -> HttpResponseBase:
    """Start a real crisis or an exercise, with or without a scenario, then open its workspace."""
    territory, user = situation_context.require_coordinator(request, slug)
    form = StartForm(
        form_pages.get_post_data(request),
        territory=territory,
        scenarios=queries.list_scenarios(territory, user),
        initial={name: request.GET.get(name, "") for name in ("event", "nature")},
    )
    same = None
    status = form_pages.get_form_status(form)
    if form.is_valid():
        try:
            situation = start.start_crisis(territory=territory, user=user, draft=form.build_draft())
        except start.SameCrisisError as error:
            same = error.situation
            status = form_pages.STATUS_CONFLICT
        else:
            return redirect("crisis:board", situation.pk)
    running = list(queries.select_running(territory))
    context = {
        "form": form,
        "same": same,
        "running": running,
        "joinable": [each for each in running if start.can_join(user, each)],
        "has_sms_gateway": sms_queries.has_gateway(),
    }
    return render(request, "crisis/workspace/start.html", context, status=status)
