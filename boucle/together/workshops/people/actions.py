"""Join and leave a workshop. A secret in a cookie identifies a returning participant."""

from collections.abc import Iterable

from django.db import IntegrityError, transaction
from django.db.models import F
from django.utils.translation import gettext as _

from boucle.foundation.core import clock, ids, text
from boucle.foundation.lifecycle.actions import ContactDetails, save_contact
from boucle.foundation.lifecycle.enums import Purpose
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.together.workshops import rules
from boucle.together.workshops.enums import AccessNeed
from boucle.together.workshops.models import NeedCount, Participant, Workshop

MAX_NICKNAME_LENGTH, MAX_ROLE_LENGTH = 40, 80
MAX_PARTICIPANTS = 600


def find_workshop_by_code(code: str) -> Workshop | None:
    normalized = ids.normalize_code(code)
    return (
        Workshop.objects.select_related("contribution__territory").filter(code=normalized).first()
        if normalized
        else None
    )


def join_workshop(
    *,
    workshop: Workshop,
    nickname: str,
    role: str = "",
    is_remote: bool = False,
    email: str = "",
    needs: Iterable[AccessNeed] = (),
) -> tuple[Participant, str]:
    """Create a participant and return them with their secret; `email` subscribes them to the date and the report.

    Raise NotAllowedError if the nickname is empty or taken, or the workshop is full or over.
    """
    rules.check_not_ended(workshop)
    name = text.clean_line(nickname)[:MAX_NICKNAME_LENGTH]
    if not name:
        raise NotAllowedError(_("Choose a nickname: your cards carry it."))
    if workshop.participants.count() >= MAX_PARTICIPANTS:
        raise NotAllowedError(_("This workshop is full."))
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
    except IntegrityError as error:
        raise NotAllowedError(_("Somebody here has this nickname: choose another one.")) from error
    return participant, secret


def _increment_needs(workshop: Workshop, needs: Iterable[AccessNeed]) -> None:
    for need in needs:
        row, _is_new = NeedCount.objects.get_or_create(workshop=workshop, need=need)
        NeedCount.objects.filter(pk=row.pk).update(people=F("people") + 1)


def resume_participant(workshop: Workshop, secret: str) -> Participant | None:
    """Return the participant with this secret, marking them present again if they had left."""
    if not secret:
        return None
    participant = Participant.objects.filter(workshop=workshop, secret_hash=ids.hash_secret(secret)).first()
    if participant is not None and participant.left_at is not None:
        participant.left_at = None
        participant.save(update_fields=["left_at"])
    return participant


def leave_workshop(*, participant: Participant) -> None:
    """Mark a participant as absent; their cards remain."""
    participant.left_at = clock.now()
    participant.save(update_fields=["left_at"])
