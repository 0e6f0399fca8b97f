"""Date poll: propose dates, collect availabilities, then choose and announce one."""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime, timedelta

from django.db import transaction
from django.urls import reverse
from django.utils import translation
from django.utils.translation import gettext as _
from icalendar import Calendar, Event

from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.messages.enums import Template
from boucle.foundation.messages.queries import format_datetime
from boucle.together.workshops import rules
from boucle.together.workshops.enums import DateAnswer
from boucle.together.workshops.models import Availability, Participant, ProposedDate, Workshop
from boucle.together.workshops.people import emails
from boucle.together.workshops.steps.actions.workshop import lock_workshop

MAX_DATES = 20
MIN_EVENT_MINUTES = 60


@dataclass(frozen=True)
class DateTally:
    """A proposed date and its answer counts; `own` is the reader's answer, if any."""

    date: ProposedDate
    yes: int
    if_needed: int
    no: int
    own: int | None
    is_best: bool


def list_date_tallies(workshop: Workshop, participant: Participant | None = None) -> list[DateTally]:
    dates = list(workshop.dates.prefetch_related("answers"))
    counts = {
        date.pk: [sum(answer.suits == value for answer in date.answers.all()) for value in DateAnswer] for date in dates
    }
    best = max((_rank_date(value) for value in counts.values()), default=(0, 0))
    tallies = []
    for date in dates:
        no, if_needed, yes = counts[date.pk]
        own = next(
            (answer.suits for answer in date.answers.all() if participant and answer.participant_id == participant.pk),
            None,
        )
        tallies.append(DateTally(date, yes, if_needed, no, own, any(best) and _rank_date(counts[date.pk]) == best))
    return tallies


def _rank_date(counts: list[int]) -> tuple[int, int]:
    """Sort key: people who can come, then those who answered a plain yes."""
    _no, if_needed, yes = counts
    return yes + if_needed, yes


@transaction.atomic
def propose_date(*, workshop: Workshop, user: User, starts_at: datetime) -> ProposedDate:
    """Add a date; idempotent. Raise NotAllowedError if it is past or there are too many."""
    locked = lock_workshop(workshop, user)
    if starts_at <= clock.now():
        raise NotAllowedError(_("This date is past: choose one to come."))
    if locked.dates.count() >= MAX_DATES:
        raise NotAllowedError(_("There are %(number)d dates already: take one out first.") % {"number": MAX_DATES})
    return ProposedDate.objects.get_or_create(workshop=locked, starts_at=starts_at)[0]


@transaction.atomic
def withdraw_date(*, date: ProposedDate, user: User) -> None:
    lock_workshop(date.workshop, user)
    date.delete()


@transaction.atomic
def save_availabilities(*, workshop: Workshop, participant: Participant, answers: Mapping[int, DateAnswer]) -> None:
    """Replace a participant's answers, ignoring dates withdrawn meanwhile."""
    rules.check_not_ended(workshop)
    for date in workshop.dates.filter(pk__in=answers):
        Availability.objects.update_or_create(date=date, participant=participant, defaults={"suits": answers[date.pk]})


@transaction.atomic
def choose_date(*, date: ProposedDate, user: User) -> Workshop:
    """Set the meeting date and, if it changed, email the participants."""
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


def render_ics(workshop: Workshop, url: str) -> bytes:
    """Return the meeting as iCalendar; its stable UID makes a new date replace the old one."""
    assert workshop.held_at is not None, "asked where a date is kept"
    minutes = max(MIN_EVENT_MINUTES, sum(workshop.steps.values_list("minutes", flat=True)))
    event = Event()
    event.add("uid", f"workshop-{workshop.contribution.uid}")
    event.add("dtstamp", clock.now())
    event.add("dtstart", workshop.held_at)
    event.add("dtend", workshop.held_at + timedelta(minutes=minutes))
    event.add("summary", workshop.contribution.title)
    if workshop.where:
        event.add("location", workshop.where)
    event.add("url", url)
    calendar = Calendar()
    calendar.add("prodid", "-//Boucle//workshops//")
    calendar.add("version", "2.0")
    calendar.add("method", "PUBLISH")
    calendar.add_component(event)
    return bytes(calendar.to_ical())
