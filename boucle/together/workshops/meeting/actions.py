"""Set a workshop's venue and the attendance wanted for each role, and run its date poll."""

from collections.abc import Mapping, Sequence
from datetime import datetime

from django.db import transaction
from django.urls import reverse
from django.utils import translation
from django.utils.translation import gettext as _

from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock, text
from boucle.foundation.core.formatting import format_datetime
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.messages.enums import Template
from boucle.together.workshops import rules
from boucle.together.workshops.enums import DateAnswer
from boucle.together.workshops.models import Availability, Participant, ProposedDate, Workshop
from boucle.together.workshops.people import emails
from boucle.together.workshops.steps.actions.base import lock_workshop

MAX_DATES = 20


@transaction.atomic
def set_venue(*, workshop: Workshop, user: User, where: str) -> Workshop:
    locked = lock_workshop(workshop, user)
    locked.where = text.clean_line(where)[:200]
    locked.save(update_fields=["where"])
    return locked


@transaction.atomic
def set_wanted_roles(*, workshop: Workshop, user: User, roles: Sequence[tuple[str, int]]) -> Workshop:
    locked = lock_workshop(workshop, user)
    locked.wanted = [list(role) for role in roles]
    locked.save(update_fields=["wanted"])
    return locked


@transaction.atomic
def propose_date(*, workshop: Workshop, user: User, starts_at: datetime) -> ProposedDate:
    locked = lock_workshop(workshop, user)
    if starts_at <= clock.now():
        raise NotAllowedError(_("This date has passed: choose a future one."))
    if locked.dates.count() >= MAX_DATES:
        raise NotAllowedError(_("There are already %(number)d dates: remove one first.") % {"number": MAX_DATES})
    return ProposedDate.objects.get_or_create(workshop=locked, starts_at=starts_at)[0]


@transaction.atomic
def withdraw_date(*, date: ProposedDate, user: User) -> None:
    lock_workshop(date.workshop, user)
    date.delete()


@transaction.atomic
def save_availabilities(*, workshop: Workshop, participant: Participant, answers: Mapping[int, DateAnswer]) -> None:
    """Save a participant's availability for each date in `answers`, ignoring dates that were withdrawn meanwhile."""
    rules.check_not_ended(workshop)
    for date in workshop.dates.filter(pk__in=answers):
        Availability.objects.update_or_create(date=date, participant=participant, defaults={"suits": answers[date.pk]})


@transaction.atomic
def choose_date(*, date: ProposedDate, user: User) -> Workshop:
    """Set the workshop's date, and email it to the participants who gave an address."""
    workshop = lock_workshop(date.workshop, user)
    if workshop.held_at == date.starts_at:
        return workshop
    workshop.held_at = date.starts_at
    workshop.save(update_fields=["held_at"])
    with translation.override(workshop.contribution.language):
        when = format_datetime(date.starts_at)
    emails.notify_participants(
        workshop,
        Template.WORKSHOP_DATE,
        dedupe_key=f"{date.starts_at:%Y%m%d%H%M}:{clock.now():%Y%m%d%H%M%S}",
        context={
            "when": when,
            "where": workshop.where,
            "calendar_path": reverse("workshops:calendar", args=[workshop.code]),
        },
        once={"private_path": reverse("workshops:take_part", args=[workshop.code])},
    )
    return workshop
