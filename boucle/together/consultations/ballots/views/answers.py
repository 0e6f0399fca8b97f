"""Answer one question per page, submit the ballot, download a receipt or leave the panel."""

from typing import Any

from django.http import Http404, HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_POST

from boucle.foundation.core import downloads, form_pages
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.together.consultations import queries as consultations_queries
from boucle.together.consultations.ballots import forms, queries, validators
from boucle.together.consultations.ballots.actions import answers
from boucle.together.consultations.ballots.views import base, receipts
from boucle.together.consultations.delphi import charts
from boucle.together.consultations.delphi import feedback as delphi_feedback
from boucle.together.consultations.enums import ItemType
from boucle.together.consultations.models import Participant
from boucle.together.consultations.panel import actions as panel_actions
from boucle.together.consultations.views import layout

STATEMENT_TYPES = (ItemType.SCALE, ItemType.STATEMENT, ItemType.PROPOSAL)


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
@base.participant_required
def answer_item(request: HttpRequest, participant: Participant, code: str, number: int) -> HttpResponseBase:
    """Show an item of the open round and save its answer. A POST redirects to the next unanswered item."""
    try:
        round_ = validators.require_open_round(consultations_queries.find_open_round(participant.consultation))
    except NotAllowedError as error:
        return base.render_overview(request, participant, code, message=str(error), status=409)
    progress = queries.load_progress(participant, round_)
    line = progress.find_line(number)
    if line is None:
        return base.render_unknown_question(request, participant, code, number)
    form = forms.build_answer_form(line.item, form_pages.get_post_data(request), line.answer)
    next_url = reverse("consultations:take_part", args=[code])
    if not progress.is_sent and (next_line := progress.next_unanswered(line.place)):
        next_url = reverse("consultations:answer", args=[code, next_line.item.number])

    def save(data: dict[str, Any]) -> None:
        fields = {name: value for name, value in data.items() if name in ("value", "reason", "may_quote")}
        answers.save_answer(participant=participant, item=line.item, round=round_, **fields)
        if progress.has_single_question:
            answers.submit_ballot(participant=participant, code=code)

    return form_pages.form_page(
        request,
        form,
        save=save,
        next_url=next_url,
        error_field=form.error_field,
        render_form=lambda: _render_question(request, participant, code, progress, line, form),
    )


def _render_question(
    request: HttpRequest,
    participant: Participant,
    code: str,
    progress: queries.BallotProgress,
    line: queries.BallotLine,
    form: forms.AnswerForm,
) -> HttpResponse:
    feedback = delphi_feedback.find_feedback(progress.round, line.item, participant)
    if feedback is not None and request.method == "GET":
        answers.record_shown_feedback(
            participant=participant, round=progress.round, item=line.item, feedback=feedback.as_json()
        )
    context: dict[str, Any] = {
        "row": layout.set_page_context(request, participant.consultation),
        "code": code,
        "progress": progress,
        "line": line,
        "form": form,
        "feedback": feedback,
        "figure": charts.build_feedback_figure(feedback) if feedback and not feedback.is_born else None,
        "previous": queries.find_previous_answer(participant, line.item, progress.round),
        "own_open_answers": queries.list_own_source_answers(participant, line.item)
        if feedback and feedback.is_born
        else [],
        "is_statement": line.item.type in STATEMENT_TYPES,
        "has_single_question": progress.has_single_question,
    }
    return render(request, "consultations/participate/item.html", context, status=form_pages.get_form_status(form))


@never_cache
@require_POST
@base.participant_required
def submit_ballot(request: HttpRequest, participant: Participant, code: str) -> HttpResponseBase:
    """Submit the participant's ballot for the open round."""
    try:
        answers.submit_ballot(participant=participant, code=code)
    except NotAllowedError as error:
        return base.render_overview(request, participant, code, message=str(error), status=422)
    return redirect("consultations:take_part", code)


@never_cache
@require_http_methods(["GET", "HEAD"])
@base.participant_required
def download_receipt(request: HttpRequest, participant: Participant, code: str, number: int) -> HttpResponseBase:
    """Download a ballot's receipt as text, with instructions to verify it."""
    ballot = next(
        (ballot for ballot in queries.list_submitted_ballots(participant) if ballot.round.number == number), None
    )
    if ballot is None:
        raise Http404
    response = HttpResponse(
        receipts.format_receipt_text(participant.consultation, ballot), content_type="text/plain; charset=utf-8"
    )
    name = _("receipt-%(reference)s-round-%(number)s.txt")
    name %= {"reference": participant.consultation.contribution.reference, "number": number}
    return downloads.as_file(response, name)


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
@base.participant_required
def leave_panel(request: HttpRequest, participant: Participant, code: str) -> HttpResponseBase:
    """Let a panellist opt out, after confirmation. Participants who were not invited get a 404."""
    panellist = consultations_queries.find_panellist_by_code(code)
    if panellist is None:
        raise Http404
    consultation = layout.set_page_context(request, participant.consultation)
    if request.method != "POST":
        return render(request, "consultations/participate/leave.html", {"row": consultation, "code": code})
    panel_actions.opt_out(panellist=panellist)
    return redirect("consultations:take_part", code)
