"""The pages of a decision by consent, for its facilitator, its participants and the public."""

from typing import Any

from django import forms as django_forms
from django.contrib import messages
from django.http import Http404, HttpRequest, HttpResponse, HttpResponseBase, QueryDict
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_safe

from boucle.foundation.accounts.models import User
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core.fields import LineField
from boucle.foundation.core.forms import ButtonForm, CommandForm
from boucle.foundation.core.params import parse_int
from boucle.foundation.lifecycle import rules as lifecycle_rules
from boucle.foundation.lifecycle.rules import ForbiddenError, NotAllowedError
from boucle.together.consultations import queries, rules
from boucle.together.consultations.ballots import queries as ballots_queries
from boucle.together.consultations.ballots.views import base
from boucle.together.consultations.consent import actions, forms, process, quorum
from boucle.together.consultations.consent import rules as consent_rules
from boucle.together.consultations.enums import ConsentStep, Method, Stage
from boucle.together.consultations.models import Consultation, Objection, Participant, Remark
from boucle.together.consultations.panel import turnout
from boucle.together.consultations.results import access
from boucle.together.consultations.rounds import actions as rounds_actions
from boucle.together.consultations.views import layout

BoundForms = dict[str, django_forms.Form]

INVALID_FORM_STATUS, STEP_CHANGED_STATUS = 422, 409
STEP_FORMS: dict[str, type[django_forms.Form]] = {
    ConsentStep.CLARIFY: forms.QuestionForm,
    ConsentStep.REACT: forms.ReactionForm,
    ConsentStep.OBJECT: forms.ObjectionForm,
    ConsentStep.INTEGRATE: forms.LiftForm,
    ConsentStep.DECIDE: forms.FinalVoteForm,
}


class DeskCommandForm(CommandForm):
    key = LineField()


@member_view("GET", "POST")
def consent_dashboard(request: MemberRequest, reference: str) -> HttpResponseBase:
    """Show a consent process's current step and pending work, and handle the facilitator's actions."""
    consultation = layout.set_page_context(request, layout.get_or_404(reference))
    rules.check_facilitate(consultation, request.user)
    if consultation.method != Method.CONSENT:
        return redirect("consultations:consultation", reference)
    if request.method != "POST":
        return _render_dashboard(request, consultation, {})
    command = DeskCommandForm.parse(request)
    name = command["do"]
    key = command["key"]
    form = _bind_form(consultation, name, request)
    if not form.is_valid():
        return _render_dashboard(request, consultation, {name + key: form}, status=422)
    try:
        message = _run_action(name, consultation, request.user, form, parse_int(key, 0))
    except NotAllowedError as error:
        return _render_dashboard(request, consultation, {name + key: form}, error=str(error), status=422)
    messages.success(request, message)
    return redirect("consultations:consent_desk", reference)


def _bind_form(consultation: Consultation, name: str, request: HttpRequest) -> django_forms.Form:
    if name == "amend":
        return forms.AmendForm(
            request.POST, open_objections=_list_labelled_objections(process.load_proposal_history(consultation))
        )
    return COMMAND_FORMS.get(name, django_forms.Form)(request.POST)


def _list_labelled_objections(history: process.ProposalHistory) -> list[tuple[Objection, str]]:
    objections = []
    for remark in history.open_objections:
        assert isinstance(remark.row, Objection)
        objections.append((remark.row, _("Participant %(number)s") % {"number": remark.number}))
    return objections


def _run_action(name: str, consultation: Consultation, user: User, form: django_forms.Form, key: int) -> str:
    """Run the action of the pressed button and return its success message; `key` is a question or objection id."""
    data = form.cleaned_data
    if name == "write":
        actions.save_proposal(consultation=consultation, user=user, **data)
        return _("The proposal is saved.")
    if name == "begin":
        actions.start_consent(consultation=consultation, user=user)
        return _("The process is open: the questions come first.")
    if name == "answer":
        question = consultation.remarks.filter(pk=key).first()
        if question is None:
            raise NotAllowedError(_("This question does not relate to this proposal."))
        actions.answer_question(remark=question, user=user, **data)
        return _("Your answer is saved: all participants can read it.")
    if name == "settle":
        objection = actions.get_objection(consultation, key)
        actions.settle_objection(objection=objection, user=user, outcome=data.pop("fate"), **data)
        return _("The outcome of the objection is saved.")
    if isinstance(form, forms.AmendForm):
        version = actions.amend_proposal(
            consultation=consultation,
            user=user,
            text=data["text"],
            note=data["note"],
            integrates=form.get_integrations(),
        )
        message = _("Version %(number)s is shown to all participants, with the changes.")
        return message % {"number": version.number}
    if name == "next":
        updated = actions.go_to_next_step(consultation=consultation, user=user, **data)
        return _("The group is now at this step: %(step)s.") % {"step": updated.get_step_display()}
    if name == "again":
        actions.reopen_objections(consultation=consultation, user=user)
        return _("Objections to the new text may be raised.")
    if name == "close":
        consent_rules.check_step(consultation, ConsentStep.DECIDE)
        rounds_actions.close_consultation(consultation=consultation, by=lifecycle_rules.Principal(user=user))
        return _("The consultation is closed: its result is public.")
    raise NotAllowedError(_("Unknown command: use one of the buttons on the page."))


COMMAND_FORMS: dict[str, type[django_forms.Form]] = {
    "write": forms.ProposalForm,
    "answer": forms.ReplyForm,
    "settle": forms.SettleForm,
    "next": forms.NextStepForm,
}


def _render_dashboard(
    request: HttpRequest, consultation: Consultation, bound_forms: BoundForms, *, error: str = "", status: int = 200
) -> HttpResponse:
    consultation.refresh_from_db()
    history = process.load_proposal_history(consultation)
    text = history.current.text if history.current else ""
    context = {
        "row": consultation,
        "history": history,
        "steps": process.list_steps(consultation),
        "step": consultation.step if consultation.stage == Stage.OPEN else "",
        "write_form": bound_forms.get("write") or forms.ProposalForm(initial={"text": text}),
        "amend_form": bound_forms.get("amend")
        or forms.AmendForm(initial={"text": text}, open_objections=_list_labelled_objections(history)),
        "answers": [
            (remark, bound_forms.get(f"answer{remark.row.pk}") or _build_reply_form(remark))
            for remark in history.questions
        ],
        "settle_forms": [
            (remark, bound_forms.get(f"settle{remark.row.pk}") or forms.SettleForm(auto_id=f"settle{remark.row.pk}-%s"))
            for remark in history.open_objections
        ],
        "next_step": consent_rules.find_next_step(consultation) if consultation.stage == Stage.OPEN else None,
        "responses": quorum.count_responses(consultation),
        "on_paper": turnout.list_letter_recipients(consultation).count() if consultation.stage == Stage.OPEN else 0,
        "turnout": queries.get_public_turnout(consultation),
        "answered": process.count_final_votes(consultation),
        "invalid_form": next((form for form in bound_forms.values() if form.errors), None),
        "error_message": error,
    }
    return render(request, "consultations/consent/dashboard.html", context, status=status)


def _build_reply_form(remark: process.NumberedRemark) -> forms.ReplyForm:
    assert isinstance(remark.row, Remark)
    return forms.ReplyForm(initial={"text": remark.row.answer}, auto_id=f"answer{remark.row.pk}-%s")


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
    form = None if data["harmless"] else STEP_FORMS[consultation.step](request.POST)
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
        "form": form or STEP_FORMS[consultation.step](initial=_get_final_vote_initial(consultation, participant)),
        "liftable": [remark for remark in history.open_objections if remark.is_mine],
        "error_message": error,
        "submitted_text": _list_unsaved_texts(request.POST) if status == STEP_CHANGED_STATUS else [],
        "is_harmless": quorum.has_declared_no_objection(participant),
        "was_submitted": request.GET.get("said") == consultation.step,
        "sent": ballots_queries.list_submitted_ballots(participant),
        "round": queries.find_open_round(consultation),
    }
    return render(request, "consultations/consent/participant.html", context, status=status)


def _get_final_vote_initial(consultation: Consultation, participant: Participant) -> dict[str, Any]:
    round_ = queries.find_open_round(consultation)
    ballot = queries.find_ballot(participant, round_) if round_ else None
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
