"""Results and report pages, dispatched by method."""

from collections.abc import Callable

from django.http import HttpRequest, HttpResponseBase
from django.shortcuts import redirect, render
from django.views.decorators.http import require_safe

from boucle.foundation.core import page_cache
from boucle.foundation.documents.responses import send_document
from boucle.together.consultations import queries
from boucle.together.consultations.budget.views import results
from boucle.together.consultations.delphi import views as delphi_views
from boucle.together.consultations.enums import Method
from boucle.together.consultations.models import Consultation
from boucle.together.consultations.opinions.views import results as opinions_results
from boucle.together.consultations.results import access, builders, report
from boucle.together.consultations.views import layout
from boucle.together.consultations.vote import views as vote_views

ResultsRenderer = Callable[[HttpRequest, Consultation], HttpResponseBase]
RENDERERS: dict[Method, ResultsRenderer] = {
    Method.DELPHI: delphi_views.render_delphi_results,
    Method.OPINIONS: opinions_results.render_opinion_map,
    Method.BUDGET: results.render_budget_results,
    Method.VOTE: vote_views.render_vote_results,
}


@require_safe
def results_detail(request: HttpRequest, reference: str) -> HttpResponseBase:
    """Show a consultation's results, or when they will be published."""
    consultation = layout.set_page_context(request, layout.get_public_or_404(reference))
    if consultation.method == Method.CONSENT:
        return redirect("consultations:consent", reference)
    if not access.can_read_results(consultation, request):
        return render(
            request,
            "consultations/results/hidden.html",
            {"row": consultation, "round": queries.find_open_round(consultation)},
        )
    response = RENDERERS[Method(consultation.method)](request, consultation)
    return response if access.are_results_public(consultation) else page_cache.mark_private(response)


@require_safe
def report_detail(request: HttpRequest, reference: str) -> HttpResponseBase:
    """Show a consultation's report and method checklist. Forbidden for an exercise or while results are hidden."""
    consultation = access.get_published_or_404(request, reference, *Method)
    try:
        content = builders.build_method_report(consultation)
    except report.NotReadyError:
        return redirect("consultations:results", reference)  # that page explains that the map is being computed
    context = {"row": consultation, "report": content}
    return page_cache.mark_public(
        render(request, "consultations/results/report.html", context), consultation.contribution.territory
    )


@require_safe
def download_report_pdf(request: HttpRequest, reference: str) -> HttpResponseBase:
    """Download the report as PDF."""
    try:
        content = report.build_document(
            builders.build_method_report(access.get_published_or_404(request, reference, *Method))
        )
    except report.NotReadyError:
        return access.retry_later_response()
    return send_document(content, f"{reference}-report")


@require_safe
def download_report_json(request: HttpRequest, reference: str) -> HttpResponseBase:
    """Download the report as JSON."""
    try:
        return access.json_response(
            report.serialize_report(
                builders.build_method_report(access.get_published_or_404(request, reference, *Method))
            )
        )
    except report.NotReadyError:
        return access.retry_later_response()
