"""Public page of a consultation."""

from typing import Any

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.views.decorators.http import require_safe

from boucle.together.consultations import queries
from boucle.together.consultations.consent import process
from boucle.together.consultations.decisions import queries as decisions_queries
from boucle.together.consultations.enums import Method, Stage
from boucle.together.consultations.ideas import queries as ideas_queries
from boucle.together.consultations.models import Consultation
from boucle.together.consultations.setup import rule_text
from boucle.together.consultations.views import layout


@require_safe
def consultation_detail(request: HttpRequest, reference: str) -> HttpResponse:
    """Show a consultation's question, turnout, rule and decision."""
    consultation = layout.set_page_context(request, layout.get_public_or_404(reference))
    return render(request, "consultations/consultation.html", _build_context(consultation))


def _build_context(consultation: Consultation) -> dict[str, Any]:
    open_round = queries.find_open_round(consultation)
    return {
        "row": consultation,
        "round": open_round,
        "next_round": consultation.rounds.filter(opened_at=None, opens_at__isnull=False).order_by("number").first(),
        "turnout": queries.get_public_turnout(consultation),
        "lineages": queries.list_lineages(consultation),
        "rule": rule_text.describe_rule(consultation),
        "ends_at": queries.get_deadline(consultation, open_round),
        "asked": queries.count_current_items(consultation),
        "steps": process.list_steps(consultation) if consultation.method == Method.CONSENT else [],
        "has_results": consultation.is_over or not consultation.is_hidden,
        "is_decided": consultation.stage == Stage.DECIDED,
        "decision": decisions_queries.find_decision(consultation),
        "winners": ideas_queries.select_winners(consultation) if consultation.method == Method.BUDGET else [],
        "outcomes": decisions_queries.list_outcomes(consultation),
    }
