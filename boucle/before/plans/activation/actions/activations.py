"""Edit injects, activate a scenario, end the activation and save its debrief."""

from collections.abc import Collection
from datetime import date, datetime, timedelta
from typing import Any
from uuid import UUID

from django.db import transaction
from django.utils import timezone
from django.utils.translation import gettext as _

from boucle.before.plans import actions, rules
from boucle.before.plans.activation import queries
from boucle.before.plans.activation import rules as activation_rules
from boucle.before.plans.activation.actions import call_out, stand_down
from boucle.before.plans.activation.actions.alerts import alert_people
from boucle.before.plans.enums import MilestoneType
from boucle.before.plans.models import Activation, Debrief, Inject, Measure, Recipient, Scenario
from boucle.commons.moderation.actions import situation as moderation_situation
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock, text
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle.models import ContactReading
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.situations.enums import Nature
from boucle.foundation.situations.events import action_recorded
from boucle.foundation.situations.models import Situation
from boucle.foundation.tasks import actions as tasks_actions
from boucle.foundation.tasks import queries as tasks_queries
from boucle.foundation.tasks.models import Task

INJECT_FIELD_LENGTHS = {"title": 160, "role": 60, "expected": 500}
MAX_TEXT_LENGTH = 2000
ALLOWED_NATURES = (Nature.EXERCISE, Nature.REAL, Nature.PLANNED)
MILESTONE_NATURES = (Nature.EXERCISE, Nature.REAL)  # a real activation counts as an exercise in every regime
MAX_START_OFFSET = timedelta(days=365)  # between now and the start
DEBRIEF_TEXT_FIELDS = ("expected", "happened", "why", "next")


@transaction.atomic
def add_inject(*, scenario: Scenario, user: User, form_key: UUID | None = None, **fields: Any) -> Inject:
    """Add an inject to the scenario. Idempotent on `form_key`.

    `fields` are `minutes` (from the start), `title`, `text` (Markdown), `role` and `expected`.
    """
    rules.check_manage(scenario.plan, user)
    lock_scenario(scenario)
    result = Inject.objects.filter(form_key=form_key).first() if form_key else None
    return result or _save_inject(Inject(scenario=scenario, form_key=form_key), fields)


@transaction.atomic
def update_inject(*, inject: Inject, user: User, **fields: Any) -> Inject:
    """Update an inject.

    An inject that was already played is retired and replaced by a copy, so that past exercises keep the old text.
    """
    rules.check_manage(inject.scenario.plan, user)
    lock_scenario(inject.scenario)
    reloaded = Inject.objects.select_related("scenario__plan").get(pk=inject.pk)
    if not reloaded.played.exists():
        return _save_inject(reloaded, fields)
    _retire_inject(reloaded)
    current = {name: getattr(reloaded, name) for name in ("minutes", "title", "text", "role", "expected")}
    return _save_inject(Inject(scenario=reloaded.scenario), current | fields)


@transaction.atomic
def remove_inject(*, inject: Inject, user: User) -> None:
    """Delete an inject, or retire it if it has been played."""
    rules.check_manage(inject.scenario.plan, user)
    lock_scenario(inject.scenario)
    reloaded = Inject.objects.filter(pk=inject.pk).first()
    if reloaded is None:
        return
    if reloaded.played.exists():
        _retire_inject(reloaded)
    else:
        reloaded.delete()


def lock_scenario(scenario: Scenario) -> Scenario:
    return Scenario.objects.select_for_update(of=("self",)).get(pk=scenario.pk)


def _retire_inject(inject: Inject) -> None:
    inject.is_retired = True
    inject.save(update_fields=["is_retired"])


def _save_inject(inject: Inject, fields: dict[str, Any]) -> Inject:
    for name, value in fields.items():
        setattr(inject, name, value)
    for name, max_length in INJECT_FIELD_LENGTHS.items():
        setattr(inject, name, text.clean_line(getattr(inject, name))[:max_length])
    inject.text = text.clean(inject.text)[:MAX_TEXT_LENGTH]
    if not inject.title:
        raise NotAllowedError(_("Briefly describe the event."))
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
    """Open a situation, create one task per measure of the scenario, and alert the plan's contacts.

    Task deadlines count from `starts_at`, which defaults to now. With `plays_alone`, an exercise's injects play
    automatically. Idempotent on `form_key`. Raises NotAllowedError if an exercise's scenario has no measures, or if
    `nature` or `starts_at` is invalid.
    """
    plan = scenario.plan
    rules.check_manage(plan, user)
    lock_scenario(scenario)  # serialises a double submission
    result = queries.find_activation_by_key(form_key)
    if result is not None:
        return result
    start = starts_at or clock.now()
    _validate_activation(nature, start)
    if nature != Nature.REAL and not queries.list_active_measures(scenario).exists():  # a real crisis cannot wait
        raise NotAllowedError(_("This scenario has no measures: select what needs doing first."))
    situation = moderation_situation.activate(
        territory=plan.territory,
        by=user,
        template=scenario.template,
        form_key=form_key,
        name=name,
        nature=nature,
        end_review_on=end_review_on,
    )
    return activate_cell(situation=situation, scenario=scenario, user=user, start=start, plays_alone=plays_alone)


@transaction.atomic
def activate_cell(
    *, situation: Situation, scenario: Scenario | None, user: User, start: datetime, plays_alone: bool = False
) -> Activation:
    """Create a new situation's activation and tasks, and alert the crisis cell (the team that runs the crisis).

    Without a scenario, no task is created. The people to alert are then the contacts of the territory's plan, or the
    territory's members.
    """
    measures = list(queries.list_active_measures(scenario)) if scenario else []
    drafts = [_build_task_draft(measure, start) for measure in measures]
    tasks = tasks_actions.create_tasks(territory=situation.territory, drafts=drafts, by=user, situation=situation)
    activation = Activation.objects.create(
        scenario=scenario,
        situation=situation,
        revisions=queries.get_section_revisions(scenario.plan) if scenario else {},
        started_at=start,
        started_by=user,
        plays_alone=plays_alone and scenario is not None and situation.nature == Nature.EXERCISE,
    )
    action_recorded.send(sender=None, situation=situation, text=_format_activation(activation, tasks), user=user)
    stand_down.cancel_superseded(situation)
    alert_people(activation=activation, measure_tasks=list(zip(measures, tasks, strict=True)), by=user)
    return activation


def _format_activation(activation: Activation, tasks: list[Task]) -> str:
    if activation.scenario is None:
        return _("Crisis team activated, without a scenario.")
    text = _("%(plan)s activated, scenario “%(scenario)s”. Tasks:")
    text %= {"plan": activation.scenario.plan.name, "scenario": activation.scenario.name}
    return "\n".join([text, *(f"– {task.title} ({task.role})" for task in tasks)])


def _validate_activation(nature: Nature, start: datetime) -> None:
    if nature not in ALLOWED_NATURES:
        raise NotAllowedError(_("Select whether it is an exercise, a real situation or a planned event."))
    if abs(start - clock.now()) > MAX_START_OFFSET:
        raise NotAllowedError(_("The start is more than a year away: check its year."))


def _build_task_draft(measure: Measure, start: datetime) -> tasks_actions.TaskDraft:
    due = start + timedelta(minutes=measure.minutes) if measure.minutes is not None else None
    return tasks_actions.TaskDraft(
        title=measure.title,
        detail=measure.detail,
        role=measure.role,
        due_at=due,
        origin=measure.section.contribution,
    )


def access_recipients(*, activation: Activation, reader: User) -> list[Recipient]:
    """Return an activation's recipients for crisis staff, and log access to their contact details.

    Access is logged once an hour, because the board refreshes constantly.
    """
    recipients = list(
        activation.recipients.select_related(
            "user", "contact", "email", "reached_by", "stands_in_for__user"
        ).prefetch_related("sms")
    )
    contacts = [each.contact for each in recipients if each.contact]
    recent = ContactReading.objects.filter(reader=reader, contact__in=contacts, at__gt=clock.now() - timedelta(hours=1))
    logged = set(recent.values_list("contact", flat=True))
    lifecycle_actions.log_contact_access(contacts=[each for each in contacts if each.pk not in logged], reader=reader)
    return recipients


@transaction.atomic
def set_reached(*, recipient: Recipient, user: User, is_reached: bool) -> None:
    """Record whether a recipient was reached by phone. Marking them again does not change who reached them."""
    activation_rules.check_staff(recipient.activation, user)
    is_changed = Recipient.objects.filter(pk=recipient.pk, reached_at__isnull=is_reached).update(
        reached_at=clock.now() if is_reached else None,
        reached_by=user if is_reached else None,
        **({} if is_reached else {"answer": "", "arrives_at": None}),
    )
    if is_changed and is_reached:
        text = _("Call-out: %(person)s reached by phone.") % {"person": recipient}
        action_recorded.send(sender=None, situation=recipient.activation.situation, text=text, user=user)


def mark_present(*, situation_id: int, user: User) -> None:
    """Record that a member works in the crisis room, so that nobody is asked to phone them."""
    unanswered = Recipient.objects.filter(activation__situation=situation_id, user=user, reached_at=None, answer="")
    unanswered.update(reached_at=clock.now(), reached_by=user)


@transaction.atomic
def end_activation(
    *, activation: Activation, user: User, dropped: Collection[int] = (), reason: str = ""
) -> Activation:
    """End an activation, unless it has already ended.

    The open tasks whose ids are in `dropped` are dropped, and the others stay open. Raises NotAllowedError if tasks are
    dropped without a reason. Ending an exercise or a real activation adds a milestone to the plan.
    """
    activation_rules.check_run(activation, user)
    locked = lock_activation(activation)
    if locked.ended_at is not None:
        return locked
    for task in tasks_queries.list_situation_tasks(locked.situation).open().filter(pk__in=list(dropped)):
        tasks_actions.drop_task(task=task, by=user, reason=reason)
    call_out.cancel_unsent(locked)
    # If cancelled before its start, it ends at its start time.
    locked.ended_at, locked.ended_by = max(clock.now(), locked.started_at), user
    locked.save(update_fields=["ended_at", "ended_by"])
    stand_down.send_stand_down(activation=locked, user=user)
    if locked.plan and locked.situation.nature in MILESTONE_NATURES and locked.started_at <= clock.now():
        day = timezone.localdate(locked.started_at)
        actions.add_milestone(
            plan=locked.plan, user=user, type=MilestoneType.EXERCISED, on=day, note=locked.situation.name
        )
    return locked


def resume_activation(*, situation: Situation) -> None:
    """Mark a reopened situation's activation as running again, without alerting anybody."""
    for activation in Activation.objects.filter(situation=situation):
        stand_down.cancel_unsent(activation)
    Activation.objects.filter(situation=situation).update(ended_at=None, ended_by=None, plays_alone=False)


def get_or_create_activation(*, situation: Situation) -> Activation:
    """Return the situation's activation, creating an empty one if needed so that a debrief can be attached to it."""
    defaults = {"started_at": situation.activated_at, "ended_at": situation.closed_at}
    return Activation.objects.get_or_create(situation=situation, defaults=defaults)[0]


@transaction.atomic
def save_debrief(*, activation: Activation, user: User, seen: str | None = None, **fields: Any) -> Debrief:
    """Create or update the activation's debrief from `fields`, which are `Debrief` field values.

    `seen` is the `get_debrief_version` token that the form carried. Raises NotAllowedError if it is stale, if the date
    is invalid, or if `expected` or `happened` is empty.
    """
    activation_rules.check_run(activation, user)
    locked = lock_activation(activation)
    debrief = Debrief.objects.filter(activation=locked).first() or Debrief(activation=locked)
    before = {name: getattr(debrief, name) for name in fields}
    for name, value in fields.items():
        setattr(debrief, name, text.clean(value) if name in DEBRIEF_TEXT_FIELDS else value)
    if debrief.pk and all(getattr(debrief, name) == value for name, value in before.items()):
        return debrief  # a resubmitted form
    if seen is not None and seen != get_debrief_version(Debrief.objects.filter(activation=locked).first()):
        raise NotAllowedError(
            _("This debrief has changed since you opened this page. Read it again; your text is kept below.")
        )
    _validate_debrief(locked, debrief)
    debrief.written_at, debrief.written_by = clock.now(), user
    debrief.is_open = False  # the new text has not been previewed
    debrief.save()
    if locked.plan:
        actions.invalidate_pages(locked.plan)
    return debrief


def get_debrief_version(debrief: Debrief | None) -> str:
    """Return the debrief's optimistic locking token, which changes on every save."""
    return debrief.written_at.isoformat() if debrief else ""


def _validate_debrief(activation: Activation, debrief: Debrief) -> None:
    if not debrief.expected or not debrief.happened:
        raise NotAllowedError(_("Describe what was expected and what happened."))
    if not timezone.localdate(activation.started_at) <= debrief.held_on <= clock.today():
        raise NotAllowedError(_("The debrief date must be between the start of the activation and today."))


@transaction.atomic
def set_debrief_public(*, activation: Activation, user: User, is_open: bool) -> Debrief:
    activation_rules.check_run(activation, user)
    debrief = Debrief.objects.select_for_update(of=("self",)).filter(activation=activation).first()
    if debrief is None:
        raise NotAllowedError(_("Write the debrief first."))
    debrief.is_open = is_open
    debrief.save(update_fields=["is_open"])
    if activation.plan:
        actions.invalidate_pages(activation.plan)
    return debrief
