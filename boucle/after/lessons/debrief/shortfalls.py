"""What was late or missed in a crisis or an exercise. Its debrief starts there."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import datetime

from django.db.models import Exists, OuterRef, QuerySet
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import ngettext, pgettext

from boucle.before.plans.models import Activation, Recipient
from boucle.during.cases import engine as cases_engine
from boucle.during.cases import queries as cases_queries
from boucle.during.cases.enums import CaseStatus, Instruction
from boucle.during.cases.models import Case
from boucle.during.crisis.enums import Origin
from boucle.during.crisis.models import LogEntry, Room, Signal
from boucle.during.crisis.signals import queue
from boucle.during.crisis.signals.actions.triage import EMERGENCY_SERVICES
from boucle.foundation.core import clock, formatting
from boucle.foundation.tasks import engine
from boucle.foundation.tasks.enums import TaskStatus
from boucle.foundation.tasks.models import Task


@dataclass(frozen=True)
class Shortfall:
    title: str
    status: str
    url: str
    role: str = ""
    is_from_plan: bool = False  # its title holds no personal data, so a published debrief may quote it
    is_danger: bool = False  # somebody may have been left in danger


def list_shortfalls(room: Room) -> list[Shortfall]:
    """Return what was missed, gravest first: emergencies, people, unread injects, then tasks."""
    emergencies = _list_unanswered_emergencies(room)
    return [
        *map(_describe_emergency, emergencies),
        *_iter_residents(room),
        *_iter_silent_team(room),
        *_iter_unread_injects(room, emergencies),
        *_iter_tasks(room, emergencies),
    ]


def find_end(room: Room) -> datetime:
    """Return when the crisis ended, or now. An unfinished task is judged at that time."""
    ended_at = Activation.objects.filter(situation=room.situation).values_list("ended_at", flat=True).first()
    return ended_at or room.situation.closed_at or clock.now()


def _list_unanswered_emergencies(room: Room) -> list[Signal]:
    """Return the open emergencies that no team dealt with, and that nobody passed to the emergency services."""
    done = Task.objects.filter(signals=OuterRef("pk"), status=TaskStatus.DONE)
    passed = LogEntry.objects.filter(signal=OuterRef("pk"), recipient=EMERGENCY_SERVICES, strike=None)
    signals = room.signals.filter(queue.OPEN, queue.URGENT, ~Exists(done), ~Exists(passed))
    return list(signals.prefetch_related("tasks").order_by("first_at", "id"))


def _describe_emergency(signal: Signal) -> Shortfall:
    roles = ", ".join(dict.fromkeys(task.role for task in signal.tasks.all() if task.role))
    url = reverse("crisis:signal", args=[signal.room_id, signal.pk])
    return Shortfall(signal.title, _("emergency not dealt with"), url, roles, is_danger=True)


def _iter_residents(room: Room) -> Iterator[Shortfall]:
    """Yield counts only: names stay on the list of people, which logs who reads them."""
    url = reverse("crisis:people", args=[room.pk])
    cases = cases_queries.select_cases(room.situation)
    # `status`, unlike `current`, does not go back to "to warn" when good news grows old.
    unwarned = cases.filter(status=CaseStatus.TO_WARN).exclude(instruction=Instruction.RETURN)

    if count := _count_people(cases, cases_engine.EMERGENCIES):
        title = ngettext("%(count)d person missing or to rescue", "%(count)d people missing or to rescue", count)
        yield Shortfall(title % {"count": count}, _("not known to be safe"), url, is_danger=True)
    if count := _count_people(unwarned.filter(cases_queries.IS_NAMED), (CaseStatus.TO_WARN,)):
        title = ngettext("%(count)d person to warn", "%(count)d people to warn", count)
        yield Shortfall(title % {"count": count}, _("no contact made"), url, is_danger=True)
    if count := unwarned.filter(cases_queries.IS_ADDRESS).count():
        title = ngettext("%(count)d address to evacuate", "%(count)d addresses to evacuate", count)
        yield Shortfall(title % {"count": count}, _("no contact made"), url, is_danger=True)


def _count_people(cases: QuerySet[Case], statuses: Sequence[str]) -> int:
    """A site is counted by head. An address, whose occupants are not known, stands for one person."""
    rows = cases.filter(status__in=statuses).values_list("headcount", "status", "counts")
    shares = (cases_engine.split_site(max(size, 1), status, counts) for size, status, counts in rows)
    return sum(each[status] for each in shares for status in statuses)


def _iter_silent_team(room: Room) -> Iterator[Shortfall]:
    called = Recipient.objects.filter(activation__situation=room.situation, call_at__lte=find_end(room))
    silent = list(called.filter(answer="", reached_at=None).select_related("user"))
    if silent:
        title = ngettext("%(count)d member of the crisis team", "%(count)d members of the crisis team", len(silent))
        url = reverse("plans:board", args=[silent[0].activation_id])
        yield Shortfall(
            title % {"count": len(silent)}, _("no answer to the call-out"), url, ", ".join(map(str, silent))
        )


def _iter_unread_injects(room: Room, listed: list[Signal]) -> Iterator[Shortfall]:
    unread = room.messages.filter(origin=Origin.INJECT, is_unread=True).exclude(signal__in=listed).order_by("id")
    for text, signal in unread.values_list("text", "signal"):
        url = reverse("crisis:signal", args=[room.pk, signal])
        yield Shortfall(text.partition("\n")[0], _("inject not read"), url)


def _iter_tasks(room: Room, listed: list[Signal]) -> Iterator[Shortfall]:
    """Yield rescues, then the longest delays. The tasks of the `listed` emergencies would repeat them."""
    end = find_end(room)

    def count_late_minutes(task: Task) -> int:
        at = task.ended_at or end
        if task.due_at is None or not engine.is_past_deadline(task, at):
            return 0
        return max(1, int((at - task.due_at).total_seconds() // 60))

    tasks = room.situation.tasks.exclude(signals__in=listed).select_related("origin").order_by("id")
    for task in sorted(tasks, key=lambda each: (each.is_rescue, count_late_minutes(each)), reverse=True):
        minutes = count_late_minutes(task)
        if task.status != TaskStatus.DONE and task.evidence and not task.is_refused:
            status = _("not confirmed as done")
        elif task.status != TaskStatus.DONE:
            status = pgettext("task", "not done") if minutes or not task.due_at else _("not yet due at closing")
        elif minutes:
            status = _("done %(delay)s late") % {"delay": formatting.format_duration(minutes)}
        else:
            continue
        is_from_plan = task.origin is not None and task.origin.kind == "section"
        yield Shortfall(task.title, status, reverse("tasks:task", args=[task.uid]), task.role, is_from_plan)
