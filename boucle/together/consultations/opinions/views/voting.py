"""Vote on an opinion map, one statement at a time."""

from typing import Any

from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import redirect, render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_POST

from boucle.foundation.core import text
from boucle.foundation.core.fields import IdField, LineField
from boucle.foundation.core.forms import ButtonForm
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.together.consultations.ballots.actions import answers
from boucle.together.consultations.ballots.views import base
from boucle.together.consultations.enums import Access
from boucle.together.consultations.models import Item, Participant
from boucle.together.consultations.opinions import actions, queries
from boucle.together.consultations.views import layout


class StatementVoteForm(ButtonForm):
    item = IdField()
    value = LineField()
    back = LineField()


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
@base.participant_required
def vote_on_statement(request: HttpRequest, participant: Participant, code: str) -> HttpResponseBase:
    """Show a statement and record a vote on it. An htmx request gets the next statement as a fragment."""
    if request.method != "POST":
        return _render_statement(request, participant, code)
    data = StatementVoteForm.parse(request)
    item = Item.objects.filter(consultation=participant.consultation, number=data["item"]).first()
    error_message = _cast_vote_or_get_error(participant, item, data["value"])
    if error_message:
        return _render_statement(request, participant, code, message=error_message, status=422)
    if data["back"]:
        return redirect("consultations:votes", code)
    if request.headers.get("HX-Request"):
        return _render_statement(request, participant, code)
    return redirect("consultations:vote", code)


def _cast_vote_or_get_error(participant: Participant, item: Item | None, value: str) -> str:
    if item is None:
        return str(base.NOT_ASKED_ERROR)
    try:
        actions.cast_vote(participant=participant, item=item, value=value or "?")
    except NotAllowedError as error:
        return str(error)
    return ""


def _render_statement(
    request: HttpRequest, participant: Participant, code: str, *, message: str = "", status: int = 200
) -> HttpResponse:
    is_partial = bool(request.headers.get("HX-Request"))
    consultation = (
        participant.consultation if is_partial else layout.set_page_context(request, participant.consultation)
    )  # a fragment has no layout
    queue = queries.build_voting_queue(participant)
    ahead = [{"number": item.number, "text": text.apply_french_spacing(item.text)} for item in queue.ahead]
    context: dict[str, Any] = {
        "row": consultation,
        "code": code,
        "queue": queue,
        "error_message": message,
        "ahead": ahead,
    }
    context |= {"may_vote": base.accepts_votes(consultation), "is_invited": consultation.access != Access.PUBLIC}
    template = "consultations/participate/vote_one.html" if is_partial else "consultations/participate/vote.html"
    return render(request, template, context, status=200 if is_partial else status)


@never_cache
@require_http_methods(["GET", "HEAD"])
@base.participant_required
def own_vote_list(request: HttpRequest, participant: Participant, code: str) -> HttpResponseBase:
    """List the participant's votes so that they can change one."""
    consultation = layout.set_page_context(request, participant.consultation)
    context = {
        "row": consultation,
        "code": code,
        "own": queries.list_own_votes(participant),
        "may_change": base.accepts_votes(consultation),
    }
    return render(request, "consultations/participate/votes.html", context)


@never_cache
@require_POST
@base.participant_required
def stop_voting(request: HttpRequest, participant: Participant, code: str) -> HttpResponseBase:
    """Mark the participant as finished, which stops reminders."""
    try:
        answers.finish_voting(participant=participant, code=code)
    except NotAllowedError as error:
        return base.render_overview(request, participant, code, message=str(error), status=409)
    return redirect("consultations:take_part", code)
