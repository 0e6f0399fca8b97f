"""Record a lesson's recommendations, its decision and the resulting tasks."""

from datetime import date, datetime
from uuid import UUID

from django.db import transaction
from django.utils.translation import gettext as _

from boucle.after.lessons.enums import Stage, Verdict
from boucle.after.lessons.models import Decision, Lesson, Recommendation
from boucle.after.lessons.steps.actions import stages
from boucle.before.plans.activation.recipients import find_role_contacts
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.core import text as core_text
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle.enums import Purpose
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.messages import actions as messages_actions
from boucle.foundation.tasks import actions as tasks_actions
from boucle.foundation.tasks.enums import OPEN_STATUSES
from boucle.foundation.tasks.models import Task

MAX_TEXT_LENGTH, MAX_BODY_LENGTH = 2000, 120


@transaction.atomic
def add_recommendation(*, lesson: Lesson, user: User, text: str) -> Recommendation:
    """Add a recommendation to a lesson that is not decided yet. Adding the same text twice has no effect."""
    locked = stages.lock_lesson(lesson, user)
    stages.check_stage(locked, (Stage.OBSERVED, Stage.ANALYSED))
    cleaned = core_text.clean(text)[:MAX_TEXT_LENGTH]
    if not cleaned:
        raise NotAllowedError(_("Enter the recommendation."))
    created, _new = Recommendation.objects.get_or_create(
        lesson=locked, text=cleaned, defaults={"at": clock.now(), "by": user}
    )
    stages.invalidate_pages(locked)
    return created


@transaction.atomic
def decide_lesson(
    *, lesson: Lesson, user: User, verdict: Verdict, reason: str, body: str, words: str = "", on: date | None = None
) -> Decision:
    """Record the decision on a lesson, and move the lesson to "decided" or "refused".

    `body` is who decided, such as a council. `words` is the text of an amended decision. `reason` becomes public with
    the lesson. Raise NotAllowedError if a required text is missing, if the date is in the future, or if the lesson's
    stage does not allow the decision.
    """
    locked = stages.lock_lesson(lesson, user)
    clean_reason = core_text.clean(reason)[:MAX_TEXT_LENGTH]
    clean_body = core_text.clean_line(body)[:MAX_BODY_LENGTH]
    clean_amendment = core_text.clean(words)
    if not clean_reason:
        raise NotAllowedError(_("Enter a reason: a decision cannot be published without one."))
    if not clean_body:
        raise NotAllowedError(_("Enter the decision-maker: a council, a service or a person’s job title."))
    if verdict == Verdict.AMENDED and not clean_amendment:
        raise NotAllowedError(_("Enter what was decided instead of the recommendation."))
    if on is not None and on > clock.today():
        raise NotAllowedError(_("This date is in the future: record the decision once it is taken."))
    target = Stage.REFUSED if verdict == Verdict.REFUSED else Stage.DECIDED
    stages.check_transition(locked, target)
    created = Decision.objects.create(
        lesson=locked,
        verdict=Verdict(verdict),
        body=clean_body,
        words=clean_amendment[:MAX_TEXT_LENGTH],
        reason=clean_reason,
        on=on or clock.today(),
        at=clock.now(),
        by=user,
    )
    stages.move_lesson(locked, target, user, clean_reason if target == Stage.REFUSED else "")
    return created


@transaction.atomic
def add_task(
    *,
    lesson: Lesson,
    user: User,
    title: str,
    role: str = "",
    owner: User | None = None,
    due_at: datetime | None = None,
    means: str = "",
    detail: str = "",
    email: str = "",
    form_key: UUID | None = None,
) -> Task:
    """Create a task for a decided lesson, and move the lesson to "under way".

    A task without an `owner` is emailed, with a link to complete it. The email goes to `email` if given, and otherwise
    to the contacts that the emergency plans list for `role`. Raise NotAllowedError if the task has no assignee or no
    due date.
    """
    locked = stages.lock_lesson(lesson, user)
    stages.check_can_add_task(locked)
    if due_at is None:
        raise NotAllowedError(_("Enter a deadline."))
    origin = locked.contribution
    draft = tasks_actions.TaskDraft(
        title=title, role=role, owner=owner, due_at=due_at, detail=detail, means=means, origin=origin, form_key=form_key
    )
    created = tasks_actions.create_task(territory=origin.territory, draft=draft, by=user)
    if owner is None and not created.entrusted.exists():
        _assign_and_email_contacts(created, email)
    if locked.stage != Stage.UNDER_WAY and created.status in OPEN_STATUSES:
        stages.move_lesson(locked, Stage.UNDER_WAY, user)
    stages.invalidate_pages(locked)
    return created


def _assign_and_email_contacts(task: Task, email: str) -> None:
    details = lifecycle_actions.ContactDetails(name=task.role, email=email)
    given = (
        lifecycle_actions.save_contact(contribution=None, purpose=Purpose.DIRECTORY, details=details) if email else None
    )
    for contact in [given] if given else find_role_contacts(task.role, task.territory):
        tasks_actions.assign_to_contact(tasks=[task], contact=contact)
        messages_actions.notify_task_contact(task=task, contact=contact)
