"""Participants' and facilitators' actions at each step of a consent process."""

from collections.abc import Mapping
from typing import Any

from django.db import transaction
from django.db.models import Max
from django.utils.translation import gettext as _

from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.core import text as core_text
from boucle.foundation.lifecycle import rules as lifecycle_rules
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.together.consultations import queries, rules
from boucle.together.consultations.ballots.actions import answers, attendance
from boucle.together.consultations.consent import quorum
from boucle.together.consultations.consent import rules as consent_rules
from boucle.together.consultations.enums import ConsentStep, ItemType, ObjectionOutcome, RemarkType
from boucle.together.consultations.models import (
    Attendance,
    Ballot,
    Consultation,
    Objection,
    Participant,
    Remark,
    Round,
    Version,
)
from boucle.together.consultations.panel import emails
from boucle.together.consultations.rounds import actions as rounds_actions
from boucle.together.consultations.setup.actions import create_item, lock_consultation

MAX_REMARK_LENGTH, MAX_AMENDMENT_LENGTH, MAX_TEXT_LENGTH, MAX_NOTE_LENGTH = 1000, 2000, 8000, 300


@transaction.atomic
def save_proposal(*, consultation: Consultation, user: User, text: str) -> Version:
    """Create or overwrite the proposal's first version. Once the consultation is open, use `amend_proposal`."""
    locked = lock_consultation(consultation)
    rules.check_facilitate(locked, user)
    consent_rules.check_consent_method(locked)
    rules.check_not_closed(locked)
    if locked.opened_at is not None and locked.versions.exists():
        raise NotAllowedError(
            _("This text has already been read: amend it with a new version, so everybody sees what changed.")
        )
    cleaned = _clean_and_validate_text(text, MAX_TEXT_LENGTH, _("Enter the proposal."))
    version, _created = Version.objects.update_or_create(
        consultation=locked, number=1, defaults={"text": cleaned, "created_at": clock.now()}
    )
    if not locked.items.filter(type=ItemType.PROPOSAL).exists():
        create_item(locked, ItemType.PROPOSAL, locked.contribution.title)
    return version


@transaction.atomic
def start_consent(*, consultation: Consultation, user: User) -> Round:
    locked = lock_consultation(consultation)
    rules.check_facilitate(locked, user)
    consent_rules.check_consent_method(locked)
    if not locked.versions.exists():
        raise NotAllowedError(_("Write the proposal first."))
    planned = locked.rounds.filter(opened_at=None).first()
    items = locked.items.filter(type=ItemType.PROPOSAL)
    planned = planned or rounds_actions.plan_round(consultation=locked, user=user, items=items)
    return rounds_actions.open_round(round=planned, by=lifecycle_rules.Principal(user=user))


@transaction.atomic
def ask_question(*, participant: Participant, text: str, code: str = "") -> Remark:
    """Record a clarifying question, unless the participant already asked the same one.

    `code` is the participant's access code. It is used to record their attendance, which stops their reminders.
    """
    return _save_remark(participant, text, code, RemarkType.QUESTION, ConsentStep.CLARIFY, _("Enter your question."))


@transaction.atomic
def react_to_proposal(*, participant: Participant, text: str, code: str = "") -> Remark:
    return _save_remark(participant, text, code, RemarkType.REACTION, ConsentStep.REACT, _("Enter your reaction."))


def _save_remark(
    participant: Participant, text: str, code: str, kind: RemarkType, step: ConsentStep, empty_message: str
) -> Remark:
    consultation = lock_consultation(participant.consultation)
    consent_rules.check_step(consultation, step)
    _record_attendance(consultation, code, is_again=True)
    row, _created = Remark.objects.get_or_create(
        consultation=consultation,
        participant=participant,
        type=kind,
        text=_clean_and_validate_text(text, MAX_REMARK_LENGTH, empty_message),
    )
    return row


@transaction.atomic
def answer_question(*, remark: Remark, user: User, text: str) -> Remark:
    consultation = lock_consultation(remark.consultation)
    rules.check_facilitate(consultation, user)
    rules.check_not_closed(consultation)
    if remark.type != RemarkType.QUESTION:
        raise NotAllowedError(_("A reaction does not need a reply."))
    remark.answer = _clean_and_validate_text(text, MAX_AMENDMENT_LENGTH, _("Enter the answer."))
    remark.save(update_fields=["answer"])
    return remark


@transaction.atomic
def raise_objection(*, participant: Participant, reason: str, amendment: str = "", code: str = "") -> Objection:
    """Record an objection to the current version, with an optional amendment. A repeated reason is saved once.

    Raise NotAllowedError if the person already responded to this version with another access code.
    """
    consultation = lock_consultation(participant.consultation)
    consent_rules.check_step(consultation, ConsentStep.OBJECT)
    version = consultation.versions.last()
    if version is None:
        raise NotAllowedError(_("Write the proposal first."))
    why = _clean_and_validate_text(
        reason, MAX_REMARK_LENGTH, _("Say what harm the proposal would do: without a reason, nobody can lift it.")
    )
    amended = _clean_and_validate_text(amendment, MAX_AMENDMENT_LENGTH)
    _record_attendance(consultation, code, is_again=quorum.has_responded(participant, version))
    row, _created = Objection.objects.get_or_create(
        consultation=consultation, version=version, participant=participant, reason=why, defaults={"amendment": amended}
    )
    return row


@transaction.atomic
def declare_no_objection(*, participant: Participant, code: str = "") -> Remark:
    """Record that the participant has no objection, as a Remark whose text is the current version number."""
    consultation = lock_consultation(participant.consultation)
    consent_rules.check_step(consultation, ConsentStep.OBJECT)
    version = consultation.versions.last()
    assert version is not None, "a process begins with a written proposal"
    _record_attendance(consultation, code, is_again=quorum.has_responded(participant, version))
    row, _created = Remark.objects.get_or_create(
        consultation=consultation, participant=participant, type=RemarkType.HARMLESS, text=str(version.number)
    )
    return row


def _record_attendance(consultation: Consultation, code: str, *, is_again: bool) -> None:
    round_ = queries.find_open_round(consultation)
    if code and round_ is not None:
        attendance.record_attendance(round_, code, is_again=is_again)


@transaction.atomic
def lift_objection(*, objection: Objection, participant: Participant, resolution: str) -> Objection:
    """Let an objection's author withdraw it, with a reason. Raise ForbiddenError for anyone else."""
    if objection.participant_id != participant.pk:
        raise lifecycle_rules.ForbiddenError(_("Only the person who raised an objection can lift it."))
    consent_rules.check_step(lock_consultation(participant.consultation), ConsentStep.OBJECT, ConsentStep.INTEGRATE)
    return _resolve_objection(objection, ObjectionOutcome.LIFTED, resolution)


@transaction.atomic
def settle_objection(*, objection: Objection, user: User, outcome: ObjectionOutcome, resolution: str) -> Objection:
    """Mark an objection as lifted (dropped) or upheld (it blocks the proposal).

    An objection that a new text resolves is settled by `amend_proposal` instead.
    """
    consultation = lock_consultation(objection.consultation)
    rules.check_facilitate(consultation, user)
    consent_rules.check_step(consultation, ConsentStep.OBJECT, ConsentStep.INTEGRATE)
    if outcome not in (ObjectionOutcome.LIFTED, ObjectionOutcome.UPHELD):
        raise NotAllowedError(_("Integrating an objection requires a new text: amend the proposal."))
    return _resolve_objection(objection, outcome, resolution)


def _resolve_objection(
    objection: Objection, outcome: ObjectionOutcome, resolution: str, version: Version | None = None
) -> Objection:
    current = Objection.objects.select_for_update().get(pk=objection.pk)
    if current.outcome != ObjectionOutcome.RAISED:
        raise NotAllowedError(_("This objection is already settled."))
    current.resolution = _clean_and_validate_text(
        resolution, MAX_REMARK_LENGTH, _("Say in one sentence how the objection was resolved.")
    )
    current.outcome = outcome
    current.resolved_in = version
    current.save(update_fields=["outcome", "resolution", "resolved_in"])
    return current


@transaction.atomic
def amend_proposal(
    *, consultation: Consultation, user: User, text: str, note: str, integrates: Mapping[int, str] | None = None
) -> Version:
    """Create a new version. `integrates` maps objection ids to how the new text addresses them."""
    locked = lock_consultation(consultation)
    rules.check_facilitate(locked, user)
    consent_rules.check_step(locked, ConsentStep.CLARIFY, ConsentStep.REACT, ConsentStep.INTEGRATE)
    last = locked.versions.last()
    cleaned = _clean_and_validate_text(text, MAX_TEXT_LENGTH, _("Enter the proposal."))
    if last is not None and last.text == cleaned:
        raise NotAllowedError(_("The text is unchanged: edit it, or resolve the objection another way."))
    number = (locked.versions.aggregate(last=Max("number"))["last"] or 0) + 1
    why = _clean_and_validate_text(note, MAX_NOTE_LENGTH, _("Summarise the changes."))
    row = Version.objects.create(consultation=locked, number=number, text=cleaned, note=why, created_at=clock.now())
    for pk, resolution in (integrates or {}).items():
        _resolve_objection(get_objection(locked, pk), ObjectionOutcome.INTEGRATED, resolution, row)
    return row


def get_objection(consultation: Consultation, pk: int) -> Objection:
    objection = consultation.objections.filter(pk=pk).first()
    if objection is None:
        raise NotAllowedError(_("This objection does not relate to this proposal."))
    return objection


@transaction.atomic
def cast_final_vote(*, participant: Participant, code: str, value: int) -> Ballot:
    """Vote yes, no or abstain on the current text; the vote can be changed until closing."""
    consultation = lock_consultation(participant.consultation)
    consent_rules.check_step(consultation, ConsentStep.DECIDE)
    answers.save_answer(participant=participant, item=consultation.items.get(type=ItemType.PROPOSAL), value=value)
    return answers.submit_ballot(participant=participant, code=code)


@transaction.atomic
def go_to_next_step(*, consultation: Consultation, user: User, despite_silence: bool = False) -> Consultation:
    """Advance to the next step and notify participants.

    Raise NotAllowedError while a question or objection is unresolved. Also raise if too few people responded at the
    objections step, unless `despite_silence` is set.
    """
    locked = lock_consultation(consultation)
    rules.check_facilitate(locked, user)
    next_step = consent_rules.require_next_step(locked)
    if not despite_silence:
        consent_rules.check_enough_responses(locked)
    return _start_step(locked, next_step)


@transaction.atomic
def reopen_objections(*, consultation: Consultation, user: User) -> Consultation:
    """Return to the objections step, since the amended text may raise new ones."""
    locked = lock_consultation(consultation)
    rules.check_facilitate(locked, user)
    consent_rules.check_step(locked, ConsentStep.INTEGRATE)
    return _start_step(locked, ConsentStep.OBJECT)


def _start_step(consultation: Consultation, step: ConsentStep) -> Consultation:
    """Set the step, reset attendance so that everyone is asked again, and notify participants."""
    consultation.step = step
    consultation.save(update_fields=["step"])
    Attendance.objects.filter(round__consultation=consultation).delete()
    emails.notify_consent_step(consultation)
    return consultation


def _clean_and_validate_text(text: Any, max_length: int, empty_message: str = "") -> str:
    cleaned = core_text.clean(str(text))
    if empty_message and not cleaned:
        raise NotAllowedError(empty_message)
    if len(cleaned) > max_length:
        raise NotAllowedError(_("Shorten this text: it has more than %(most)s characters.") % {"most": max_length})
    return cleaned
