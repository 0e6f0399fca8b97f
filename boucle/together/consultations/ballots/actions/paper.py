"""Record paper ballots entered by the facilitator, with the same validation as online ones."""

from collections.abc import Mapping
from typing import Any

from django.db import transaction
from django.utils.translation import gettext as _

from boucle.foundation.accounts.models import User
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.together.consultations import rules
from boucle.together.consultations.ballots import codes, validators
from boucle.together.consultations.ballots.actions import answers as ballots_answers
from boucle.together.consultations.ballots.actions import attendance
from boucle.together.consultations.enums import Access, Method
from boucle.together.consultations.models import Consultation, Group, Item, Participant, Round
from boucle.together.consultations.opinions import actions as opinions_actions

ValuesByItem = Mapping[Item, Any]


@transaction.atomic
def record_paper_ballot(
    *,
    round: Round,  # noqa: A002  # the model's name
    user: User,
    answers: ValuesByItem,
    code: str = "",
    group: Group | None = None,
    replaces: bool = False,
) -> Participant:
    """Record a paper ballot under the access code printed on it. The code is optional if anyone may take part.

    Raise NotAllowedError if the ballot is empty, the code is invalid, or the code was used and `replaces` is false.
    """
    consultation = round.consultation
    rules.check_facilitate(consultation, user)
    validators.require_open_round(round)
    values = {item: value for item, value in answers.items() if value not in (None, "", [])}
    if not values:
        raise NotAllowedError(_("This ballot is empty: enter at least one answer."))
    if code.strip():
        participant = _get_or_create_participant(consultation, code)
    else:
        participant, code = _create_walk_in_participant(consultation, group)
    if _has_answered(participant, round) and not replaces:
        raise NotAllowedError(
            _("This code has already been used. Tick “replaces” if the paper ballot is the one that counts.")
        )
    _save_and_submit_answers(participant, round, values, code)
    participant.is_paper = True
    participant.entered_by = user
    participant.save(update_fields=["is_paper", "entered_by"])
    return participant


def _get_or_create_participant(consultation: Consultation, code: str) -> Participant:
    if not codes.normalize_code(code):
        raise NotAllowedError(_("A code has twelve letters and digits, such as 7K4P-92QX-M3TD."))
    participant = ballots_answers.get_or_create_participant(code=code)
    if participant.consultation_id != consultation.pk:
        raise NotAllowedError(_("This code belongs to another consultation."))
    return participant


def _create_walk_in_participant(consultation: Consultation, group: Group | None) -> tuple[Participant, str]:
    if consultation.access == Access.PANEL:
        raise NotAllowedError(_("Only invited people can take part: enter the code on your invitation."))
    return ballots_answers.join_consultation(consultation=consultation, group=group, on_paper=True)


def _has_answered(participant: Participant, round_: Round) -> bool:
    if participant.consultation.method == Method.OPINIONS:
        return participant.votes.exists()
    return participant.sheets.filter(round=round_, is_sent=True).exists()


def _save_and_submit_answers(participant: Participant, round_: Round, values: ValuesByItem, code: str) -> None:
    if participant.consultation.method == Method.OPINIONS:
        for item, value in values.items():
            opinions_actions.cast_vote(participant=participant, item=item, value=value)
        attendance.record_attendance(round_, code, is_again=True)
        return
    participant.sheets.filter(round=round_).update(is_sent=False)
    for ballot in participant.sheets.filter(round=round_):
        ballot.answers.exclude(item__in=[item.pk for item in values]).delete()  # left blank on paper
    for item, value in values.items():
        ballots_answers.save_answer(participant=participant, item=item, value=value, round=round_)
    ballots_answers.submit_ballot(participant=participant, code=code)
