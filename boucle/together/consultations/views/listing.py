"""Public list of a territory's consultations."""

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.views.decorators.http import require_safe

from boucle.foundation.core import page_cache
from boucle.foundation.situations.views import layout
from boucle.together.consultations import queries
from boucle.together.consultations.ideas import queries as ideas_queries
from boucle.together.consultations.surveys import queries as surveys_queries

MAX_LISTED = 200


@require_safe
def consultation_list(request: HttpRequest, slug: str) -> HttpResponse:
    """List a territory's running and closed consultations."""
    territory = layout.enter_group(request, slug)
    consultations = queries.list_with_open_rounds(queries.list_public(territory), MAX_LISTED)
    running = [consultation for consultation in consultations if not consultation.is_over]
    over = [consultation for consultation in consultations if consultation.is_over]
    context = {
        "place": territory,
        "running": running,
        "over": over,
        "calls": ideas_queries.list_budgets(territory).filter(opened_at=None),
        "surveys": surveys_queries.list_surveys(territory).exclude(published_at=None),
    }
    return page_cache.mark_public(render(request, "consultations/list.html", context), territory)
