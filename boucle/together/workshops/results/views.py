"""What everybody reads of a workshop: when and where, its steps; afterwards its report and its files."""

from typing import Any

from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods, require_safe

from boucle.foundation.core import csv_writer, downloads, ready
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.lifecycle.views import attempts
from boucle.foundation.situations import queries as situations
from boucle.foundation.situations.views import standing
from boucle.together.workshops import rules
from boucle.together.workshops.enums import Way
from boucle.together.workshops.models import Photo, Workshop
from boucle.together.workshops.results import document, files, paper, public, report
from boucle.together.workshops.steps import actions
from boucle.together.workshops.steps.board import Board, read_board
from boucle.together.workshops.steps.views import find_facilitated, for_facilitator

MOST = 200


@require_safe
def show_workshops(request: HttpRequest, slug: str) -> HttpResponse:
    place = standing.open_territory(slug)
    standing.stand(request, place, situations.current(place))
    workshops = list(public.list_public(place)[:MOST])
    return ready.public(render(request, "workshops/results/list.html", {"place": place, "workshops": workshops}), place)


@require_safe
def show_workshop(request: HttpRequest, reference: str) -> HttpResponse:
    """Its date and steps; its report once the facilitator has published it."""
    workshop = find_published_or_404(request, reference)
    context = _build_report_context(workshop) if workshop.has_public_report else {"steps": workshop.steps.all()}
    return render(request, "workshops/results/workshop.html", {"workshop": workshop, **context})


@require_http_methods(["GET", "HEAD", "POST"])
@for_facilitator
def preview_report(request: HttpRequest, reference: str) -> HttpResponse:
    """The report as the public would see it, with the choice to publish or withdraw it."""
    workshop, user = find_facilitated(request, reference)
    if request.method == "POST":
        is_public = "publish" in request.POST
        message = _("The report is public.") if is_public else _("The report is private.")
        attempts.act(
            request, message, lambda: actions.set_report_public(workshop=workshop, user=user, is_public=is_public)
        )
        return redirect("workshops:lead", reference)
    context = {"workshop": workshop, "is_preview": True, **_build_report_context(workshop)}
    return render(request, "workshops/results/workshop.html", context)


def _build_report_context(workshop: Workshop) -> dict[str, Any]:
    board = read_board(workshop)
    return {
        "shows_report": True,
        "exported_cards": [card for card in board.cards.values() if not card.is_aside],
        "photos": Photo.objects.filter(step__workshop=workshop).defer("image"),
        "projects": report.list_projects(board),
        "told": report.list_told_steps(board),
    }


def find_published_or_404(request: HttpRequest, reference: str) -> Workshop:
    workshop = public.find_workshop(reference)
    if workshop is None or workshop.contribution.state not in (State.PUBLISHED, State.ARCHIVED):
        raise Http404
    standing.dress(request, workshop.contribution.territory)
    return workshop


def read_own_board(request: HttpRequest, reference: str) -> Board:
    """Of a workshop whose report is public, or that one facilitates."""
    workshop = public.find_workshop(reference)
    if workshop is None:
        raise Http404
    if not workshop.has_public_report or workshop.contribution.state not in (State.PUBLISHED, State.ARCHIVED):
        rules.check_facilitate(workshop, request.user)
    whole = read_board(workshop)
    if not rules.can_facilitate(workshop, request.user):  # what was set aside is nobody else's
        whole.cards = {number: card for number, card in whole.cards.items() if not card.is_aside}
    return whole


def answer_file(content: bytes, kind: str, name: str) -> HttpResponse:
    response = HttpResponse(content, content_type=kind)
    return ready.private(downloads.as_file(response, name))


@require_safe
def give_csv(request: HttpRequest, reference: str) -> HttpResponse:
    return answer_file(files.write_cards_csv(read_own_board(request, reference)), csv_writer.CONTENT_TYPE, "cards.csv")


@require_safe
def give_json(request: HttpRequest, reference: str) -> HttpResponse:
    return answer_file(files.write_cards_json(read_own_board(request, reference)), "application/json", "cards.json")


@require_safe
def give_board(request: HttpRequest, reference: str, number: int) -> HttpResponse:
    whole = read_own_board(request, reference)
    step = whole.step(number)
    if step is None:
        raise Http404
    return answer_file(paper.print_board(whole, step), "application/pdf", f"board-{number}.pdf")


@require_safe
def give_ballots(request: HttpRequest, reference: str, number: int) -> HttpResponse:
    whole = read_own_board(request, reference)
    step = whole.step(number)
    if step is None or step.way != Way.DOTS:
        raise Http404
    rules.check_facilitate(whole.workshop, request.user)
    address = request.build_absolute_uri(reverse("workshops:take_part", args=[whole.workshop.code]))
    return answer_file(paper.print_ballots(whole, step, address), "application/pdf", f"ballots-{number}.pdf")


@require_safe
def give_report(request: HttpRequest, reference: str, form: str) -> HttpResponse:
    whole = read_own_board(request, reference)
    address = request.build_absolute_uri(reverse("workshops:workshop", args=[reference]))
    if form == "pdf":
        return answer_file(document.write_pdf(whole, address), "application/pdf", "report.pdf")
    return answer_file(document.write_odt(whole, address), "application/vnd.oasis.opendocument.text", "report.odt")


@require_safe
def give_photo(request: HttpRequest, reference: str, key: str) -> HttpResponse:
    workshop = read_own_board(request, reference).workshop
    photo = Photo.objects.filter(step__workshop=workshop, key=key).first()
    if photo is None:
        raise Http404
    return ready.private(HttpResponse(bytes(photo.image), content_type="image/webp"))


@require_safe
def give_kit(request: HttpRequest, reference: str) -> HttpResponse:
    whole = read_own_board(request, reference)
    rules.check_facilitate(whole.workshop, request.user)  # its hints and its code are for them
    address = request.build_absolute_uri(reverse("workshops:take_part", args=[whole.workshop.code]))
    return answer_file(paper.print_kit(whole, address), "application/pdf", "kit.pdf")
