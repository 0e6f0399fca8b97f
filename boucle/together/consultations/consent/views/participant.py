"""Views of a consent process for its participants and for the public."""

from typing import Any

from django import forms as django_forms
from django.http import Http404, HttpRequest, HttpResponse, HttpResponseBase, QueryDict
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_safe

from boucle.foundation.core.fields import LineField
from boucle.foundation.core.forms import ButtonForm
from boucle.foundation.lifecycle.rules import ForbiddenError, NotAllowedError
from boucle.together.consultations.ballots import queries as ballots_queries
from boucle.together.consultations.ballots.views import base
from boucle.together.consultations.consent import actions, forms, process, quorum
from boucle.together.consultations.enums import ConsentStep, Method
from boucle.together.consultations.models import Consultation, Participant
from boucle.together.consultations.queries import lookups
from boucle.together.consultations.results import access
from boucle.together.consultations.views import layout

INVALID_FORM_STATUS, STEP_CHANGED_STATUS = 422, 409
FORMS: dict[str, type[django_forms.Form]] = {
    ConsentStep.CLARIFY: forms.QuestionForm,
    ConsentStep.REACT: forms.ReactionForm,
    ConsentStep.OBJECT: forms.ObjectionForm,
    ConsentStep.INTEGRATE: forms.LiftForm,
    ConsentStep.DECIDE: forms.FinalVoteForm,
}


class StepCommandForm(ButtonForm):
    step = LineField()
    harmless = LineField()


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
@base.participant_required
def participant_step(request: HttpRequest, participant: Participant, code: str) -> HttpResponseBase:
    """Show and handle the participant's form for the current step of a consent process."""
    consultation = layout.set_page_context(request, participant.consultation)
    if consultation.method != Method.CONSENT:
        return redirect("consultations:take_part", code)
    if request.method != "POST":
        return _render_step(request, consultation, participant, code)
    data = StepCommandForm.parse(request)
    if data["step"] != consultation.step:
        message = _("The group has since moved to another step. Your input is kept below: copy it if needed.")
        return _render_step(request, consultation, participant, code, error=message, status=STEP_CHANGED_STATUS)
    form = None if data["harmless"] else FORMS[consultation.step](request.POST)
    if form is not None and not form.is_valid():
        return _render_step(request, consultation, participant, code, form=form, status=INVALID_FORM_STATUS)
    try:
        if form is None:
            actions.declare_no_objection(participant=participant, code=code)
        else:
            _save_step_response(consultation, participant, code, form.cleaned_data)
    except (NotAllowedError, ForbiddenError) as error:
        return _render_step(
            request, consultation, participant, code, form=form, error=str(error), status=INVALID_FORM_STATUS
        )
    return redirect(f"{reverse('consultations:consent_part', args=[code])}?said={consultation.step}")


def _save_step_response(consultation: Consultation, participant: Participant, code: str, data: dict[str, Any]) -> None:
    if consultation.step == ConsentStep.CLARIFY:
        actions.ask_question(participant=participant, text=data["text"], code=code)
    elif consultation.step == ConsentStep.REACT:
        actions.react_to_proposal(participant=participant, text=data["text"], code=code)
    elif consultation.step == ConsentStep.OBJECT:
        actions.raise_objection(participant=participant, reason=data["reason"], amendment=data["amendment"], code=code)
    elif consultation.step == ConsentStep.INTEGRATE:
        objection = participant.objections.filter(pk=data["objection"]).first()
        if objection is None:
            raise ForbiddenError(_("Only the person who raised an objection can lift it."))
        actions.lift_objection(objection=objection, participant=participant, resolution=data["resolution"])
    else:
        actions.cast_final_vote(participant=participant, code=code, value=data["value"])


def _render_step(
    request: HttpRequest,
    consultation: Consultation,
    participant: Participant,
    code: str,
    *,
    form: django_forms.Form | None = None,
    error: str = "",
    status: int = 200,
) -> HttpResponse:
    history = process.load_proposal_history(consultation, participant)
    context = {
        "row": consultation,
        "code": code,
        "history": history,
        "steps": process.list_steps(consultation),
        "form": form or FORMS[consultation.step](initial=_get_final_vote_initial(consultation, participant)),
        "liftable": [remark for remark in history.open_objections if remark.is_mine],
        "error_message": error,
        "submitted_text": _list_unsaved_texts(request.POST) if status == STEP_CHANGED_STATUS else [],
        "is_harmless": quorum.has_declared_no_objection(participant),
        "was_submitted": request.GET.get("said") == consultation.step,
        "sent": ballots_queries.list_submitted_ballots(participant),
        "round": lookups.find_open_round(consultation),
    }
    return render(request, "consultations/consent/participant.html", context, status=status)


def _get_final_vote_initial(consultation: Consultation, participant: Participant) -> dict[str, Any]:
    round_ = lookups.find_open_round(consultation)
    ballot = lookups.find_ballot(participant, round_) if round_ else None
    answer = next(iter(ballot.answers.all()), None) if ballot else None
    return {"value": answer.value} if answer is not None else {}


def _list_unsaved_texts(post_data: QueryDict) -> list[str]:
    return [str(post_data[name]) for name in ("text", "reason", "amendment", "resolution") if post_data.get(name)]


@require_safe
def consent_detail(request: HttpRequest, reference: str) -> HttpResponse:
    """Show the public page of a consent process. The result appears once the process is closed."""
    consultation = layout.set_page_context(request, layout.get_public_or_404(reference))
    if consultation.method != Method.CONSENT:
        raise Http404
    is_shown = access.are_results_public(consultation)
    result = process.compute_result(consultation) if consultation.is_over else None
    consent_result = result if result is not None and result.is_shown else None
    context = {
        "row": consultation,
        "history": process.load_proposal_history(consultation),
        "steps": process.list_steps(consultation),
        "is_shown": is_shown,
        "result": result,
        "figure": process.build_result_chart(consent_result) if consent_result is not None else None,
        "verdict": process.format_verdict(result) if result is not None else "",
        "verdicts": process.list_verdicts(consent_result) if consent_result is not None else [],
        "is_open_data": access.is_open_data(consultation),
        "csv_route": "consultations:ballots_csv" if consent_result is not None else "",
    }
    return render(request, "consultations/consent/detail.html", context)
