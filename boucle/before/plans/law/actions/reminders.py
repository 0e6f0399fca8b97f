"""Email reminders of upcoming and overdue deadlines.

A legal deadline gets a reminder 60 days before, 14 days before, and once it has passed. An exercise gets reminders only
beforehand, and a section review only once it is late. Each run sends a person at most one email.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from datetime import date, timedelta
from itertools import chain
from typing import Any

from django.conf import settings
from django.db import transaction
from django.urls import reverse
from django.utils import translation
from django.utils.translation import gettext as _

from boucle.before.plans import queries
from boucle.before.plans.enums import Stage
from boucle.before.plans.law import deadlines
from boucle.before.plans.models import Exercise, Plan, Reminder, Section
from boucle.foundation.accounts import queries as accounts_queries
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.messages import actions as messages_actions
from boucle.foundation.messages.enums import Template

ReminderKey = tuple[int, str, str, int | None, int | None, date, str]
FIRST_REMINDER_DAYS, SECOND_REMINDER_DAYS = 60, 14
BATCH_SIZE = 200  # deadlines per run


@dataclass(frozen=True)
class DueItem:
    plan: Plan
    due_on: date
    stage: Stage
    title: str
    regime: str = ""
    clock: str = ""
    section: Section | None = None
    exercise: Exercise | None = None

    @property
    def key(self) -> ReminderKey:
        section_id = self.section.pk if self.section else None
        exercise_id = self.exercise.pk if self.exercise else None
        return (self.plan.pk, self.regime, self.clock, section_id, exercise_id, self.due_on, str(self.stage))


def get_reminder_stage(days: int) -> Stage | None:
    if days < 0:
        return Stage.LATE
    if days <= SECOND_REMINDER_DAYS:
        return Stage.CLOSE
    return Stage.AHEAD if days <= FIRST_REMINDER_DAYS else None


def _list_due_clocks() -> Iterator[DueItem]:
    for plan in Plan.objects.filter(regimes__isnull=False).distinct().prefetch_related("regimes", "milestones"):
        for deadline in deadlines.compute_deadlines(plan.regimes.all(), plan.milestones.all()):
            if deadline.due_on is None or deadline.is_waiting_period:
                continue
            if stage := get_reminder_stage(deadline.reading.days):
                yield DueItem(plan, deadline.due_on, stage, deadline.title, deadline.regime, deadline.code)


def _list_late_sections() -> Iterator[DueItem]:
    sections = Section.objects.filter(queries.APPROVED_SECTIONS).select_related("contribution", "plan", "keeper")
    for section in sections.order_by("contribution__review_on", "contribution"):
        if (due_on := section.review_due_on) and due_on < clock.today():
            yield DueItem(section.plan, due_on, Stage.LATE, section.contribution.title, section=section)


def _list_upcoming_exercises() -> Iterator[DueItem]:
    today = clock.today()
    exercises = Exercise.objects.filter(on__gte=today, on__lte=today + timedelta(days=FIRST_REMINDER_DAYS))
    for exercise in exercises.select_related("plan").order_by("on", "id"):
        if stage := get_reminder_stage((exercise.on - today).days):
            yield DueItem(
                exercise.plan,
                exercise.on,
                stage,
                _("Exercise: %(title)s") % {"title": exercise.title},
                exercise=exercise,
            )


def _list_recipients(due: DueItem) -> list[User]:
    """Return the section's owner if there is an active one, otherwise the coordinators."""
    keeper = due.section.keeper if due.section else None
    if keeper is not None and keeper.is_active:
        return [keeper]
    return accounts_queries.list_nearest_coordinators(due.plan.territory_id)


@dataclass(frozen=True)
class ClaimedReminder:
    reminder: Reminder
    due: DueItem


@transaction.atomic
def send_reminders() -> int:
    """Email coordinators and section owners about newly due deadlines; return the number of emails."""
    with translation.override(settings.LANGUAGE_CODE):
        claimed_reminders: defaultdict[User, list[ClaimedReminder]] = defaultdict(list)
        for claimed, people in _claim_reminders(
            chain(_list_due_clocks(), _list_late_sections(), _list_upcoming_exercises())
        ):
            for person in people:
                claimed_reminders[person].append(claimed)
        for person, items in claimed_reminders.items():
            _send_reminder_email(person, items)
    return len(claimed_reminders)


def _claim_reminders(due_items: Iterable[DueItem]) -> Iterable[tuple[ClaimedReminder, list[User]]]:
    claimed_count = 0
    sent_keys = set(Reminder.objects.values_list("plan", "regime", "clock", "section", "exercise", "due_on", "stage"))
    for due in due_items:
        if due.key in sent_keys:
            continue
        if claimed_count >= BATCH_SIZE:
            return
        people = _list_recipients(due)
        reminder = _claim_reminder(due) if people else None
        if reminder is not None:
            claimed_count += 1
            yield ClaimedReminder(reminder, due), people


def _claim_reminder(due: DueItem) -> Reminder | None:
    """Create the reminder row, or return None if another worker did."""
    reminder, is_new = Reminder.objects.get_or_create(
        plan=due.plan,
        regime=due.regime,
        clock=due.clock,
        section=due.section,
        exercise=due.exercise,
        due_on=due.due_on,
        stage=due.stage,
        defaults={"sent_at": clock.now()},
    )
    return reminder if is_new else None


def _send_reminder_email(person: User, items: list[ClaimedReminder]) -> None:
    """Send one email that lists all of a person's reminders."""
    messages_actions.notify(
        to=[person],
        key=f"plan_due:{person.pk}:{items[0].reminder.pk}",
        email=messages_actions.Email(
            template=Template.PLAN_DUE,
            context={"fiches": [_serialize_deadline(claimed_reminder.due) for claimed_reminder in items]},
            is_key_personal=True,
        ),
    )


def _serialize_deadline(due: DueItem) -> dict[str, Any]:
    path = (
        queries.build_section_url(due.section.contribution.reference)
        if due.section
        else queries.build_law_url(due.plan)
    )
    if due.exercise is not None:
        path = reverse("plans:scenarios", args=[due.plan.slug])
    days = (due.due_on - clock.today()).days
    return {
        "title": due.title,
        "place": due.plan.name,
        "path": path,
        "is_section": due.section is not None,
        "is_late": days < 0,
        "days": abs(days),
    }
