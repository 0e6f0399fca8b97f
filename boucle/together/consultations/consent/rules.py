"""Check which actions each step of a consent process allows, and when the process may advance."""

from django.utils.translation import gettext as _

from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.together.consultations.consent import quorum
from boucle.together.consultations.enums import ConsentStep, ItemType, Method, ObjectionOutcome, RemarkType, Stage
from boucle.together.consultations.models import Consultation, Item

NEXT_STEP = {
    ConsentStep.CLARIFY: ConsentStep.REACT,
    ConsentStep.REACT: ConsentStep.OBJECT,
    ConsentStep.OBJECT: ConsentStep.INTEGRATE,
    ConsentStep.INTEGRATE: ConsentStep.DECIDE,
}


def check_consent_method(consultation: Consultation) -> None:
    if consultation.method != Method.CONSENT:
        raise NotAllowedError(_("This consultation is not decided by consent."))


def check_step(consultation: Consultation, *steps: ConsentStep) -> None:
    check_consent_method(consultation)
    if consultation.stage != Stage.OPEN:
        raise NotAllowedError(_("You cannot contribute at the moment: the proposal is not open yet, or is closed."))
    if consultation.step not in steps:
        current = ConsentStep(consultation.step).label
        raise NotAllowedError(
            _("The group is now at this step: %(step)s. This belongs to another one.") % {"step": current}
        )


def expects_responses(consultation: Consultation) -> bool:
    """Return whether participants have something to answer. This is False while a proposal is being amended."""
    return consultation.method != Method.CONSENT or consultation.step != ConsentStep.INTEGRATE


def check_final_vote_open(item: Item) -> None:
    if item.type == ItemType.PROPOSAL and item.consultation.method == Method.CONSENT:
        check_step(item.consultation, ConsentStep.DECIDE)


def find_next_step(consultation: Consultation) -> ConsentStep | None:
    step = ConsentStep(consultation.step)
    if step == ConsentStep.OBJECT and not consultation.objections.filter(outcome=ObjectionOutcome.RAISED).exists():
        return ConsentStep.DECIDE
    return NEXT_STEP.get(step)


def require_next_step(consultation: Consultation) -> ConsentStep:
    """Return the next step. Raise NotAllowedError if the process cannot advance yet."""
    check_step(consultation, *ConsentStep)
    next_step = find_next_step(consultation)
    if next_step is None:
        raise NotAllowedError(_("This is the last step: close the consultation when everybody has answered."))
    if not consultation.versions.exists():
        raise NotAllowedError(_("Write the proposal first."))
    if consultation.step == ConsentStep.CLARIFY:
        _check_questions_answered(consultation)
    if next_step == ConsentStep.DECIDE:
        _check_objections_settled(consultation)
    return next_step


def _check_questions_answered(consultation: Consultation) -> None:
    waiting = consultation.remarks.filter(type=RemarkType.QUESTION, answer="").count()
    if waiting:
        raise NotAllowedError(_("Answer each question before continuing: %(count)s remaining.") % {"count": waiting})


def _check_objections_settled(consultation: Consultation) -> None:
    waiting = consultation.objections.filter(outcome=ObjectionOutcome.RAISED).count()
    if waiting:
        message = _("Record the outcome of each objection before continuing: %(count)s remaining.")
        raise NotAllowedError(message % {"count": waiting})


def check_enough_responses(consultation: Consultation) -> None:
    if consultation.step != ConsentStep.OBJECT:
        return
    counts = quorum.count_responses(consultation)
    if not counts.is_enough:
        message = _(
            "%(responded)s of %(panel)s people have said whether it does harm. Silence is not consent: wait for the "
            "others, or tick the box to continue anyway."
        )
        raise NotAllowedError(message % {"responded": counts.responded, "panel": counts.panel})
