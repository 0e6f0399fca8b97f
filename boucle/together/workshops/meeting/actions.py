"""Set a workshop's date, venue and the attendance wanted for each role, and run its date poll."""

from collections.abc import Mapping, Sequence
from datetime import datetime
from uuid import uuid4

from django.db import transaction
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock, text
from boucle.foundation.core.columns import fit
from boucle.foundation.core.formatting import format_datetime
from boucle.foundation.core.languages import use_language
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.messages.actions import notifier
from boucle.foundation.messages.enums import Template
from boucle.foundation.territories import actions as territories_actions
from boucle.together.workshops import rules
from boucle.together.workshops.enums import DateAnswer
from boucle.together.workshops.lab import news
from boucle.together.workshops.lab import queries as lab_queries
from boucle.together.workshops.models import Availability, Participant, ProposedDate, Workshop
from boucle.together.workshops.people import emails
from boucle.together.workshops.steps.actions.base import lock_workshop, reload_pages

MAX_DATES = 20


@transaction.atomic
def change_meeting(*, workshop: Workshop, user: User, held_at: datetime | None, where: str) -> news.Reach:
    """Set the date and the venue. If either changes, tell the participants, the invited panel and the facilitators."""
    locked = lock_workshop(workshop, user)
    where = fit(Workshop, "where", text.clean_line(where))
    if (_drop_seconds(held_at), where) == (_drop_seconds(locked.held_at), locked.where):
        return news.Reach(0, [])
    locked.held_at = held_at
    locked.where = where
    locked.save(update_fields=["held_at", "where"])
    reload_pages(locked)
    territories_actions.bump_revision(territory_id=locked.contribution.territory_id)
    with use_language(locked.contribution.language):
        return _announce(locked, user)


@transaction.atomic
def set_venue(*, workshop: Workshop, user: User, where: str) -> news.Reach:
    locked = lock_workshop(workshop, user)
    return change_meeting(workshop=locked, user=user, held_at=locked.held_at, where=where)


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
def choose_date(*, date: ProposedDate, user: User, where: str | None = None) -> news.Reach:
    locked = lock_workshop(date.workshop, user)
    venue = locked.where if where is None else where
    return change_meeting(workshop=locked, user=user, held_at=date.starts_at, where=venue)


def _drop_seconds(value: datetime | None) -> datetime | None:
    """Forms show minutes, so saving one unchanged must not look like a new date."""
    return value.replace(second=0, microsecond=0) if value else None


def _announce(workshop: Workshop, user: User) -> news.Reach:
    source = workshop.contribution
    change = uuid4().hex[:12]
    prefix = f"{Template.WORKSHOP_DATE}:{workshop.pk}:"
    for outdated in (prefix, f"lab:{prefix}"):
        notifier.cancel_notifications(prefix=outdated)
    title = news.format_title(source)
    path = reverse("workshops:take_part", args=[workshop.code])
    when = format_datetime(workshop.held_at) if workshop.held_at else _("date to be confirmed")
    body = _("New date or venue: %(details)s.") % {"details": ", ".join(filter(None, [when, workshop.where]))}
    context = {"title": title, "when": when, "news": body}
    if workshop.held_at:
        context["calendar_path"] = reverse("workshops:calendar", args=[workshop.code])
    emailed = emails.notify_participants(
        workshop, Template.WORKSHOP_DATE, dedupe_key=change, context=context, once={"private_path": path}
    )
    told = {lab_queries.build_identity(each.nickname, each.contact.email) for each in emailed if each.contact}
    members = [each for each in lab_queries.select_invited(source) if lab_queries.identify(each.contact) not in told]
    panel = news.notify_members(members, prefix + change, title, body, path)
    staff = notifier.notify(
        to=workshop.list_facilitators(),
        by=user,
        key=prefix + change,
        territory=source.territory,
        situation=source.situation,
        text=body,
        path=reverse("workshops:lead", args=[source.reference]),
        email=notifier.Email(subject=source.title),
    )
    unreached = [each.nickname for each in workshop.participants.filter(contact=None, left_at=None)]
    return news.Reach(len(emailed) + len(unreached) + panel.people + len(staff.emails), unreached + panel.unreached)
