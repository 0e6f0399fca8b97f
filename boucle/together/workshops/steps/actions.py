"""Prepares a workshop, and runs it: one step after the other, back again if need be, until it is over."""

import secrets
from datetime import datetime, timedelta
from typing import Any
from uuid import UUID

from django.conf import settings
from django.db import transaction
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.foundation.accounts import rules as accounts
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock, ids
from boucle.foundation.core import text as texts
from boucle.foundation.lifecycle import actions as lifecycle
from boucle.foundation.lifecycle import rules as lifecycle_rules
from boucle.foundation.lifecycle.enums import Origin, State
from boucle.foundation.lifecycle.rules import NotPossible
from boucle.foundation.live import actions as live
from boucle.foundation.messages import actions as messages
from boucle.foundation.messages.enums import Template
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories import actions as territories
from boucle.foundation.territories.models import Territory
from boucle.together.workshops import rules
from boucle.together.workshops.enums import Stage
from boucle.together.workshops.formats.chains import FORMATS
from boucle.together.workshops.formats.step_kinds import STEP_KINDS, StepKind
from boucle.together.workshops.models import Step, Workshop
from boucle.together.workshops.people import letters

CODE_LENGTH = 4  # signs: a million codes
MOST_STEPS = 40
CHANGED = frozenset({"title", "instruction", "help", "minutes", "lanes", "settings", "source"})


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
    """In preparation, with the steps of a format. The same form sent twice makes one.

    Raises NotAllowed for whoever does not coordinate the territory, NotPossible without a title."""
    accounts.check_coordinate(user, territory.pk)
    if not texts.clean_line(title):
        raise NotPossible(_("Give the workshop a title."))
    made = lifecycle.propose(
        kind="workshop",
        territory=territory,
        content={"title": title, "text": text},
        by=lifecycle_rules.By(user=user),
        situation=situation,
        origin=Origin.STAFF,
        form_key=form_key,
    )
    workshop = Workshop.objects.select_related("contribution__territory").get(pk=made.contribution.pk)
    if made.is_new:
        workshop.facilitator, workshop.held_at, workshop.where = user, held_at, texts.clean_line(where)[:200]
        workshop.save()
        add_chain(workshop, chain)
    return workshop


def draw_code() -> str:
    """One that no workshop has."""
    while True:
        code = "".join(secrets.choice(ids.ALPHABET) for _ in range(CODE_LENGTH))
        if not Workshop.objects.filter(code=code).exists():
            return code


def add_chain(workshop: Workshop, chain: str) -> None:
    made: list[Step] = []
    for link in FORMATS[chain].steps:
        source = made[link.takes - 1] if link.takes else None
        step = make_step(workshop, STEP_KINDS[link.kind], len(made) + 1, source, str(link.title))
        if link.events:
            step.settings["events"] = [str(event) for event in link.events]
            step.save(update_fields=["settings"])
        made.append(step)


def make_step(workshop: Workshop, kind: StepKind, number: int, source: Step | None, title: str = "") -> Step:
    """In the words of the language in hand: whoever facilitates changes them as they like."""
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
    """At the end of the chain; it takes up what the step before it gives."""
    locked = lock_workshop(workshop, user)
    steps = list(locked.steps.all())
    if len(steps) >= MOST_STEPS:
        raise NotPossible(_("A workshop has at most %(number)d steps.") % {"number": MOST_STEPS})
    last = steps[-1] if steps else None
    return make_step(locked, STEP_KINDS[kind], (last.number if last else 0) + 1, last)


@transaction.atomic
def change_step(*, step: Step, user: User, **fields: Any) -> Step:
    lock_workshop(step.workshop, user)
    unknown = set(fields) - CHANGED
    if unknown:
        raise TypeError(f"no field that changes: {sorted(unknown)}")
    for name, value in fields.items():
        setattr(step, name, value)
    step.save(update_fields=list(fields))
    live.tell_channel(step.workshop.channel, step=step.number)
    return step


@transaction.atomic
def remove_step(*, step: Step, user: User) -> None:
    """Raises NotPossible for one that has begun: what people wrote there stays."""
    workshop = lock_workshop(step.workshop, user)
    if step.began_at is not None:
        raise NotPossible(_("This step has begun: what was written there stays. You can pass over it."))
    Step.objects.filter(source=step).update(source=step.source)
    number = step.number
    step.delete()
    for later in workshop.steps.filter(number__gt=number).order_by("number"):
        later.number -= 1
        later.save(update_fields=["number"])


@transaction.atomic
def go_to_step(*, workshop: Workshop, user: User, number: int) -> Workshop:
    """Opens the workshop at its first step, goes on, or goes back: no card is lost by it."""
    locked = lock_workshop(workshop, user)
    step = locked.steps.filter(number=number).first()
    if step is None:
        raise NotPossible(_("There is no step %(number)d.") % {"number": number})
    if locked.stage == Stage.PREPARED:
        open_workshop(locked)
    now = clock.now()
    step.began_at, step.seconds_left = step.began_at or now, None
    step.ends_at = now + timedelta(minutes=step.minutes)
    step.save(update_fields=["began_at", "seconds_left", "ends_at"])
    locked.step = number
    locked.save(update_fields=["step"])
    tell_step(locked)
    return locked


def open_workshop(workshop: Workshop) -> None:
    if workshop.contribution.state == State.PROPOSED:
        lifecycle.publish(contribution=workshop.contribution, by=lifecycle_rules.SYSTEM)  # they may: it was checked
        workshop.contribution.refresh_from_db()
    workshop.stage, workshop.opened_at = Stage.OPEN, clock.now()
    workshop.save(update_fields=["stage", "opened_at"])


@transaction.atomic
def change_clock(*, workshop: Workshop, user: User, minutes: int = 0, is_paused: bool | None = None) -> Step:
    """Gives the step under way more time, stops its clock or lets it go on."""
    locked = lock_workshop(workshop, user)
    step = locked.steps.filter(number=locked.step).first()
    if step is None:
        raise NotPossible(_("No step is under way."))
    now = clock.now()
    seconds = step.count_seconds(now) + minutes * 60
    stands = step.seconds_left is not None if is_paused is None else is_paused
    step.seconds_left = seconds if stands else None
    step.ends_at = now + timedelta(seconds=seconds)
    step.save(update_fields=["seconds_left", "ends_at"])
    live.tell_channel(locked.channel, seconds=seconds, paused=stands)
    return step


@transaction.atomic
def end_workshop(*, workshop: Workshop, user: User) -> Workshop:
    """From then on its board is read-only. Its report stays private until `set_report_public`."""
    locked = lock_workshop(workshop, user)
    if not locked.is_open:
        raise NotPossible(_("It has not begun: there is nothing to end."))
    locked.stage, locked.ended_at = Stage.ENDED, clock.now()
    locked.reported_at = None  # what was said since an earlier publication has not been previewed
    locked.save(update_fields=["stage", "ended_at", "reported_at"])
    tell_step(locked)
    return locked


@transaction.atomic
def set_report_public(*, workshop: Workshop, user: User, is_public: bool) -> Workshop:
    """Publish the cards, nicknames, photos and projects of an ended workshop, or make them private again."""
    rules.check_facilitate(workshop, user)
    locked = Workshop.objects.select_for_update(of=("self",)).get(pk=workshop.pk)
    if locked.stage != Stage.ENDED:
        raise NotPossible(_("It is not over."))
    locked.reported_at = clock.now() if is_public else None
    locked.save(update_fields=["reported_at"])
    tell_step(locked)
    if is_public:
        letters.write_to_participants(locked, Template.WORKSHOP_OVER, mark="")  # once, however often it is published
    return locked


@transaction.atomic
def take_up_again(*, workshop: Workshop, user: User) -> Workshop:
    """An ended workshop goes on at its next meeting, with its cards and what was promised."""
    rules.check_facilitate(workshop, user)
    locked = Workshop.objects.select_for_update(of=("self",)).get(pk=workshop.pk)
    if locked.stage != Stage.ENDED:
        raise NotPossible(_("It is not over."))
    locked.stage, locked.ended_at = Stage.OPEN, None
    locked.save(update_fields=["stage", "ended_at"])
    tell_step(locked)
    return locked


@transaction.atomic
def hand_over(*, workshop: Workshop, user: User, to: User) -> Workshop:
    """Somebody else facilitates from now on."""
    locked = lock_workshop(workshop, user)
    locked.facilitator = to
    locked.save(update_fields=["facilitator"])
    address = settings.ORIGIN + reverse("workshops:lead", args=[locked.contribution.reference])
    messages.send_ready(
        recipient=to.email,
        subject=_("You facilitate “%(title)s”") % {"title": locked.contribution.title},
        text=_("It was handed over to you. Its desk, on any device where you sign in:") + f"\n{address}",
    )
    return locked


def lock_workshop(workshop: Workshop, user: User) -> Workshop:
    """The row as it is, kept for this transaction. Raises NotAllowed, or NotPossible once it is over."""
    rules.check_facilitate(workshop, user)
    locked = (
        Workshop.objects.select_for_update(of=("self",)).select_related("contribution__territory").get(pk=workshop.pk)
    )
    rules.check_not_ended(locked)
    return locked


def tell_step(workshop: Workshop) -> None:
    """Every open page shows the step anew."""
    live.tell_channel(workshop.channel, step=workshop.step)
    territories.bump_revision(territory_id=workshop.contribution.territory_id)
