"""Lifecycle hooks that serialize, index and format the fields of testimonies and lessons."""

from typing import Any

from boucle.after.lessons.enums import Degree, Loop, Speaker
from boucle.after.lessons.models import Lesson, Testimony
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.lifecycle.registry import Panel
from boucle.foundation.situations.models import Situation

TESTIMONY_FIELDS = ("speaker", "channel", "pseudonym", "may_quote")
LESSON_FIELDS = (
    "expected", "happened", "why", "next", "novelty", "severity", "loop", "is_positive", "is_error", "error_words",
)  # fmt: skip


def get_testimony_content(contribution: Contribution) -> dict[str, Any]:
    """Return the fields to store in a testimony's revisions.

    The original text and the embargo are private, so are left out.
    """
    testimony = Testimony.objects.select_related("event").filter(pk=contribution.pk).first()
    if testimony is None:
        return {}
    seen_on = testimony.seen_on.isoformat() if testimony.seen_on else ""
    event = testimony.event_id if testimony.event else 0
    return {name: getattr(testimony, name) for name in TESTIMONY_FIELDS} | {"seen_on": seen_on, "event": event}


def get_lesson_content(contribution: Contribution) -> dict[str, Any]:
    lesson = Lesson.objects.filter(pk=contribution.pk).first()
    if lesson is None:
        return {}
    return {name: getattr(lesson, name) for name in LESSON_FIELDS} | {"event": lesson.event_id or 0}


def get_lesson_search_text(contribution: Contribution) -> str:
    lesson = Lesson.objects.filter(pk=contribution.pk).first()
    return " ".join((lesson.expected, lesson.happened, lesson.why, lesson.next, lesson.error_words)) if lesson else ""


def format_field(name: str, value: Any) -> str | None:
    if name == "speaker" and value in Speaker.values:
        return str(Speaker(value).label)
    if name == "loop" and value in Loop.values:
        return str(Loop(value).label)
    if name == "event":  # in the content, 0 means no event
        return Situation.objects.filter(pk=value).values_list("name", flat=True).first() or "" if value else ""
    if name in ("novelty", "severity"):
        return str(Degree(value).label) if value else ""
    return None


def build_testimony_panel(contribution: Contribution) -> Panel | None:
    testimony = Testimony.objects.select_related("event").filter(pk=contribution.pk).first()
    return Panel("lessons/testimony_panel.html", {"testimony": testimony}) if testimony is not None else None
