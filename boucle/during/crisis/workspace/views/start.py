"""The page that starts a crisis."""

from django.http import HttpRequest, HttpResponseBase
from django.shortcuts import redirect, render

from boucle.before.plans.activation import queries as activation_queries
from boucle.commons.moderation.views import situation_context
from boucle.during.crisis.views import staff_view
from boucle.during.crisis.workspace import queries
from boucle.during.crisis.workspace.actions import start
from boucle.during.crisis.workspace.forms import StartForm
from boucle.foundation.accounts.models import User
from boucle.foundation.core import form_pages
from boucle.foundation.situations.models import Situation
from boucle.foundation.sms import queries as sms_queries


@staff_view("GET", "POST")
def start_crisis(request: HttpRequest, slug: str) -> HttpResponseBase:
    """Start a crisis, an exercise or a planned event, with or without a scenario, then open its workspace."""
    territory, user = situation_context.require_coordinator(request, slug)
    form = StartForm(
        form_pages.get_post_data(request),
        territory=territory,
        scenarios=queries.list_scenarios(territory, user),
        initial={name: request.GET.get(name, "") for name in ("event", "nature")},
    )
    running = list(queries.select_running(territory))
    template = "crisis/workspace/start.html"
    context = {
        "running": running,
        "joinable": [each for each in running if start.can_join(user, each)],
        "has_sms_gateway": sms_queries.has_gateway(),
        "history": activation_queries.get_scenario_history(scenario) if (scenario := form.find_scenario()) else None,
    }
    try:
        return form_pages.form_page(
            request,
            form,
            save=lambda _data: _save(form, user, running),
            next_url=lambda situation: redirect("crisis:board", situation.pk),
            template=template,
            get_context=lambda: context,
        )
    except start.SameCrisisError as error:
        question = {**context, "form": form, "same": error.situation, "joining": error.scenario}
        return render(request, template, question, status=form_pages.STATUS_CONFLICT)


def _save(form: StartForm, user: User, running: list[Situation]) -> Situation:
    if joined := next((each for each in running if each.pk == form.cleaned_data["joins"]), None):
        return start.join_crisis(situation=joined, user=user, draft=form.build_draft())
    return start.start_crisis(territory=form.territory, user=user, draft=form.build_draft())
