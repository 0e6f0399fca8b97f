"""Helpers shared by workshop views: workshop lookup, idempotency keys, dashboard URLs and the error page."""

from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import render
from django.urls import reverse

from boucle.foundation.accounts.models import User
from boucle.foundation.core import page_cache
from boucle.foundation.live import views as live_views
from boucle.foundation.situations.views import layout
from boucle.together.workshops import rules
from boucle.together.workshops.models import Step, Workshop
from boucle.together.workshops.people import actions as people_actions
from boucle.together.workshops.results import queries as results_queries
from boucle.together.workshops.steps.board import load_board


def get_facilitated_or_404(request: HttpRequest, reference: str) -> tuple[Workshop, User]:
    workshop = results_queries.find_workshop(reference)
    if workshop is None:
        raise Http404
    rules.check_facilitate(workshop, request.user)
    assert isinstance(request.user, User)
    layout.set_page_territory(request, workshop.contribution.territory)
    return workshop, request.user


def get_workshop_or_404(request: HttpRequest, code: str) -> Workshop:
    workshop = people_actions.find_workshop_by_code(code)
    if workshop is None:
        raise Http404
    if not live_views.is_background_write(request):  # background writes render no page
        layout.set_page_territory(request, workshop.contribution.territory)
    return workshop


def build_dashboard_url(workshop: Workshop, number: int) -> str:
    """Return the URL of the facilitator's dashboard for step `number`.

    If that step is under way, the URL has no step number, so that the page moves on when the next step starts.
    """
    board = load_board(Workshop.objects.get(pk=workshop.pk))
    step: Step | None = board.find_step(number)
    url = reverse("workshops:lead", args=[workshop.contribution.reference])
    if step is None or step == board.current:
        return url
    return f"{url}?table={step.table_id}" if board.is_current(step) else f"{url}?step={number}"


def render_refusal(request: HttpRequest, message: str, back_url: str) -> HttpResponse:
    """Render an error page that repeats the submitted text, so that the user can copy it."""
    text = request.POST.get("text") or request.POST.get("reason", "")
    context = {"error_message": message, "submitted_text": text, "back_url": back_url}
    return page_cache.mark_private(render(request, "workshops/people/error.html", context, status=422))
