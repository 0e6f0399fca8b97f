"""Join, resume and leave a workshop, choose a scenario role, and merge duplicate participants.

Participants have no account: a secret in a cookie identifies them.
"""

import hmac
from collections.abc import Iterable

from django.db import IntegrityError, transaction
from django.db.models import F, QuerySet
from django.utils.crypto import salted_hmac
from django.utils.translation import gettext as _

from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock, fast_select, ids, text, tokens
from boucle.foundation.lifecycle.actions import ContactDetails, save_contact
from boucle.foundation.lifecycle.enums import Purpose
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.personal_data.engine import MASK
from boucle.together.workshops import rules
from boucle.together.workshops.cards.actions import duplicates
from boucle.together.workshops.enums import AccessNeed, StepType
from boucle.together.workshops.models import Mark, NeedCount, Participant, Step, Table, Workshop
from boucle.together.workshops.steps.actions import base, topics, verdicts
from boucle.together.workshops.tables import actions as tables_actions

MAX_NICKNAME_LENGTH, MAX_ROLE_LENGTH = 40, 80
MAX_PARTICIPANTS = 600
RESUME_CODE_LENGTH = 6
DEVICE_SIGNER = tokens.TokenSigner("boucle.workshops.device")


def find_workshop_by_code(code: str) -> Workshop | None:
    normalized = ids.normalize_code(code)
    return next(iter(_list_with_code(code=normalized)), None) if normalized else None


def join_workshop(
    *,
    workshop: Workshop,
    nickname: str,
    role: str = "",
    is_remote: bool = False,
    email: str = "",
    needs: Iterable[AccessNeed] = (),
) -> tuple[Participant, str]:
    """Create a participant, and return (participant, secret for their cookie).

    With an `email`, they will be sent the workshop's date and report. `needs` are accessibility needs. Raise
    NotAllowedError if the nickname is empty or taken, or the workshop is full or over.
    """
    rules.check_not_ended(workshop)
    name = clean_nickname(workshop, nickname)
    secret = ids.generate_secret()
    try:
        with transaction.atomic():
            participant = Participant.objects.create(
                workshop=workshop,
                nickname=name,
                secret_hash=ids.hash_secret(secret),
                role=text.clean_line(role)[:MAX_ROLE_LENGTH],
                is_remote=is_remote,
                joined_at=clock.now(),
            )
            if email:
                participant.contact = save_contact(
                    contribution=workshop.contribution, purpose=Purpose.SUBSCRIBER, details=ContactDetails(email=email)
                )
                participant.save(update_fields=["contact"])
            _increment_needs(workshop, needs)
            _announce_arrival(workshop)
    except IntegrityError as error:
        raise NotAllowedError(_("Somebody here has this nickname: choose another one.")) from error
    return participant, secret


def clean_nickname(workshop: Workshop, nickname: str) -> str:
    name = text.clean_line(nickname)[:MAX_NICKNAME_LENGTH]
    if not name:
        raise NotAllowedError(_("Choose a nickname: it appears on your cards."))
    taken = [text.fold(other) for other in workshop.participants.values_list("nickname", flat=True)]
    if text.fold(name) in taken:
        raise NotAllowedError(_("This nickname is taken. If it is yours, enter your resume code below."))
    if len(taken) >= MAX_PARTICIPANTS:
        raise NotAllowedError(_("This workshop is full."))
    return name


def _announce_arrival(workshop: Workshop) -> None:
    breakout = workshop.steps.filter(number=workshop.step, type=StepType.BREAKOUT).first()
    if breakout is not None and breakout.settings.get("assigns_seats"):
        tables_actions.seat_remaining(breakout)
    base.refresh_counts(workshop)


def _increment_needs(workshop: Workshop, needs: Iterable[AccessNeed]) -> None:
    for need in needs:
        row, _is_new = NeedCount.objects.get_or_create(workshop=workshop, need=need)
        NeedCount.objects.filter(pk=row.pk).update(people=F("people") + 1)


def get_resume_code(participant: Participant) -> str:
    """Return the code with which a participant continues on another device."""
    digest = salted_hmac("boucle.workshops.resume", participant.secret_hash, algorithm="sha256").digest()
    return "".join(ids.ALPHABET[byte % len(ids.ALPHABET)] for byte in digest[:RESUME_CODE_LENGTH])


def issue_device_secret(workshop: Workshop, resume_code: str) -> str:
    """Return a cookie value for the participant with this resume code, or "" if the code is unknown.

    The cookies on the participant's other devices stay valid.
    """
    code = ids.normalize_code(resume_code).encode()
    for participant in workshop.participants.all():
        if hmac.compare_digest(get_resume_code(participant).encode(), code):
            return DEVICE_SIGNER.sign(participant.secret_hash)
    return ""


def resume_participant(workshop: Workshop, secret: str) -> Participant | None:
    """Return the participant with this secret, marking them present again if they had left."""
    if not secret:
        return None
    secret_hash = DEVICE_SIGNER.unsign(secret) or ids.hash_secret(secret)
    participant = next(iter(_list_with_secret(workshop_id=workshop.pk, secret_hash=secret_hash)), None)
    if participant is not None and participant.left_at is not None:
        participant.left_at = None
        participant.save(update_fields=["left_at"])
        with transaction.atomic():
            _announce_arrival(workshop)
    return participant


@transaction.atomic
def choose_role(*, step: Step, participant: Participant, index: int) -> None:
    rules.check_not_ended(step.workshop)
    if step.type != StepType.ROLES or not 0 <= index < len(step.lanes):
        raise NotAllowedError(_("Choose one of the roles."))
    participant.scenario_role = step.lanes[index]
    participant.save(update_fields=["scenario_role"])
    base.reload_pages(step.workshop, f"person-{participant.pk}")


@transaction.atomic
def leave_workshop(*, participant: Participant) -> None:
    """Mark a participant as absent. Their cards and votes remain, but they stop being their table's rapporteur."""
    participant.left_at = clock.now()
    participant.save(update_fields=["left_at"])
    if participant.workshop.is_open:
        tables = Table.objects.filter(rapporteur=participant, breakout__number=participant.workshop.step)
        for table in tables:
            base.reload_pages(participant.workshop, f"table-{table.pk}")
        tables.update(rapporteur=None)
    base.refresh_counts(participant.workshop)


def anonymize_participants(participants: QuerySet[Participant]) -> None:
    """Remove their nicknames, which must stay unique. Their cards and votes remain."""
    for participant in participants:
        participant.nickname = f"{MASK} {participant.pk}"
        participant.role = ""
        participant.save(update_fields=["nickname", "role"])


@transaction.atomic
def merge_participants(*, duplicate: Participant, into: Participant, user: User) -> list[Mark]:
    """Move the cards, votes and seats of somebody who joined twice to `into`, then delete `duplicate`.

    Return the votes that were dropped because they would count twice.
    """
    workshop = base.lock_workshop(into.workshop, user)
    if duplicate == into:
        raise NotAllowedError(_("Choose two different participants."))
    dropped = duplicates.merge_votes(duplicate, into)
    base.reload_pages(workshop)
    duplicate.cards.update(author=into)
    duplicate.seats.exclude(breakout__in=list(into.seats.values_list("breakout", flat=True))).update(participant=into)
    Table.objects.filter(rapporteur=duplicate).update(rapporteur=into)
    into.contact = into.contact or duplicate.contact
    into.save(update_fields=["contact"])
    duplicate.delete()
    topics.reassign_topics(workshop)
    verdicts.update_tasks(workshop)
    return dropped


@fast_select.cache_sql
def _list_with_code(*, code: str) -> QuerySet[Workshop]:
    return Workshop.objects.select_related("contribution__territory").filter(code=code)


@fast_select.cache_sql
def _list_with_secret(*, workshop_id: int, secret_hash: str) -> QuerySet[Participant]:
    return Participant.objects.filter(workshop=workshop_id, secret_hash=secret_hash)
