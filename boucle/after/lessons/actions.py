"""Lifecycle hooks that copy a revision's content to the Testimony or Lesson row."""

from datetime import date
from typing import Any

from django.utils import timezone

from boucle.after.lessons.models import Lesson, Testimony
from boucle.after.lessons.queries import LESSON_FIELDS, TESTIMONY_FIELDS
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.situations.models import Situation


def save_testimony_content(contribution: Contribution, content: dict[str, Any]) -> None:
    """Save a testimony's fields.

    A testimony about an exercise is marked as exercise data, so that it stays out of open data.
    """
    testimony = Testimony.objects.filter(pk=contribution.pk).first() or Testimony(contribution=contribution)
    for name in TESTIMONY_FIELDS:
        if name in content:
            setattr(testimony, name, content[name])
    if "seen_on" in content:
        testimony.seen_on = date.fromisoformat(content["seen_on"]) if content["seen_on"] else None
    if content.get("event"):
        testimony.event = Situation.objects.get(pk=content["event"])
        contribution.nature = testimony.event.nature
        contribution.save(update_fields=["nature"])
    testimony.save(force_insert=testimony._state.adding)


def save_lesson_content(contribution: Contribution, content: dict[str, Any]) -> None:
    """Save a lesson's fields.

    Unlike a testimony, a lesson about an exercise is not marked as exercise data, because it changes the real plan.
    """
    lesson = Lesson.objects.filter(pk=contribution.pk).first() or Lesson(contribution=contribution)
    if lesson._state.adding:
        lesson.observed_on = timezone.localdate(contribution.created_at)
    for name in LESSON_FIELDS:
        if name in content:
            setattr(lesson, name, content[name])
    if content.get("event"):
        lesson.event = Situation.objects.get(pk=content["event"])
    lesson.save(force_insert=lesson._state.adding)
