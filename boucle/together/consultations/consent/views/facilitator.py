"""The facilitator's dashboard for a consent process: answer, amend, settle and advance."""

from collections.abc import Callable
from typing import Any

from django import forms as django_forms
from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import redirect, render
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods

from boucle.foundation.accounts.models import User
from boucle.foundation.core.params import parse_int
from boucle.foundation.lifecycle import rules as lifecycle_rules
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.together.consultations import rules
from boucle.together.consultations.consent import actions, forms, process, quorum
from boucle.together.consultations.consent import rules as consent_rules
from boucle.together.consultations.enums import ConsentStep, Method, ObjectionOutcome, Stage
from boucle.together.consultations.models import Consultation, Objection, Remark
from boucle.together.consultations.panel import turnout
from boucle.together.consultations.queries import public
from boucle.together.consultations.rounds.actions import rounds
from boucle.together.consultations.views import layout

INVALID_FORM_STATUS = 422
BoundForms = dict[str, django_forms.Form]
Handler = Callable[[Consultation, User, dict[str, Any], str], str]


@require_http_methods(["GET", "HEAD", "POST"])
@login_required
def consent_dashboard(request: HttpRequest, reference: str) -> HttpResponseBase:
    """Show a consent process's current step and pending work, and handle the facilitator's actions."""
    consultation = layout.set_page_context(request, layout.get_or_404(reference))
    assert isinstance(request.user, User), "login_required lets nobody else in"
    rules.check_facilitate(consultation, request.user)
    if consultation.method != Method.CONSENT:
        return redirect("consultations:consultation", reference)
    if request.method != "POST":
        return _render_dashboard(request, consultation, {})
    name, key = request.POST.get("do", ""), request.POST.get("key", "")
    form = _bind_form(consultation, name, request)
    if not form.is_valid():
        return _render_dashboard(request, consultation, {name + key: form}, status=INVALID_FORM_STATUS)
    try:
        message = HANDLERS.get(name, _handle_unknown)(consultation, request.user, _get_form_data(form), key)
    except NotAllowedError as error:
        return _render_dashboard(
            request, consultation, {name + key: form}, error=str(error), status=INVALID_FORM_STATUS
        )
    messages.success(request, message)
    return redirect("consultations:consent_desk", reference)


def _bind_form(consultation: Consultation, name: str, request: HttpRequest) -> django_forms.Form:
    if name == "amend":
        return forms.AmendForm(request.POST, standing=_label_objections(process.load_proposal_history(consultation)))
    return FORMS.get(name, django_forms.Form)(request.POST)


def _label_objections(history: process.ProposalHistory) -> list[tuple[Objection, str]]:
    objections = []
    for remark in history.open_objections:
        assert isinstance(remark.row, Objection)
        objections.append((remark.row, _("Voice %(number)s") % {"number": remark.number}))
    return objections


def _get_form_data(form: django_forms.Form) -> dict[str, Any]:
    integrated = dict(form.cleaned_data)
    if isinstance(form, forms.AmendForm):
        integrated["integrates"] = form.get_integrations()
    return integrated


def _handle_proposal(consultation: Consultation, user: User, data: dict[str, Any], key: str) -> str:
    actions.save_proposal(consultation=consultation, user=user, text=data["text"])
    return _("The proposal is kept.")


def _handle_start(consultation: Consultation, user: User, data: dict[str, Any], key: str) -> str:
    actions.start_consent(consultation=consultation, user=user)
    return _("The process is open: the questions come first.")


def _handle_answer(consultation: Consultation, user: User, data: dict[str, Any], key: str) -> str:
    question = Remark.objects.filter(consultation=consultation, pk=parse_int(key, 0)).first()
    if question is None:
        raise NotAllowedError(_("This question is not one of this proposal."))
    actions.answer_question(remark=question, user=user, text=data["text"])
    return _("Your answer is kept: everybody who takes part reads it.")


def _handle_settle(consultation: Consultation, user: User, data: dict[str, Any], key: str) -> str:
    objection = Objection.objects.filter(consultation=consultation, pk=parse_int(key, 0)).first()
    if objection is None:
        raise NotAllowedError(_("This objection is not one of this proposal."))
    actions.settle_objection(
        objection=objection, user=user, fate=ObjectionOutcome(data["fate"]), resolution=data["resolution"]
    )
    return _("What became of the objection is kept.")


def _handle_amend(consultation: Consultation, user: User, data: dict[str, Any], key: str) -> str:
    version = actions.amend_proposal(
        consultation=consultation, user=user, text=data["text"], note=data["note"], integrates=data["integrates"]
    )
    return _("Version %(number)s is shown to everybody who takes part, with what changed.") % {"number": version.number}


def _handle_next_step(consultation: Consultation, user: User, data: dict[str, Any], key: str) -> str:
    updated = actions.go_to_next_step(
        consultation=consultation, user=user, despite_silence=data.get("despite_silence", False)
    )
    return _("The group is now at this step: %(step)s.") % {"step": updated.get_step_display()}


def _handle_reopen_objections(consultation: Consultation, user: User, data: dict[str, Any], key: str) -> str:
    actions.reopen_objections(consultation=consultation, user=user)
    return _("Objections to the new text may be raised.")


def _handle_close(consultation: Consultation, user: User, data: dict[str, Any], key: str) -> str:
    consent_rules.check_step(consultation, ConsentStep.DECIDE)
    rounds.close_consultation(consultation=consultation, by=lifecycle_rules.Principal(user=user))
    return _("The consultation is closed: its result is public.")


def _handle_unknown(consultation: Consultation, user: User, data: dict[str, Any], key: str) -> str:
    raise NotAllowedError(_("This page does not know that act: choose one of its buttons."))


FORMS: dict[str, type[django_forms.Form]] = {
    "write": forms.ProposalForm,
    "answer": forms.ReplyForm,
    "settle": forms.SettleForm,
    "next": forms.NextStepForm,
}
HANDLERS: dict[str, Handler] = {
    "write": _handle_proposal,
    "begin": _handle_start,
    "answer": _handle_answer,
    "settle": _handle_settle,
    "amend": _handle_amend,
    "next": _handle_next_step,
    "again": _handle_reopen_objections,
    "close": _handle_close,
}


def _render_dashboard(
    request: HttpRequest, consultation: Consultation, bound_forms: BoundForms, *, error: str = "", status: int = 200
) -> HttpResponse:
    consultation.refresh_from_db()
    history = process.load_proposal_history(consultation)
    text = history.current.text if history.current else ""
    context = {
        "row": consultation,
        "told": history,
        "steps": process.list_steps(consultation),
        "step": consultation.step if consultation.stage == Stage.OPEN else "",
        "write_form": bound_forms.get("write") or forms.ProposalForm(initial={"text": text}),
        "amend_form": bound_forms.get("amend")
        or forms.AmendForm(initial={"text": text}, standing=_label_objections(history)),
        "answers": [
            (remark, bound_forms.get(f"answer{remark.row.pk}") or _build_reply_form(remark))
            for remark in history.questions
        ],
        "settling": [
            (remark, bound_forms.get(f"settle{remark.row.pk}") or _build_settle_form(remark))
            for remark in history.open_objections
        ],
        "following": _find_next_step(consultation),
        "heard": quorum.count_responses(consultation),
        "on_paper": turnout.list_letter_recipients(consultation).count() if consultation.stage == Stage.OPEN else 0,
        "part": public.get_public_turnout(consultation),
        "answered": process.count_final_votes(consultation),
        "wrong": next((form for form in bound_forms.values() if form.errors), None),
        "refusal": error,
    }
    return render(request, "consultations/consent/desk.html", context, status=status)


def _build_reply_form(remark: process.NumberedRemark) -> forms.ReplyForm:
    assert isinstance(remark.row, Remark)
    return forms.ReplyForm(initial={"text": remark.row.answer}, auto_id=f"answer{remark.row.pk}-%s")


def _build_settle_form(remark: process.NumberedRemark) -> forms.SettleForm:
    return forms.SettleForm(auto_id=f"settle{remark.row.pk}-%s")


def _find_next_step(consultation: Consultation) -> ConsentStep | None:
    return consent_rules.find_next_step(consultation) if consultation.stage == Stage.OPEN else None
