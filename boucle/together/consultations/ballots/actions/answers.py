"""Admit participants, save their answers and submit their ballots. A ballot can be edited until the round closes."""

import secrets
from contextlib import suppress
from typing import Any

from django.db import transaction
from django.utils.translation import gettext as _

from boucle.foundation.core import text
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.together.consultations import queries, rules
from boucle.together.consultations.ballots import codes, validators
from boucle.together.consultations.ballots.actions import attendance, participants
from boucle.together.consultations.ballots.receipts import compute_receipt
from boucle.together.consultations.consent import rules as consent_rules
from boucle.together.consultations.enums import Access, ItemType, Method
from boucle.together.consultations.models import (
    Answer,
    Ballot,
    Consultation,
    Group,
    Item,
    Panellist,
    Participant,
    Round,
    ShownFeedback,
)

MAX_REASON_LENGTH = 2000


def get_or_create_participant(*, code: str, former: str = "") -> Participant:
    """Return the participant for an access code, creating the participant on the first visit.

    `former` is an access code that this device used before. If both codes belong to one panellist (an invited person),
    `code` is linked to the participant of `former`. Raise NotAllowedError for an invalid code, and AlreadyAnsweredError
    if the person already answered with another code.
    """
    participant = queries.find_participant_by_code(code)
    panellist = queries.find_panellist_by_code(code)
    if panellist is not None and panellist.left_on is not None:
        raise NotAllowedError(_("This invitation has expired."))
    if participant is not None:
        _check_not_replaced(participant, panellist)
    if panellist is None:
        if participant is None:
            raise NotAllowedError(_("Unknown code: check what you entered, or request a new link."))
        return participant
    if (
        former
        and codes.normalize_code(former) != codes.normalize_code(code)
        and queries.find_panellist_by_code(former) == panellist
    ):
        with suppress(NotAllowedError):  # the former code is unused, or its votes cannot be merged
            return participants.merge_codes(code=code, former=former)
    return participant or _admit_panellist(panellist, code)


@transaction.atomic
def _admit_panellist(panellist: Panellist, code: str) -> Participant:
    rules.check_not_closed(panellist.consultation)
    participant = participants.get_or_create_for_code(panellist, code)
    _record_first_visit(panellist, participant)
    return participant


def _check_not_replaced(participant: Participant, panellist: Panellist | None) -> None:
    """Raise NotAllowedError if an invited person's code was replaced, so that they cannot answer twice."""
    if participant.consultation.access != Access.PUBLIC and panellist is None:
        raise NotAllowedError(_("This code was replaced by another one: use the newest letter, or the newest email."))


def _record_first_visit(panellist: Panellist, participant: Participant) -> None:
    """Record a panellist's first visit. Unless the consultation is anonymous, link the panellist to the participant.

    An opinion map has no ballot to submit, so the visit also counts as having answered.
    """
    consultation = panellist.consultation
    panellist.came_on = panellist.came_on or attendance.get_privacy_safe_date(panellist)
    panellist.has_said = panellist.has_said or consultation.method == Method.OPINIONS
    if not consultation.is_anonymous:
        panellist.key = participant.pk
    panellist.save(update_fields=["came_on", "has_said", "key"])


@transaction.atomic
def join_consultation(
    *, consultation: Consultation, group: Group | None = None, code: str = "", on_paper: bool = False
) -> tuple[Participant, str]:
    """Create a participant for a person who was not invited. Return the participant and their access code.

    The join form carries a pre-generated `code`, so submitting it twice creates one participant. Raise NotAllowedError
    if an invitation is required.
    """
    rules.check_not_closed(consultation)
    if consultation.access != Access.PUBLIC and not (on_paper and consultation.access == Access.MAIL):
        raise NotAllowedError(_("This consultation is by invitation only: enter your code."))
    code = code or codes.generate_code()
    participant, _is_new = Participant.objects.get_or_create(
        code_hash=codes.hash_for_participant(code), defaults={"consultation": consultation, "group": group}
    )
    return participant, code


@transaction.atomic
def save_answer(
    *,
    participant: Participant,
    item: Item,
    value: Any,
    reason: str = "",
    may_quote: bool = False,
    round: Round | None = None,  # noqa: A002  # the model's own name
) -> Answer:
    """Save an answer in the open round, replacing any earlier one to the item.

    Raise NotAllowedError after the close, for an item that the round does not ask, or for an invalid value.
    """
    round_ = validators.require_open_round(round or queries.find_open_round(participant.consultation))
    if item.is_withdrawn or not round_.asked.filter(item=item).exists():
        raise NotAllowedError(_("This round does not ask that."))
    consent_rules.check_final_vote_open(item)
    checked = validators.clean_value(item, value)
    reason = text.clean(reason)
    if len(reason) > MAX_REASON_LENGTH:
        raise NotAllowedError(_("Shorten your reason: it has more than 2,000 characters."))
    ballot = _get_or_create_ballot(participant, round_)
    answer = _upsert_answer(ballot, item, value=checked, reason=reason, may_quote=may_quote)
    if ballot.is_sent:
        _check_ballot_totals(participant.consultation, ballot)
        mark_ballot_sent(ballot)
    return answer


@transaction.atomic
def save_option_answers(*, participant: Participant, values: dict[Item, Any]) -> Ballot:
    """Replace the participant's answers to the open round's options, clearing any option not in `values`.

    Dots placed on a withdrawn option become available again. Raise NotAllowedError if the round is closed, an option is
    not in the round, or there are too many dots.
    """
    round_ = validators.require_open_round(queries.find_open_round(participant.consultation))
    asked = {item.pk for item in queries.list_round_items(round_) if item.type == ItemType.OPTION}
    if not asked.issuperset(item.pk for item in values):
        raise NotAllowedError(_("This round does not ask that."))
    checked = {item: validators.clean_value(item, value) for item, value in values.items()}
    filled = {item: value for item, value in checked.items() if value}
    ballot = _get_or_create_ballot(participant, round_)
    ballot.answers.filter(item__type=ItemType.OPTION).exclude(item__in=[item.pk for item in filled]).delete()
    for item, value in filled.items():
        _upsert_answer(ballot, item, value=value)
    _check_ballot_totals(participant.consultation, ballot)
    if ballot.is_sent:
        mark_ballot_sent(ballot)
    return ballot


def _get_or_create_ballot(participant: Participant, round_: Round) -> Ballot:
    """Return the participant's ballot for the round; concurrent requests get the same row."""
    ballot = Ballot.objects.filter(participant=participant, round=round_).first()
    if ballot is not None:
        return ballot
    Ballot.objects.bulk_create([Ballot(participant=participant, round=round_)], ignore_conflicts=True)
    return Ballot.objects.get(participant=participant, round=round_)


def _upsert_answer(ballot: Ballot, item: Item, **fields: Any) -> Answer:
    answer = Answer.objects.filter(sheet=ballot, item=item).first()
    if answer is None:
        answer = Answer(sheet=ballot, item=item, **fields)
        unique, changed = ["sheet", "item"], list(fields)  # on a concurrent insert, the last write wins
        Answer.objects.bulk_create([answer], update_conflicts=True, unique_fields=unique, update_fields=changed)
        return answer
    for name, value in fields.items():
        setattr(answer, name, value)
    answer.save(update_fields=list(fields))
    return answer


@transaction.atomic
def record_shown_feedback(*, participant: Participant, round: Round, item: Item, feedback: dict[str, Any]) -> None:  # noqa: A002  # the model's own name
    """Record the group feedback that a participant saw for an item. Only the first feedback is kept."""
    shown = ShownFeedback(sheet=_get_or_create_ballot(participant, round), item=item, feedback=feedback)
    ShownFeedback.objects.bulk_create([shown], ignore_conflicts=True)


@transaction.atomic
def submit_ballot(*, participant: Participant, code: str) -> Ballot:
    """Submit the open round's ballot and issue its receipt; resubmitting updates it.

    Raise NotAllowedError if it is empty or exceeds the dots or the budget.
    """
    round_ = validators.require_open_round(queries.find_open_round(participant.consultation))
    ballot = queries.find_ballot(participant, round_)
    if ballot is None or not ballot.answers.exists():
        raise NotAllowedError(_("Your ballot is empty: answer at least one question."))
    _check_ballot_totals(participant.consultation, ballot)
    attendance.record_attendance(round_, code, is_again=bool(ballot.receipt))
    mark_ballot_sent(ballot)
    return ballot


@transaction.atomic
def finish_voting(*, participant: Participant, code: str) -> None:
    """Mark an opinion map's participant as done, which stops reminders. Raise NotAllowedError after the close."""
    attendance.record_attendance(
        validators.require_open_round(queries.find_open_round(participant.consultation)), code, is_again=True
    )


def _check_ballot_totals(consultation: Consultation, ballot: Ballot) -> None:
    if consultation.method == Method.BUDGET:
        validators.check_option_totals(consultation, list(ballot.answers.select_related("item")))


def mark_ballot_sent(ballot: Ballot) -> None:
    """Mark the ballot as submitted, and compute its receipt from its current answers."""
    ballot.is_sent = True
    ballot.salt = ballot.salt or secrets.token_hex(16)
    ballot.receipt = compute_receipt(
        ballot.salt, {a.item.number: a.value for a in ballot.answers.select_related("item")}
    )
    ballot.save(update_fields=["is_sent", "salt", "receipt"])
