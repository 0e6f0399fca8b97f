"""Answer one question per page, submit the ballot, download a receipt or leave the panel."""

from typing import Any

from django.http import Http404, HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import redirect, render
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_POST

from boucle.foundation.core import downloads
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.together.consultations.ballots import forms, queries, validators
from boucle.together.consultations.ballots.actions import answers
from boucle.together.consultations.ballots.views import participant, receipts
from boucle.together.consultations.delphi import charts
from boucle.together.consultations.delphi import feedback as delphi_feedback
from boucle.together.consultations.enums import ItemType
from boucle.together.consultations.models import Participant
from boucle.together.consultations.panel import actions as panel_actions
from boucle.together.consultations.queries import lookups
from boucle.together.consultations.views import layout

HTTP_UNPROCESSABLE = 422
STATEMENT_TYPES = (ItemType.SCALE, ItemType.STATEMENT, ItemType.PROPOSAL)


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
@participant.participant_required
def answer_item(request: HttpRequest, voice: Participant, code: str, number: int) -> HttpResponseBase:
    """Show an item of the open round and save its answer. A POST redirects to the next unanswered item."""
    try:
        round_ = validators.require_open_round(lookups.find_open_round(voice.consultation))
    except NotAllowedError as error:
        return participant.render_overview(request, voice, code, message=str(error), status=409)
    progress = queries.load_progress(voice, round_)
    line = progress.line(number)
    if line is None:
        return participant.render_unknown_question(request, voice, code, number)
    if request.method != "POST":
        return _render_question(
            request, voice, code, progress, line, forms.build_answer_form(line.item, answer=line.answer)
        )
    form = forms.build_answer_form(line.item, request.POST, line.answer)
    if not form.is_valid():
        return _render_question(request, voice, code, progress, line, form, status=HTTP_UNPROCESSABLE)
    return _save_answer_from_form(request, voice, code, progress, line, form)


def _save_answer_from_form(
    request: HttpRequest,
    participant: Participant,
    code: str,
    progress: queries.BallotProgress,
    line: queries.BallotLine,
    form: forms.AnswerForm,
) -> HttpResponseBase:
    form_data = form.cleaned_data
    try:
        answers.save_answer(
            participant=participant,
            item=line.item,
            value=form_data["value"],
            reason=form_data.get("reason", ""),
            may_quote=form_data["may_quote"],
            round=progress.round,
        )
        if progress.is_one:
            answers.submit_ballot(participant=participant, code=code)
    except NotAllowedError as error:
        form.add_error(form.error_field, str(error))
        return _render_question(request, participant, code, progress, line, form, status=HTTP_UNPROCESSABLE)
    next_line = progress.next_unanswered(line.place)
    if next_line is None or progress.is_sent:
        return redirect("consultations:take_part", code)
    return redirect("consultations:answer", code, next_line.item.number)


def _render_question(
    request: HttpRequest,
    participant: Participant,
    code: str,
    progress: queries.BallotProgress,
    line: queries.BallotLine,
    form: forms.AnswerForm,
    *,
    status: int = 200,
) -> HttpResponse:
    feedback = delphi_feedback.find_feedback(progress.round, line.item, participant)
    if feedback is not None and request.method == "GET":
        answers.record_shown_feedback(
            participant=participant, round=progress.round, item=line.item, feedback=feedback.as_json()
        )
    context: dict[str, Any] = {
        "row": layout.set_page_context(request, participant.consultation),
        "code": code,
        "filled": progress,
        "line": line,
        "form": form,
        "feedback": feedback,
        "picture": charts.build_feedback_figure(feedback) if feedback and not feedback.is_born else None,
        "former": queries.find_previous_answer(participant, line.item, progress.round),
        "wrote": queries.list_own_source_answers(participant, line.item) if feedback and feedback.is_born else [],
        "is_statement": line.item.type in STATEMENT_TYPES,
        "is_one": progress.is_one,
        "share": round(100 * line.place / len(progress.lines)),
    }
    return render(request, "consultations/participate/item.html", context, status=status)


@never_cache
@require_POST
@participant.participant_required
def submit_ballot(request: HttpRequest, voice: Participant, code: str) -> HttpResponseBase:
    """Submit the participant's ballot for the open round."""
    try:
        answers.submit_ballot(participant=voice, code=code)
    except NotAllowedError as error:
        return participant.render_overview(request, voice, code, message=str(error), status=HTTP_UNPROCESSABLE)
    return redirect("consultations:take_part", code)


@never_cache
@require_http_methods(["GET", "HEAD"])
@participant.participant_required
def download_receipt(request: HttpRequest, voice: Participant, code: str, number: int) -> HttpResponseBase:
    """Download a ballot's receipt as text, with instructions to verify it."""
    ballot = next((ballot for ballot in queries.list_submitted_ballots(voice) if ballot.round.number == number), None)
    if ballot is None:
        raise Http404
    response = HttpResponse(
        receipts.format_receipt_text(voice.consultation, ballot), content_type="text/plain; charset=utf-8"
    )
    name = _("receipt-%(reference)s-round-%(number)s.txt")
    name %= {"reference": voice.consultation.contribution.reference, "number": number}
    return downloads.as_file(response, name)


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
@participant.participant_required
def leave_panel(request: HttpRequest, voice: Participant, code: str) -> HttpResponseBase:
    """Let a panellist opt out, after confirmation. 404 for participants who were not invited."""
    panellist = lookups.find_panellist_by_code(code)
    if panellist is None:
        raise Http404
    consultation = layout.set_page_context(request, voice.consultation)
    if request.method != "POST":
        return render(request, "consultations/participate/leave.html", {"row": consultation, "code": code})
    panel_actions.opt_out(panellist=panellist)
    return redirect("consultations:take_part", code)
