"""Query a crisis's debrief, the proposals in it, and the lessons created from them."""

from dataclasses import dataclass
from uuid import NAMESPACE_URL, UUID, uuid5

from django.db.models import QuerySet

from boucle.after.lessons.models import Lesson
from boucle.before.plans.models import Debrief
from boucle.during.crisis.models import Room
from boucle.during.crisis.reports import privacy
from boucle.during.crisis.signals import privacy as signals_privacy
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.situations.models import Situation

BULLETS = " -–•*"


@dataclass(frozen=True)
class Proposal:
    """One line of the debrief's answer to "What next?", which can become a lesson."""

    text: str
    key: UUID  # idempotency key of the lesson created from this proposal


def find_debrief(situation: Situation) -> Debrief | None:
    return Debrief.objects.filter(activation__situation=situation).first()


def join_answers(debrief: Debrief) -> str:
    return "\n".join([debrief.expected, debrief.happened, debrief.why, debrief.next])


def list_planned_lines(situation: Situation) -> list[str]:
    """Return a line for each of the plan's tasks, except unpublished ones that seem to hold personal data."""
    tasks = situation.tasks.filter(origin__kind="section").order_by("id").values_list("title", "role", "origin__state")
    lines = ((f"- {title} ({role})", state) for title, role, state in tasks)
    return [line for line, state in lines if state == State.PUBLISHED or not signals_privacy.find_private_details(line)]


def list_confidential_lines(room: Room, debrief: Debrief) -> list[str]:
    planned = list_planned_lines(room.situation)
    return [line for line in privacy.list_copied_lines(room, join_answers(debrief)) if line not in planned]


def select_lessons(situation: Situation) -> QuerySet[Lesson]:
    lessons = Lesson.objects.filter(event=situation, contribution__erased_at=None)
    return lessons.exclude(contribution__state=State.WITHDRAWN).select_related("contribution").order_by("pk")


def list_proposals(debrief: Debrief) -> list[Proposal]:
    lines = dict.fromkeys(filter(None, (line.strip(BULLETS) for line in debrief.next.splitlines())))
    return [Proposal(line, uuid5(NAMESPACE_URL, f"debrief:{debrief.pk}:{line}")) for line in lines]
