"""Create a workshop, share it, and run it from opening to report."""

import secrets
from datetime import datetime
from typing import Any
from uuid import UUID

from django.conf import settings
from django.db import transaction
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock, ids
from boucle.foundation.core import text as core_text
from boucle.foundation.core.columns import fit
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import rules as lifecycle_rules
from boucle.foundation.lifecycle.enums import Origin, State
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.messages import actions as messages_actions
from boucle.foundation.messages.enums import Template
from boucle.foundation.messages.models import OutgoingEmail
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories import actions as territories_actions
from boucle.foundation.territories.models import Territory
from boucle.together.workshops import rules
from boucle.together.workshops.enums import Stage, StepType
from boucle.together.workshops.lab import news
from boucle.together.workshops.meeting import actions as meeting_actions
from boucle.together.workshops.models import Workshop
from boucle.together.workshops.people import emails
from boucle.together.workshops.steps.actions import base, crossing, editing, running
from boucle.together.workshops.tables import actions as tables_actions

CODE_LENGTH = 4  # a million codes


@transaction.atomic
def create_workshop(
    *,
    territory: Territory,
    user: User,
    title: str,
    text: str,
    chain: str = "free",
    situation: Situation | None = None,
    held_at: datetime | None = None,
    where: str = "",
    form_key: UUID | None = None,
) -> Workshop:
    """Create a draft workshop. A second call with the same `form_key` returns the first workshop.

    `chain` is the code of the preset format that provides the steps, or "" for no steps. Raise ForbiddenError unless
    the user coordinates the territory, and NotAllowedError if the title is empty.
    """
    accounts_rules.check_coordinate(user, territory.pk)
    if not core_text.clean_line(title):
        raise NotAllowedError(_("Enter a title for the workshop."))
    created = lifecycle_actions.propose(
        kind="workshop",
        territory=territory,
        content={"title": title, "text": text},
        by=lifecycle_rules.Principal(user=user),
        situation=situation,
        origin=Origin.STAFF,
        form_key=form_key,
    )
    workshop = Workshop.objects.select_related("contribution__territory").get(pk=created.contribution.pk)
    if created.is_new:
        workshop.facilitator = user
        workshop.held_at = held_at
        workshop.where = fit(Workshop, "where", core_text.clean_line(where))
        workshop.save()
        if chain:
            editing.create_format_steps(workshop, chain)
    return workshop


@transaction.atomic
def update_workshop(
    *, workshop: Workshop, user: User, title: str, text: str, held_at: datetime | None, where: str
) -> news.Reach:
    locked = base.lock_workshop(workshop, user)
    if (title, text) != (locked.contribution.title, locked.contribution.text):
        by = lifecycle_rules.Principal(user=user)
        revised = lifecycle_actions.revise(
            contribution=locked.contribution, content={"title": title, "text": text}, by=by
        )
        if revised.has_waiting_revision:
            lifecycle_actions.publish(contribution=revised, by=by)
    _reload_and_invalidate_pages(locked)
    return meeting_actions.change_meeting(workshop=locked, user=user, held_at=held_at, where=where)


def generate_unique_code() -> str:
    while True:
        code = "".join(secrets.choice(ids.ALPHABET) for _ in range(CODE_LENGTH))
        if not Workshop.objects.filter(code=code).exists():
            return code


@transaction.atomic
def go_to_step(*, workshop: Workshop, user: User, number: int) -> Workshop:
    """Make a plenary step the current step, and restart its timer.

    Any open vote is closed. A workshop that is still in preparation is opened and published.
    """
    locked = base.lock_workshop(workshop, user)
    step = locked.steps.filter(number=number, table=None).first()
    if step is None:
        raise NotAllowedError(_("There is no step %(number)d.") % {"number": number})
    if locked.step == number:
        return locked
    if locked.stage == Stage.PREPARED:
        _open_workshop(locked)
    running.close_votes(locked.steps.all())
    crossing.prepare_futures(step)
    running.start_step(step)
    if step.type == StepType.BREAKOUT:
        tables_actions.open_tables(step)
    locked.step = number
    locked.save(update_fields=["step"])
    _reload_and_invalidate_pages(locked)
    return locked


def _open_workshop(workshop: Workshop) -> None:
    if workshop.contribution.state == State.PROPOSED:
        lifecycle_actions.publish(
            contribution=workshop.contribution, by=lifecycle_rules.SYSTEM
        )  # the caller checked permissions
        workshop.contribution.refresh_from_db()
    for step in workshop.steps.filter(settings__has_key="is_case"):  # the test may have been run since
        editing.write_case(step)
    workshop.stage = Stage.OPEN
    workshop.opened_at = clock.now()
    workshop.save(update_fields=["stage", "opened_at"])


@transaction.atomic
def end_workshop(*, workshop: Workshop, user: User) -> Workshop:
    """End the workshop, which makes its board read-only. The report stays private until `set_report_public`."""
    locked = base.lock_workshop(workshop, user)
    if not locked.is_open:
        raise NotAllowedError(_("The workshop has not begun."))
    running.close_votes(locked.steps.all())
    locked.stage = Stage.ENDED
    locked.ended_at = clock.now()
    locked.reported_at = None  # unpublish the report, which may now have cards that nobody has previewed
    locked.save(update_fields=["stage", "ended_at", "reported_at"])
    _reload_and_invalidate_pages(locked)
    return locked


@transaction.atomic
def set_report_public(*, workshop: Workshop, user: User, is_public: bool) -> Workshop:
    """Publish the cards, nicknames, photos and projects of an ended workshop, or make them private again."""
    rules.check_facilitate(workshop, user)
    locked = Workshop.objects.select_for_update(of=("self",)).get(pk=workshop.pk)
    if locked.stage != Stage.ENDED:
        raise NotAllowedError(_("The workshop has not ended."))
    locked.reported_at = clock.now() if is_public else None
    locked.save(update_fields=["reported_at"])
    _reload_and_invalidate_pages(locked)
    announced = OutgoingEmail.objects.filter(template=Template.WORKSHOP_OVER, contact__contribution=locked.pk)
    if is_public and not announced.exists():
        emails.notify_participants(locked, Template.WORKSHOP_OVER, dedupe_key="")
    return locked


@transaction.atomic
def reopen_workshop(*, workshop: Workshop, user: User) -> Workshop:
    rules.check_facilitate(workshop, user)
    locked = Workshop.objects.select_for_update(of=("self",)).get(pk=workshop.pk)
    if locked.stage != Stage.ENDED:
        raise NotAllowedError(_("The workshop has not ended."))
    locked.stage = Stage.OPEN
    locked.ended_at = None
    locked.save(update_fields=["stage", "ended_at"])
    _reload_and_invalidate_pages(locked)
    return locked


@transaction.atomic
def hand_over(*, workshop: Workshop, user: User, to: User) -> Workshop:
    locked = base.lock_workshop(workshop, user)
    accounts_rules.check_can_own(to)
    locked.facilitator = to
    locked.save(update_fields=["facilitator"])
    _email_dashboard_link(locked, to)
    return locked


@transaction.atomic
def add_cofacilitator(*, workshop: Workshop, user: User, other: User) -> None:
    rules.check_facilitate(workshop, user)
    accounts_rules.check_can_own(other)
    if not workshop.cofacilitators.filter(pk=other.pk).exists():
        workshop.cofacilitators.add(other)
        _email_dashboard_link(workshop, other)


def remove_cofacilitator(*, workshop: Workshop, user: User, other_id: int) -> None:
    rules.check_facilitate(workshop, user)
    workshop.cofacilitators.remove(other_id)


def _email_dashboard_link(workshop: Workshop, user: User) -> None:
    url = settings.ORIGIN + reverse("workshops:lead", args=[workshop.contribution.reference])
    messages_actions.enqueue_prerendered(
        recipient=user.email,
        subject=_("You facilitate “%(title)s”") % {"title": workshop.contribution.title},
        text=_("Sign in to open the workshop’s dashboard:") + f"\n{url}",
    )


def _reload_and_invalidate_pages(workshop: Workshop) -> None:
    base.reload_pages(workshop)
    territories_actions.bump_revision(territory_id=workshop.contribution.territory_id)


def create_workshop_if_missing(contribution: Contribution, content: dict[str, Any]) -> None:
    if not Workshop.objects.filter(pk=contribution.pk).exists():
        Workshop.objects.create(contribution=contribution, code=generate_unique_code())
