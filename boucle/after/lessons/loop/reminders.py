"""Email coordinators each week about the lessons that have stayed too long in one stage."""

from collections import defaultdict
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import timedelta
from typing import Any

from django.db import transaction
from django.db.models import Max
from django.urls import reverse

from boucle.after.lessons import queries
from boucle.after.lessons.enums import Stage
from boucle.after.lessons.models import Lesson
from boucle.foundation.accounts.models import User
from boucle.foundation.accounts.queries import list_nearest_coordinators
from boucle.foundation.core import clock
from boucle.foundation.core.languages import site_language
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.messages import actions as messages_actions
from boucle.foundation.messages.enums import Template
from boucle.foundation.messages.models import OutgoingEmail

# A lesson that is done waits for the next exercise, which may be years away.
MAX_DAYS_IN_STAGE = {Stage.OBSERVED: 30, Stage.ANALYSED: 60, Stage.DECIDED: 30, Stage.UNDER_WAY: 120}


@dataclass(frozen=True)
class StalledLesson:
    """A lesson that has been in its current stage for `days` days."""

    lesson: Lesson
    days: int


def list_stalled_lessons() -> Iterator[StalledLesson]:
    lessons = (
        queries.select_lessons().filter(stage__in=list(MAX_DAYS_IN_STAGE)).exclude(contribution__state=State.WITHDRAWN)
    )
    now = clock.now()
    shortest = min(MAX_DAYS_IN_STAGE.values())
    moved = lessons.annotate(moved_at=Max("moves__at")).filter(moved_at__lt=now - timedelta(days=shortest))
    for lesson in moved.order_by("moved_at", "pk"):
        days = (now - lesson.moved_at).days
        limit = MAX_DAYS_IN_STAGE[Stage(lesson.stage)]
        if days >= limit:
            yield StalledLesson(lesson, days)


def list_recipients(stalled: StalledLesson) -> list[User]:
    """A group is reminded only for a commune that has no coordinator present, and lets the group act for it."""
    return list_nearest_coordinators(stalled.lesson.contribution.territory_id)


MAX_LESSONS_PER_EMAIL = 20


def send_reminders() -> int:
    """Email each coordinator their stalled lessons, at most once a week, and return the number of emails.

    The deduplication key holds the user and the week, so concurrent workers send a single email.
    """
    by_person: defaultdict[User, list[StalledLesson]] = defaultdict(list)
    for stalled in list_stalled_lessons():
        for person in list_recipients(stalled):
            by_person[person].append(stalled)
    year, week, _day = clock.today().isocalendar()
    keys = {person: f"lessons_waiting:{person.pk}:{year}-{week}" for person in by_person}
    sent = set(OutgoingEmail.objects.filter(dedupe__in=keys.values()).values_list("dedupe", flat=True))
    pending = {person: stalled_lessons for person, stalled_lessons in by_person.items() if keys[person] not in sent}
    with site_language():
        for person, stalled_lessons in pending.items():
            _send_reminder_email(person, stalled_lessons, keys[person])
    return len(pending)


@transaction.atomic
def _send_reminder_email(person: User, stalled_lessons: list[StalledLesson], key: str) -> None:
    messages_actions.notify(
        to=[person],
        key=key,
        email=messages_actions.Email(
            template=Template.LESSONS_WAITING,
            context={
                "fiches": [_serialize_stalled_lesson(stalled) for stalled in stalled_lessons[:MAX_LESSONS_PER_EMAIL]]
            },
            is_key_personal=True,
        ),
    )


def _serialize_stalled_lesson(stalled: StalledLesson) -> dict[str, Any]:
    contribution = stalled.lesson.contribution
    return {
        "title": contribution.title,
        "place": contribution.territory.name,
        "territory_id": contribution.territory_id,
        "path": reverse("lessons:lesson", args=[contribution.reference]),
        "stage": str(stalled.lesson.get_stage_display()),
        "days": stalled.days,
    }
