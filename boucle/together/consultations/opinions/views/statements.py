"""Submit a statement for moderation and follow it through its private link."""

from typing import Any

from django.http import Http404, HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_safe

from boucle.foundation.core import form_pages, page_cache
from boucle.foundation.core.errors import ThrottledError
from boucle.foundation.lifecycle import queries as lifecycle_queries
from boucle.foundation.lifecycle.actions import ProposalResult
from boucle.foundation.lifecycle.enums import State
from boucle.together.consultations import actions as consultations_actions
from boucle.together.consultations import queries
from boucle.together.consultations.ballots.views import base
from boucle.together.consultations.models import Participant, Statement
from boucle.together.consultations.opinions import actions
from boucle.together.consultations.opinions.forms import StatementForm
from boucle.together.consultations.views import layout


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
@base.participant_required
def submit_statement(request: HttpRequest, participant: Participant, code: str) -> HttpResponseBase:
    """Submit a statement. After moderation it is put to all participants."""
    consultation = layout.set_page_context(request, participant.consultation)
    context = {"row": consultation, "code": code}

    def save(data: dict[str, Any]) -> ProposalResult:
        if not consultations_actions.consume_statement_quota(request):
            raise ThrottledError(_("Too many statements have come from your network this hour. Try again in an hour."))
        return actions.submit_statement(consultation=consultation, text=data["text"], form_key=data["key"])

    def render_receipt(submission: ProposalResult) -> HttpResponse:
        follow_url = reverse("consultations:follow_statement", args=[submission.secret]) if submission.secret else ""
        receipt = {
            "text": submission.contribution.title,
            "state": submission.contribution.state,
            "follow_url": follow_url,
        }
        return render(request, "consultations/participate/statement_submitted.html", context | receipt)

    return form_pages.form_page(
        request,
        StatementForm,
        save=save,
        next_url=render_receipt,
        error_field="text",
        template="consultations/participate/submit_statement.html",
        get_context=lambda: context,
    )


@never_cache
@require_http_methods(["GET", "HEAD"])
def follow_statement(request: HttpRequest, secret: str) -> HttpResponseBase:
    """Show a statement's moderation status and reason to the holder of its private link."""
    contribution = lifecycle_queries.find_by_secret(secret)
    statement = getattr(contribution, "statement", None)
    consultation = (
        queries.select_consultations().filter(pk=statement.consultation_id).first() if statement is not None else None
    )
    if contribution is None or consultation is None:
        raise Http404
    layout.set_page_context(request, consultation)
    context = {
        "row": consultation,
        "statement": contribution,
        "last": lifecycle_queries.get_last_transition(contribution),
    }
    return page_cache.mark_private(render(request, "consultations/participate/follow.html", context))


@require_safe
def redirect_to_consultation(request: HttpRequest, reference: str) -> HttpResponseBase:
    """Redirect from a published statement to its consultation."""
    statements = Statement.objects.select_related("consultation__contribution").filter(
        contribution__reference=reference, contribution__state=State.PUBLISHED
    )
    statement = get_object_or_404(statements)
    return redirect("consultations:consultation", statement.consultation.contribution.reference)
