"""The results of a consultation and their report: one address for each, a page for each method."""

from collections.abc import Callable

from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import redirect, render
from django.views.decorators.http import require_safe

from boucle.foundation.core import downloads, ready
from boucle.together.consultations.budget import report as budget_report
from boucle.together.consultations.budget import views as budget_views
from boucle.together.consultations.consent import report as consent_report
from boucle.together.consultations.delphi import report as delphi_report
from boucle.together.consultations.delphi import views as delphi_views
from boucle.together.consultations.enums import Method
from boucle.together.consultations.models import Consultation
from boucle.together.consultations.opinions import report as opinions_report
from boucle.together.consultations.opinions import views
from boucle.together.consultations.queries import finding
from boucle.together.consultations.results import files, report
from boucle.together.consultations.results.report import Report
from boucle.together.consultations.views import frames
from boucle.together.consultations.vote import report as vote_report
from boucle.together.consultations.vote import views as vote_views

Page = Callable[[HttpRequest, Consultation], HttpResponseBase]
PAGES: dict[Method, Page] = {
    Method.DELPHI: delphi_views.show_delphi_results,
    Method.OPINIONS: views.show_opinion_map,
    Method.BUDGET: budget_views.show_budget_results,
    Method.VOTE: vote_views.show_vote_results,
}


@require_safe
def show_results(request: HttpRequest, reference: str) -> HttpResponseBase:
    """404 for what is not public; a page that says until when, while results are hidden."""
    consultation = frames.dress_consultation(request, frames.find_public_or_404(reference))
    if consultation.method == Method.CONSENT:
        return redirect("consultations:consent", reference)
    if not files.may_read(consultation, request):
        return say_not_yet(request, consultation)
    response = PAGES[Method(consultation.method)](request, consultation)
    return response if files.are_shown(consultation) else ready.private(response)


def say_not_yet(request: HttpRequest, consultation: Consultation) -> HttpResponse:
    """When the results come, and nothing of what they will be."""
    return render(
        request,
        "consultations/results/hidden.html",
        {"row": consultation, "round": finding.find_open_round(consultation)},
    )


BUILDERS: dict[Method, Callable[[Consultation], Report]] = {
    Method.DELPHI: delphi_report.write_delphi_report,
    Method.OPINIONS: opinions_report.write_opinions_report,
    Method.BUDGET: budget_report.write_budget_report,
    Method.CONSENT: consent_report.write_consent_report,
    Method.VOTE: vote_report.write_vote_report,
}


@require_safe
def show_report(request: HttpRequest, reference: str) -> HttpResponseBase:
    """What was asked, by which rule, what came out, and the checklist of the method; not for an exercise.

    Raises NotAllowed while results are hidden.
    """
    consultation = find_reported(request, reference)
    try:
        made = build_report(consultation)
    except report.NotReady:
        return redirect("consultations:results", reference)  # which says that it is being computed
    context = {"row": consultation, "report": made, "unsaid": report.say_missing()}
    return ready.public(
        render(request, "consultations/results/report.html", context), consultation.contribution.territory
    )


@require_safe
def download_report_pdf(request: HttpRequest, reference: str) -> HttpResponseBase:
    """The report, set to be printed."""
    try:
        made = report.print_report(build_report(find_reported(request, reference)))
    except report.NotReady:
        return files.ask_to_wait()
    response = HttpResponse(made, content_type="application/pdf")
    return downloads.as_file(response, f"{reference}-report.pdf", inline=True)


@require_safe
def download_report_json(request: HttpRequest, reference: str) -> HttpResponseBase:
    """The report, for programs."""
    try:
        return files.send_json(report.export_report(build_report(find_reported(request, reference))))
    except report.NotReady:
        return files.ask_to_wait()


def find_reported(request: HttpRequest, reference: str) -> Consultation:
    return files.find_published(request, reference, *Method)


def build_report(consultation: Consultation) -> Report:
    return BUILDERS[Method(consultation.method)](consultation)
