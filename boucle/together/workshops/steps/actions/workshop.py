"""Create a workshop, edit its steps, and run it from opening to report."""

import secrets
from datetime import datetime, timedelta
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
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import rules as lifecycle_rules
from boucle.foundation.lifecycle.enums import Origin, State
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.live import actions as live_actions
from boucle.foundation.messages import actions as messages_actions
from boucle.foundation.messages.enums import Template
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories import actions as territories_actions
from boucle.foundation.territories.models import Territory
from boucle.together.workshops import rules
from boucle.together.workshops.enums import Stage
from boucle.together.workshops.formats.presets import FORMATS
from boucle.together.workshops.formats.step_kinds import STEP_KINDS, StepKind
from boucle.together.workshops.models import Step, Workshop
from boucle.together.workshops.people import emails

CODE_LENGTH = 4  # a million codes
MAX_STEPS = 40
EDITABLE_FIELDS = frozenset({"title", "instruction", "help", "minutes", "lanes", "settings", "source"})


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
    """Create a draft workshop with a format's steps, once per `form_key`.

    Raise ForbiddenError unless the user coordinates the territory, NotAllowedError without a title.
    """
    accounts_rules.check_coordinate(user, territory.pk)
    if not core_text.clean_line(title):
        raise NotAllowedError(_("Give the workshop a title."))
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
        workshop.facilitator, workshop.held_at, workshop.where = user, held_at, core_text.clean_line(where)[:200]
        workshop.save()
        _create_format_steps(workshop, chain)
    return workshop


def generate_unique_code() -> str:
    while True:
        code = "".join(secrets.choice(ids.ALPHABET) for _ in range(CODE_LENGTH))
        if not Workshop.objects.filter(code=code).exists():
            return code


def _create_format_steps(workshop: Workshop, format_code: str) -> None:
    created: list[Step] = []
    for preset in FORMATS[format_code].steps:
        source = created[preset.takes - 1] if preset.takes else None
        step = _create_step(workshop, STEP_KINDS[preset.kind], len(created) + 1, source, str(preset.title))
        if preset.events:
            step.settings["events"] = [str(event) for event in preset.events]
            step.save(update_fields=["settings"])
        created.append(step)


def _create_step(workshop: Workshop, kind: StepKind, number: int, source: Step | None, title: str = "") -> Step:
    return Step.objects.create(
        workshop=workshop,
        number=number,
        way=kind.way,
        title=title or str(kind.title),
        instruction=str(kind.instruction),
        help=str(kind.help),
        minutes=kind.minutes,
        lanes=[str(lane) for lane in kind.lanes],
        settings={name: value if isinstance(value, int) else str(value) for name, value in kind.settings.items()},
        source=source,
    )


@transaction.atomic
def add_step(*, workshop: Workshop, user: User, kind: str) -> Step:
    locked = lock_workshop(workshop, user)
    steps = list(locked.steps.all())
    if len(steps) >= MAX_STEPS:
        raise NotAllowedError(_("A workshop has at most %(number)d steps.") % {"number": MAX_STEPS})
    last = steps[-1] if steps else None
    return _create_step(locked, STEP_KINDS[kind], (last.number if last else 0) + 1, last)


@transaction.atomic
def update_step(*, step: Step, user: User, **fields: Any) -> Step:
    lock_workshop(step.workshop, user)
    unknown = set(fields) - EDITABLE_FIELDS
    if unknown:
        raise TypeError(f"no field that changes: {sorted(unknown)}")
    for name, value in fields.items():
        setattr(step, name, value)
    step.save(update_fields=list(fields))
    live_actions.broadcast(step.workshop.channel, step=step.number)
    return step


@transaction.atomic
def delete_step(*, step: Step, user: User) -> None:
    """Delete a step. Raise NotAllowedError if it has begun, so that nothing written is lost."""
    workshop = lock_workshop(step.workshop, user)
    if step.began_at is not None:
        raise NotAllowedError(_("This step has begun: what was written there stays. You can pass over it."))
    Step.objects.filter(source=step).update(source=step.source)
    number = step.number
    step.delete()
    for later in workshop.steps.filter(number__gt=number).order_by("number"):
        later.number -= 1
        later.save(update_fields=["number"])


@transaction.atomic
def go_to_step(*, workshop: Workshop, user: User, number: int) -> Workshop:
    """Go to step `number` and restart its timer, opening the workshop if needed."""
    locked = lock_workshop(workshop, user)
    step = locked.steps.filter(number=number).first()
    if step is None:
        raise NotAllowedError(_("There is no step %(number)d.") % {"number": number})
    if locked.stage == Stage.PREPARED:
        _open_workshop(locked)
    now = clock.now()
    step.began_at, step.seconds_left = step.began_at or now, None
    step.ends_at = now + timedelta(minutes=step.minutes)
    step.save(update_fields=["began_at", "seconds_left", "ends_at"])
    locked.step = number
    locked.save(update_fields=["step"])
    _broadcast_step(locked)
    return locked


def _open_workshop(workshop: Workshop) -> None:
    if workshop.contribution.state == State.PROPOSED:
        lifecycle_actions.publish(
            contribution=workshop.contribution, by=lifecycle_rules.SYSTEM
        )  # the caller checked permissions
        workshop.contribution.refresh_from_db()
    workshop.stage, workshop.opened_at = Stage.OPEN, clock.now()
    workshop.save(update_fields=["stage", "opened_at"])


@transaction.atomic
def update_timer(*, workshop: Workshop, user: User, minutes: int = 0, is_paused: bool | None = None) -> Step:
    locked = lock_workshop(workshop, user)
    step = locked.steps.filter(number=locked.step).first()
    if step is None:
        raise NotAllowedError(_("No step is under way."))
    now = clock.now()
    seconds = step.get_remaining_seconds(now) + minutes * 60
    paused = step.seconds_left is not None if is_paused is None else is_paused
    step.seconds_left = seconds if paused else None
    step.ends_at = now + timedelta(seconds=seconds)
    step.save(update_fields=["seconds_left", "ends_at"])
    live_actions.broadcast(locked.channel, seconds=seconds, paused=paused)
    return step


@transaction.atomic
def end_workshop(*, workshop: Workshop, user: User) -> Workshop:
    """End the workshop, which makes its board read-only. The report stays private until `set_report_public`."""
    locked = lock_workshop(workshop, user)
    if not locked.is_open:
        raise NotAllowedError(_("It has not begun: there is nothing to end."))
    locked.stage, locked.ended_at = Stage.ENDED, clock.now()
    locked.reported_at = None  # unpublish the report, which may now have cards that nobody has previewed
    locked.save(update_fields=["stage", "ended_at", "reported_at"])
    _broadcast_step(locked)
    return locked


@transaction.atomic
def set_report_public(*, workshop: Workshop, user: User, is_public: bool) -> Workshop:
    """Publish the cards, nicknames, photos and projects of an ended workshop, or make them private again."""
    rules.check_facilitate(workshop, user)
    locked = Workshop.objects.select_for_update(of=("self",)).get(pk=workshop.pk)
    if locked.stage != Stage.ENDED:
        raise NotAllowedError(_("It is not over."))
    locked.reported_at = clock.now() if is_public else None
    locked.save(update_fields=["reported_at"])
    _broadcast_step(locked)
    if is_public:
        # Sent only once, even if the report is published again.
        emails.notify_participants(locked, Template.WORKSHOP_OVER, dedupe_key="")
    return locked


@transaction.atomic
def reopen_workshop(*, workshop: Workshop, user: User) -> Workshop:
    rules.check_facilitate(workshop, user)
    locked = Workshop.objects.select_for_update(of=("self",)).get(pk=workshop.pk)
    if locked.stage != Stage.ENDED:
        raise NotAllowedError(_("It is not over."))
    locked.stage, locked.ended_at = Stage.OPEN, None
    locked.save(update_fields=["stage", "ended_at"])
    _broadcast_step(locked)
    return locked


@transaction.atomic
def hand_over(*, workshop: Workshop, user: User, to: User) -> Workshop:
    locked = lock_workshop(workshop, user)
    locked.facilitator = to
    locked.save(update_fields=["facilitator"])
    url = settings.ORIGIN + reverse("workshops:lead", args=[locked.contribution.reference])
    messages_actions.enqueue_prerendered(
        recipient=to.email,
        subject=_("You facilitate “%(title)s”") % {"title": locked.contribution.title},
        text=_("It was handed over to you. Its dashboard, on any device where you sign in:") + f"\n{url}",
    )
    return locked


def lock_workshop(workshop: Workshop, user: User) -> Workshop:
    """Reload and lock the workshop.

    Raise ForbiddenError unless the user facilitates it, NotAllowedError if it has ended.
    """
    rules.check_facilitate(workshop, user)
    locked = (
        Workshop.objects.select_for_update(of=("self",)).select_related("contribution__territory").get(pk=workshop.pk)
    )
    rules.check_not_ended(locked)
    return locked


def _broadcast_step(workshop: Workshop) -> None:
    """Make open pages reload the step, and invalidate cached pages."""
    live_actions.broadcast(workshop.channel, step=workshop.step)
    territories_actions.bump_revision(territory_id=workshop.contribution.territory_id)


def create_workshop_if_missing(contribution: Contribution, content: dict[str, Any]) -> None:
    if not Workshop.objects.filter(pk=contribution.pk).exists():
        Workshop.objects.create(contribution=contribution, code=generate_unique_code())
