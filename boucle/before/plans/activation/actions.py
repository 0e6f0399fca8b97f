"""A scenario is activated, it ends, its debrief is written."""

from collections.abc import Collection
from datetime import date, datetime, timedelta
from typing import Any
from uuid import UUID

from django.db import transaction
from django.utils import timezone
from django.utils.translation import gettext as _

from boucle.before.plans import actions, rules
from boucle.before.plans.activation import rules as activation_rules
from boucle.before.plans.activation import scenarios
from boucle.before.plans.activation.alert import alert_people
from boucle.before.plans.enums import MilestoneType
from boucle.before.plans.models import Activation, Debrief, Inject, Measure, Recipient, Scenario
from boucle.commons.moderation.actions import situation as situations
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.core import text as texts
from boucle.foundation.lifecycle import actions as lifecycle
from boucle.foundation.lifecycle.models import ContactReading
from boucle.foundation.lifecycle.rules import NotPossible
from boucle.foundation.situations.enums import Nature
from boucle.foundation.situations.models import Situation
from boucle.foundation.tasks import actions as tasks
from boucle.foundation.tasks import queries as tasks_queries
from boucle.foundation.tasks.enums import OPEN

LINES = {"title": 160, "role": 60, "expected": 500}
LONGEST_TEXT = 2000
NATURES = (Nature.EXERCISE, Nature.REAL, Nature.PLANNED)
COUNTED = (Nature.EXERCISE, Nature.REAL)  # a real activation counts as an exercise in every regime
FARTHEST = timedelta(days=365)  # from now to a start
TEXTS = ("expected", "happened", "why", "next")


@transaction.atomic
def add_inject(*, scenario: Scenario, user: User, form_key: UUID | None = None, **fields: Any) -> Inject:
    """`fields`: minutes (after the beginning), title, text (Markdown), role, expected. Sent twice, it makes one."""
    rules.check_keep(scenario.plan, user)
    lock_scenario(scenario)
    made = Inject.objects.filter(form_key=form_key).first() if form_key else None
    return made or write_inject(Inject(scenario=scenario, form_key=form_key), fields)


@transaction.atomic
def change_inject(*, inject: Inject, user: User, **fields: Any) -> Inject:
    """What an exercise already heard stays as it was heard: another one then takes its place."""
    rules.check_keep(inject.scenario.plan, user)
    lock_scenario(inject.scenario)
    reloaded = Inject.objects.select_related("scenario__plan").get(pk=inject.pk)
    if not reloaded.played.exists():
        return write_inject(reloaded, fields)
    retire_inject(reloaded)
    kept = {name: getattr(reloaded, name) for name in ("minutes", "title", "text", "role", "expected")}
    return write_inject(Inject(scenario=reloaded.scenario), kept | fields)


@transaction.atomic
def remove_inject(*, inject: Inject, user: User) -> None:
    """Gone; one that was played stays in the exercises that heard it, and is played no more."""
    rules.check_keep(inject.scenario.plan, user)
    lock_scenario(inject.scenario)
    reloaded = Inject.objects.filter(pk=inject.pk).first()
    if reloaded is None:
        return
    if reloaded.played.exists():
        retire_inject(reloaded)
    else:
        reloaded.delete()


def lock_scenario(scenario: Scenario) -> Scenario:
    return Scenario.objects.select_for_update(of=("self",)).get(pk=scenario.pk)


def retire_inject(inject: Inject) -> None:
    inject.is_retired = True
    inject.save(update_fields=["is_retired"])


def write_inject(inject: Inject, fields: dict[str, Any]) -> Inject:
    for name, value in fields.items():
        setattr(inject, name, value)
    for name, longest in LINES.items():
        setattr(inject, name, texts.clean_line(getattr(inject, name))[:longest])
    inject.text = texts.clean(inject.text)[:LONGEST_TEXT]
    if not inject.title:
        raise NotPossible(_("Say in a few words what happens."))
    inject.save()
    return inject


def lock_activation(activation: Activation) -> Activation:
    activations = Activation.objects.select_related("situation", "scenario__plan__territory")
    return activations.select_for_update(of=("self",)).get(pk=activation.pk)


@transaction.atomic
def activate_scenario(
    *,
    scenario: Scenario,
    user: User,
    nature: Nature,
    name: str,
    end_review_on: date,
    starts_at: datetime | None = None,
    form_key: UUID | None = None,
    plays_alone: bool = False,
) -> Activation:
    """Opens the situation, gives each measure to its role, notes each revision, writes to people: all or nothing.

    A measure is due so many minutes after `starts_at` (none: now). The same form key again gives what it made before.
    `plays_alone`: in an exercise, injects arrive at their minute.
    Raises NotAllowed for whoever does not keep the plan, NotPossible without a measure or with a nature or a start that
    cannot be, ValidationError with a sentence per field of the situation."""
    plan = scenario.plan
    rules.check_keep(plan, user)
    Scenario.objects.select_for_update(of=("self",)).get(pk=scenario.pk)  # a double click waits here for the first
    made = scenarios.find_activation_by_key(form_key)
    if made is not None:
        return made
    start = starts_at or clock.now()
    check_activation(nature, start)
    measures = read_measures(scenario)
    situation = situations.activate(
        territory=plan.territory,
        by=user,
        template=scenario.template,
        form_key=form_key,
        name=name,
        nature=nature,
        end_review_on=end_review_on,
    )
    drafts = [draft_task(measure, start) for measure in measures]
    given = tasks.make_many(territory=plan.territory, drafts=drafts, by=user, situation=situation)
    made = write_activation(scenario, situation, start, user, plays_alone=plays_alone)
    alert_people(activation=made, given=list(zip(measures, given, strict=True)), by=user)
    return made


def read_measures(scenario: Scenario) -> list[Measure]:
    measures = list(scenarios.list_active_measures(scenario))
    if not measures:
        raise NotPossible(_("This scenario holds no measure: choose what is to be done first."))
    return measures


def write_activation(
    scenario: Scenario, situation: Situation, start: datetime, user: User, *, plays_alone: bool
) -> Activation:
    return Activation.objects.create(
        scenario=scenario,
        situation=situation,
        revisions=scenarios.read_section_revisions(scenario.plan),
        started_at=start,
        started_by=user,
        plays_alone=plays_alone and situation.nature == Nature.EXERCISE,
    )


def check_activation(nature: Nature, start: datetime) -> None:
    if nature not in NATURES:
        raise NotPossible(_("Say whether it is an exercise, real or planned."))
    if abs(start - clock.now()) > FARTHEST:
        raise NotPossible(_("The start is more than a year away: check its year."))


def draft_task(measure: Measure, start: datetime) -> tasks.Draft:
    due = start + timedelta(minutes=measure.minutes) if measure.minutes is not None else None
    return tasks.Draft(
        title=measure.title,
        detail=measure.detail,
        role=measure.role,
        due_at=due,
        origin=measure.section.contribution,
    )


def read_recipients(*, activation: Activation, reader: User) -> list[Recipient]:
    """For the crisis staff. Access to their details is logged once an hour, since the board refreshes constantly."""
    recipients = list(activation.recipients.select_related("user", "contact", "email", "reached_by"))
    contacts = [each.contact for each in recipients if each.contact]
    recent = ContactReading.objects.filter(reader=reader, contact__in=contacts, at__gt=clock.now() - timedelta(hours=1))
    logged = set(recent.values_list("contact", flat=True))
    lifecycle.note_reading(contacts=[each for each in contacts if each.pk not in logged], reader=reader)
    return recipients


def set_reached(*, recipient: Recipient, user: User, is_reached: bool) -> None:
    """Record that somebody was reached by phone, or undo it. The first caller stays on record."""
    rules.check_staff(recipient.activation.scenario.plan, user)
    Recipient.objects.filter(pk=recipient.pk, reached_at__isnull=is_reached).update(
        reached_at=clock.now() if is_reached else None, reached_by=user if is_reached else None
    )


@transaction.atomic
def end_activation(
    *, activation: Activation, user: User, dropped: Collection[int] = (), reason: str = ""
) -> Activation:
    """It ends: the open tasks of `dropped` (their ids) are dropped for a reason, the others stay as a follow-up.

    An exercise or a real activation is a dated fact of the plan, from which its legal clocks count. Ended already,
    nothing changes. Raises NotPossible when tasks are dropped without a reason."""
    activation_rules.check_run(activation, user)
    locked = lock_activation(activation)
    if locked.ended_at is not None:
        return locked
    for task in tasks_queries.of_situation(locked.situation).filter(standing__in=OPEN, pk__in=list(dropped)):
        tasks.drop_task(task=task, by=user, reason=reason)
    # One that was planned for later, and is called off before it began, ends when it would have begun.
    locked.ended_at, locked.ended_by = max(clock.now(), locked.started_at), user
    locked.save(update_fields=["ended_at", "ended_by"])
    if locked.situation.nature in COUNTED and locked.started_at <= clock.now():
        day = timezone.localdate(locked.started_at)
        actions.add_milestone(
            plan=locked.scenario.plan, user=user, type=MilestoneType.EXERCISED, on=day, note=locked.situation.name
        )
    return locked


@transaction.atomic
def write_debrief(*, activation: Activation, user: User, seen: str | None = None, **fields: Any) -> Debrief:
    """`fields`: format, held_on, people (how many), expected, happened, why, next (Markdown).

    `seen`: the moment of the text that the form showed, or empty (see `stamp_debrief`). Raises NotAllowed for
    whoever does not keep the plan, NotPossible before the end, for a day that cannot be, without the first two texts,
    or when somebody wrote meanwhile."""
    activation_rules.check_run(activation, user)
    held = lock_activation(activation)
    activation_rules.check_ended(held)
    debrief = Debrief.objects.filter(activation=held).first() or Debrief(activation=held)
    before = {name: getattr(debrief, name) for name in fields}
    for name, value in fields.items():
        setattr(debrief, name, texts.clean(value) if name in TEXTS else value)
    if debrief.pk and all(getattr(debrief, name) == value for name, value in before.items()):
        return debrief  # the same form sent twice
    if seen is not None and seen != stamp_debrief(Debrief.objects.filter(activation=held).first()):
        raise NotPossible(
            _("Somebody wrote this debrief since you opened this page. Read it again; what you wrote is still below.")
        )
    check_debrief(held, debrief)
    debrief.written_at, debrief.written_by = clock.now(), user
    debrief.save()
    actions.refresh_pages(held.scenario.plan)
    return debrief


def stamp_debrief(debrief: Debrief | None) -> str:
    """Moves each time it is written; a form carries it."""
    return debrief.written_at.isoformat() if debrief else ""


def check_debrief(activation: Activation, debrief: Debrief) -> None:
    if not debrief.expected or not debrief.happened:
        raise NotPossible(_("Say what was expected, and what happened."))
    if not find_debrief_day(activation) <= debrief.held_on <= clock.today():
        raise NotPossible(_("The debrief was held between the day it began and today: check its date."))


def find_debrief_day(activation: Activation) -> date:
    return timezone.localdate(activation.started_at)


@transaction.atomic
def open_debrief(*, activation: Activation, user: User, is_open: bool) -> Debrief:
    """Everybody reads it from now on, or nobody but the staff."""
    activation_rules.check_run(activation, user)
    debrief = Debrief.objects.select_for_update(of=("self",)).filter(activation=activation).first()
    if debrief is None:
        raise NotPossible(_("Write the debrief first."))
    debrief.is_open = is_open
    debrief.save(update_fields=["is_open"])
    actions.refresh_pages(activation.scenario.plan)
    return debrief
