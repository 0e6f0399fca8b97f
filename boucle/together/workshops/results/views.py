"""Public workshop pages, the report and downloads."""

from typing import Any

from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from boucle.before.plans import queries as plans_queries
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core import csv_writer, downloads, form_pages, page_cache
from boucle.foundation.core.shortcuts import build_shared_url
from boucle.foundation.documents.responses import send_document
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.situations.views import layout
from boucle.together.workshops import rules
from boucle.together.workshops.enums import Stage, StepType
from boucle.together.workshops.models import Photo, Workshop
from boucle.together.workshops.results import exports, printouts, queries, report
from boucle.together.workshops.results.result import Result, StepResult
from boucle.together.workshops.steps import programme
from boucle.together.workshops.steps.access import get_facilitated_or_404
from boucle.together.workshops.steps.actions import workshop as steps_workshop
from boucle.together.workshops.steps.board import load_board


@require_safe
def workshop_list(request: HttpRequest, slug: str) -> HttpResponse:
    """List a territory's workshops."""
    territory = layout.enter_group(request, slug)
    workshops = list(queries.list_public(territory))
    plans = plans_queries.list_territory_plans(layout.get_request_territory(request))
    context = {"place": territory, "workshops": workshops, "plans": [each for each in plans if each.is_public]}
    return page_cache.mark_public(render(request, "workshops/results/list.html", context), territory)


@require_safe
def workshop_detail(request: HttpRequest, reference: str) -> HttpResponse:
    """Show a workshop's date and steps, or its report once published."""
    workshop = _get_published_or_404(request, reference)
    context = (
        _build_report_context(workshop)
        if workshop.has_public_report
        else {"slots": programme.list_slots(load_board(workshop))}
    )
    return render(request, "workshops/results/workshop.html", {"workshop": workshop, **context})


@member_view("GET", "POST")
def preview_report(request: MemberRequest, reference: str) -> HttpResponse:
    """Preview the public report, and publish or withdraw it."""
    workshop, user = get_facilitated_or_404(request, reference)
    if request.method == "POST":
        is_public = "publish" in request.POST
        message = _("The report is public.") if is_public else _("The report is private.")
        form_pages.run_with_message(
            request,
            message,
            lambda: steps_workshop.set_report_public(workshop=workshop, user=user, is_public=is_public),
        )
        return redirect("workshops:lead", reference)
    context = {"workshop": workshop, "is_preview": True, **_build_report_context(workshop)}
    return render(request, "workshops/results/workshop.html", context)


def _build_report_context(workshop: Workshop) -> dict[str, Any]:
    result = Result(load_board(workshop))
    return {
        "blocks": report.build_report(result),
        "exported_cards": [card for card in result.board.cards.values() if not card.is_aside],
    }


def _get_published_or_404(request: HttpRequest, reference: str) -> Workshop:
    workshop = queries.find_workshop(reference)
    if workshop is None or workshop.contribution.state not in (State.PUBLISHED, State.ARCHIVED):
        raise Http404
    layout.set_page_territory(request, workshop.contribution.territory)
    return workshop


def _load_visible_result(request: HttpRequest, reference: str, *, is_private: bool = False) -> Result:
    workshop = queries.find_workshop(reference)
    if workshop is None:
        raise Http404
    if (
        is_private
        or not workshop.has_public_report
        or workshop.contribution.state not in (State.PUBLISHED, State.ARCHIVED)
    ):
        rules.check_facilitate(workshop, request.user)
    return Result(load_board(workshop))


def _get_step_result_or_404(result: Result, number: int) -> StepResult:
    step = result.board.find_step(number)
    if step is None:
        raise Http404
    return StepResult(result.board, step)


def _build_join_url(request: HttpRequest, result: Result) -> str:
    return build_shared_url(request, reverse("workshops:take_part", args=[result.board.workshop.code]))


def _attachment_response(content: bytes, content_type: str, name: str) -> HttpResponse:
    response = HttpResponse(content, content_type=content_type)
    return page_cache.mark_private(downloads.as_file(response, name))


@require_safe
def download_csv(request: HttpRequest, reference: str) -> HttpResponse:
    """Download a workshop's cards as CSV."""
    result = _load_visible_result(request, reference)
    content = exports.render_cards_csv(result, with_aside=rules.can_facilitate(result.board.workshop, request.user))
    return _attachment_response(content, csv_writer.CONTENT_TYPE, "cards.csv")


@require_safe
def download_votes(request: HttpRequest, reference: str) -> HttpResponse:
    """Download the results of a workshop's votes and placements as CSV."""
    content = exports.render_votes_csv(_load_visible_result(request, reference))
    return _attachment_response(content, csv_writer.CONTENT_TYPE, "votes.csv")


@require_safe
def download_json(request: HttpRequest, reference: str) -> HttpResponse:
    """Download a workshop's cards, votes and tables as JSON."""
    result = _load_visible_result(request, reference)
    content = exports.render_cards_json(result, with_aside=rules.can_facilitate(result.board.workshop, request.user))
    return _attachment_response(content, "application/json", "cards.json")


@require_safe
def download_board(request: HttpRequest, reference: str, number: int) -> HttpResponse:
    """Download a step's board as PDF."""
    result = _get_step_result_or_404(_load_visible_result(request, reference), number)
    return page_cache.mark_private(send_document(printouts.build_board(result), f"board-{number}", is_attachment=True))


@require_safe
def download_ballots(request: HttpRequest, reference: str, number: int) -> HttpResponse:
    """Download paper ballots for a dot vote as PDF. Facilitators only."""
    result = _load_visible_result(request, reference, is_private=True)
    vote = _get_step_result_or_404(result, number)
    if vote.step.type != StepType.DOTS:
        raise Http404
    content = printouts.render_ballots_pdf(vote, _build_join_url(request, result))
    return _attachment_response(content, "application/pdf", f"ballots-{number}.pdf")


@require_safe
def download_report(request: HttpRequest, reference: str, form: str) -> HttpResponse:
    """Download a workshop's report as PDF, docx or ODT."""
    result = _load_visible_result(request, reference)
    url = build_shared_url(request, reverse("workshops:workshop", args=[reference]))
    return page_cache.mark_private(
        send_document(report.build_document(result, url), "report", form, is_attachment=True)
    )


@require_safe
def photo_detail(request: HttpRequest, reference: str, key: str) -> HttpResponse:
    """Serve a photo of a paper board, or an image of a model sheet."""
    photos = Photo.objects.filter(step__workshop__contribution__reference=reference, key=key).exclude(
        card__is_aside=True
    )
    # While the workshop is open, model sheet images need no login: their URL holds a hash that cannot be guessed.
    photo = photos.filter(card__isnull=False, step__workshop__stage=Stage.OPEN).first()
    if photo is None:
        _load_visible_result(request, reference)
        photo = photos.first()
    if photo is None:
        raise Http404
    return page_cache.mark_private(HttpResponse(bytes(photo.image), content_type="image/webp"))


@require_safe
def download_kit(request: HttpRequest, reference: str) -> HttpResponse:
    """Download the agenda and blank cards as PDF. Facilitators only."""
    result = _load_visible_result(request, reference, is_private=True)  # the kit includes private notes
    return _attachment_response(
        printouts.render_kit_pdf(result, _build_join_url(request, result)), "application/pdf", "kit.pdf"
    )
