"""Assemble the after-action report from the debrief, the tasks, the lessons and the log."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import datetime

from django.conf import settings
from django.db.models import Prefetch, Q, QuerySet
from django.urls import reverse
from django.utils import formats, timezone
from django.utils.translation import get_language
from django.utils.translation import gettext as _

from boucle.after.lessons.debrief import queries
from boucle.after.lessons.models import Change, Decision
from boucle.before.plans.models import Activation
from boucle.during.watch.enums import EntryKind, Priority
from boucle.during.watch.models import Room
from boucle.during.watch.queries import is_exercise
from boucle.foundation.core import clock
from boucle.foundation.documents import engine as documents_engine
from boucle.foundation.lifecycle import registry
from boucle.foundation.situations.models import Situation
from boucle.foundation.tasks import engine as tasks_engine
from boucle.foundation.tasks.models import EvidenceFile, Task

MAX_TIMELINE_ENTRIES = 1000


@dataclass(frozen=True)
class Section:
    """A titled part of the report: paragraphs, then a table if it has rows. All text is plain."""

    title: str
    paragraphs: Sequence[str] = ()
    head: Sequence[str] = ()
    widths: Sequence[int] = ()  # relative, one for each column
    rows: Sequence[Sequence[str]] = ()


@dataclass(frozen=True)
class Report:
    title: str
    lines: Sequence[str]  # under the title
    exercise_mark: str
    language: str
    sections: Sequence[Section]


def build_report(room: Room) -> Report:
    situation = room.situation
    end = _format_time(situation.closed_at) if situation.closed_at else _("still open")
    return Report(
        title=_("After-action report: %(name)s") % {"name": situation.name},
        lines=[
            f"{situation.territory.name} · {_format_time(situation.activated_at)} → {end}",
            _("Internal document, as of %(time)s. It quotes the log: check it before sharing it.")
            % {"time": _format_time(clock.now())},
        ],
        exercise_mark=_("EXERCISE.") if is_exercise(room) else "",
        language=(get_language() or "fr")[:2],
        sections=[
            *_iter_findings(situation),
            _build_figures(situation),
            _build_task_section(_("Planned against actual"), situation.tasks.all(), _find_end(situation)),
            _build_decisions(room),
            *_iter_follow_up(situation),
            _build_timeline(room),
        ],
    )


def _format_time(value: datetime | None) -> str:
    return formats.date_format(timezone.localtime(value), "d/m/Y H:i") if value else ""


def _build_table(title: str, columns: dict[str, int], rows: Sequence[Sequence[str]], note: str = "") -> Section:
    """Build a section that holds a table. `columns` maps each heading to its relative width."""
    paragraphs = [note] if note else [] if rows else [_("Nothing is recorded.")]
    return Section(title, paragraphs, list(columns), list(columns.values()), rows)


def _iter_findings(situation: Situation) -> Iterator[Section]:
    debrief = queries.find_debrief(situation)
    if debrief is None:
        yield Section(_("Debrief"), [_("The debrief is still to be written.")])
        return
    answers = {
        _("What was expected to happen?"): debrief.expected,
        _("What happened?"): debrief.happened,
        _("Why was it different?"): debrief.why,
        _("What next?"): debrief.next,
    }
    for question, answer in answers.items():
        if answer:
            yield Section(
                question, [documents_engine.to_plain_text(line) for line in answer.splitlines() if line.strip()]
            )


def _build_figures(situation: Situation) -> Section:
    rows = [
        [str(fact.what), f"{formats.number_format(round(fact.figure, 1))} {fact.unit}".strip()]
        for fact in registry.list_facts(situation)
        if fact.figure is not None
    ]
    return _build_table(_("The event in figures"), {_("Indicator"): 3, _("Value"): 1}, rows)


def _find_end(situation: Situation) -> datetime | None:
    """Return when the crisis ended. The report uses this time to decide which tasks were late."""
    ended_at = Activation.objects.filter(situation=situation).values_list("ended_at", flat=True).first()
    return ended_at or situation.closed_at


def _build_task_section(title: str, tasks: QuerySet[Task], as_of: datetime | None = None) -> Section:
    files, now = Prefetch("files", EvidenceFile.objects.defer("content")), as_of or clock.now()
    rows = [
        [
            task.title,
            task.role or str(task.owner or ""),
            _format_time(task.due_at),
            "\n".join(
                filter(
                    None,
                    [
                        task.get_standing_display(),
                        _format_time(task.ended_at),
                        _("late") if tasks_engine.is_late(task, now) else "",
                    ],
                )
            ),
            "\n".join(
                filter(None, [task.evidence or task.reason, *(_format_file(task, each) for each in task.files.all())])
            ),
        ]
        for task in tasks.select_related("owner").prefetch_related(files)
    ]
    columns = {_("Task"): 5, _("Role"): 3, _("Deadline"): 3, _("Outcome"): 3, _("Evidence"): 5}
    return _build_table(title, columns, rows)


def _format_file(task: Task, file: EvidenceFile) -> str:
    return f"{file.name} ({settings.ORIGIN.rstrip('/')}{reverse('tasks:file', args=[task.uid, file.pk])})"


def _build_decisions(room: Room) -> Section:
    entries = room.entries.filter(kind=EntryKind.DECISION, strike=None).order_by("happened_at", "number")
    rows = [[_format_time(each.happened_at), each.text, each.sender, each.reason] for each in entries]
    columns = {_("When"): 3, _("Decision"): 7, _("Who"): 3, _("Why"): 5}
    return _build_table(_("Decisions taken during the crisis"), columns, rows)


def _iter_follow_up(situation: Situation) -> Iterator[Section]:
    lessons = queries.select_lessons(situation)
    decisions = {each.lesson_id: each for each in Decision.objects.filter(lesson__in=lessons)}  # the latest wins
    rows = [
        [each.contribution.title, each.get_stage_display(), _format_decision(decisions.get(each.pk))]
        for each in lessons
    ]
    yield _build_table(_("Lessons and decisions"), {_("Lesson"): 3, _("Stage"): 1, _("Decision"): 3}, rows)
    yield _build_task_section(_("Follow-up actions"), Task.objects.filter(origin__in=lessons.values("pk")))
    changes = Change.objects.filter(lesson__in=lessons).select_related("lesson__contribution", "section")
    rows = [
        [formats.date_format(each.on, "d/m/Y"), _format_change(each), each.lesson.contribution.title]
        for each in changes
    ]
    yield _build_table(_("Resulting changes to the plan"), {_("When"): 1, _("What changed"): 3, _("Lesson"): 3}, rows)


def _format_decision(decision: Decision | None) -> str:
    if decision is None:
        return ""
    return "\n".join(
        filter(None, [f"{decision.get_verdict_display()} ({decision.body})", decision.words, decision.reason])
    )


def _format_change(change: Change) -> str:
    if change.section is None:
        return f"{change.words}\n{change.evidence}"
    text = _("Section “%(title)s”, from version %(before)s to %(after)s")
    return text % {"title": change.section.title, "before": change.before, "after": change.after}


def _build_timeline(room: Room) -> Section:
    """Build the timeline from the log entries that are not struck out.

    Above MAX_TIMELINE_ENTRIES, keep only decisions and urgent entries, and cut that list at the same limit.
    """
    entries, note = room.entries.filter(strike=None).order_by("happened_at", "number"), ""
    if (total := entries.count()) > MAX_TIMELINE_ENTRIES:
        entries = entries.filter(Q(kind=EntryKind.DECISION) | Q(priority=Priority.URGENT))[:MAX_TIMELINE_ENTRIES]
        note = _(
            "%(shown)d of %(total)d log entries: the first decisions and urgent entries. The log’s export has them all."
        )
        note %= {"shown": len(entries), "total": total}
    rows = [[str(each.number), _format_time(each.happened_at), each.text] for each in entries]
    return _build_table(_("Timeline"), {"#": 1, _("When"): 3, _("Log entry"): 14}, rows, note)
