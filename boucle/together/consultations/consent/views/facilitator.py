"""The facilitator's dashboard for a decision by consent: answer questions, amend, settle objections, advance."""

from django import forms as django_forms
from django.contrib import messages
from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import redirect, render
from django.utils.translation import gettext as _

from boucle.foundation.accounts.models import User
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core.fields import LineField
from boucle.foundation.core.forms import CommandForm
from boucle.foundation.core.params import parse_int
from boucle.foundation.lifecycle import rules as lifecycle_rules
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.together.consultations import rules
from boucle.together.consultations.consent import actions, forms, process, quorum
from boucle.together.consultations.consent import rules as consent_rules
from boucle.together.consultations.enums import ConsentStep, Method, Stage
from boucle.together.consultations.models import Consultation, Objection, Remark
from boucle.together.consultations.panel import turnout
from boucle.together.consultations.queries import public
from boucle.together.consultations.rounds.actions import rounds
from boucle.together.consultations.views import layout

BoundForms = dict[str, django_forms.Form]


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
    return FORMS.get(name, django_forms.Form)(request.POST)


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
        rounds.close_consultation(consultation=consultation, by=lifecycle_rules.Principal(user=user))
        return _("The consultation is closed: its result is public.")
    raise NotAllowedError(_("Unknown command: use one of the buttons on the page."))


FORMS: dict[str, type[django_forms.Form]] = {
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
        "turnout": public.get_public_turnout(consultation),
        "answered": process.count_final_votes(consultation),
        "invalid_form": next((form for form in bound_forms.values() if form.errors), None),
        "error_message": error,
    }
    return render(request, "consultations/consent/dashboard.html", context, status=status)


def _build_reply_form(remark: process.NumberedRemark) -> forms.ReplyForm:
    assert isinstance(remark.row, Remark)
    return forms.ReplyForm(initial={"text": remark.row.answer}, auto_id=f"answer{remark.row.pk}-%s")
