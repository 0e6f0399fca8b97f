"""List the crisis room's own items that await action: signals (reported events), tasks and log entries."""

from datetime import timedelta
from functools import cache
from typing import Any

from django.db.models import Case as Switch
from django.db.models import Exists, F, OuterRef, Q, QuerySet, Subquery, When
from django.db.models.functions import Coalesce
from django.urls import reverse
from django.utils.text import Truncator
from django.utils.translation import gettext as _
from django.utils.translation import pgettext

from boucle.during.cases.models import Case
from boucle.during.crisis.enums import OPEN_ENTRY_KINDS, EntryKind, MessageCategory, Origin, Priority, Urgency
from boucle.during.crisis.models import LogEntry, Message, Room, Signal
from boucle.during.crisis.signals import queries as signals_queries
from boucle.during.crisis.signals import queue
from boucle.foundation.core import clock
from boucle.foundation.core.open_items import ItemSource, OpenItem, if_past
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.tasks import engine as tasks_engine
from boucle.foundation.tasks import queries as tasks_queries
from boucle.foundation.tasks.enums import TaskStatus
from boucle.foundation.tasks.models import Task

MAX_TITLE = 200
DEFAULT_TASK_DELAY = timedelta(hours=4)
DANGER_ANSWER_DELAY = timedelta(minutes=5)
IS_ALARMING = Q(is_danger_asked=True)


def list_signal_sources() -> list[ItemSource]:
    return [build_signal_source()]


def list_work_sources() -> list[ItemSource]:
    return [_build_task_source(), _build_late_action_source(), _build_log_entry_source()]


def build_signal_source() -> ItemSource:
    is_followed = Q(room__situation__closed_at=None) | Q(attention_at__isnull=False)
    tasks = Task.objects.open().filter(signals=OuterRef("pk"), is_refused=False)
    latest = Message.objects.filter(signal=OuterRef("pk"), received_at__gte=OuterRef("attention_at")).order_by("-pk")
    logged = LogEntry.objects.filter(signal=OuterRef("pk"), written_at__gte=OuterRef("attention_at")).order_by("pk")
    signals = Signal.objects.filter(queue.OPEN, is_followed).exclude(pk__in=_select_repeats())
    signals = signals.annotate(
        typed_by=Subquery(latest.values("entered_by")[:1]),
        logged_by=Subquery(logged.values("written_by")[:1]),
        has_task=Exists(tasks),
        has_done_task=Exists(Task.objects.filter(signals=OuterRef("pk"), status=TaskStatus.DONE)),
        has_refused_task=Exists(Task.objects.filter(signals=OuterRef("pk"), is_refused=True)),
        task_role=Subquery(tasks.values("role")[:1]),
        is_withdrawn=Exists(Message.objects.filter(signal=OuterRef("pk"), contribution__state=State.WITHDRAWN)),
    )
    is_unanswered = (queue.URGENT | Q(reading=MessageCategory.REQUEST)) & Q(has_task=False)
    rows = signals.select_related("room__situation", "holder").prefetch_related(queue.prefetch_unread(1))
    return ItemSource(
        kind="signal",
        label=_("Signals"),
        rows=rows.order_by(*queue.build_order()),
        build=_build_signal_item,
        territory_field="room__situation__territory",
        situation_field="room__situation",
        urgent=queue.URGENT,
        shared=queue.UNREAD,
        unattended=Q(attention_at__lte=clock.now()) & (queue.UNREAD | is_unanswered),
    )


@cache  # never evaluated, and slow to build
def _select_repeats() -> QuerySet[Any, Any]:
    """Select the ids of the emergencies for which another one stands, because it is about the same case.

    The one that stands is unread, or else the latest, so that nothing new is hidden. A signal that is also about
    somebody else is never a repeat.
    """
    merged = Case.objects.filter(merged_into__isnull=False).order_by()
    linked = merged.values("pk").union(merged.values("merged_into"), all=True)
    root = OuterRef(OuterRef("root"))
    same_case = Case.objects.filter(Q(pk=root) | Q(merged_into=root)).values("pk")
    is_emergency = Exists(Signal.objects.filter(queue.OPEN, queue.URGENT, pk=OuterRef("signal")))
    alarms = Message.objects.filter(is_emergency).alias(
        is_waiting=Switch(When(signal__unread_since=None, then=0), default=1), last_at=F("signal__last_at")
    )
    is_later = Q(last_at__gt=OuterRef("last_at")) | Q(last_at=OuterRef("last_at"), signal__gt=OuterRef("signal"))
    stands = Q(is_waiting__gt=OuterRef("is_waiting")) | (Q(is_waiting=OuterRef("is_waiting")) & is_later)
    others = alarms.filter(stands, case__in=same_case, signal__room=OuterRef("room"))
    strangers = Message.objects.filter(Q(is_urgent=True) | Q(case__isnull=False), signal=OuterRef("signal"))
    repeats = alarms.filter(case__in=linked).alias(root=Coalesce("case__merged_into", "case"))
    return repeats.filter(Exists(others), ~Exists(strangers.exclude(case__in=same_case))).values("signal")


def _build_signal_item(signal: Any) -> OpenItem:
    is_urgent = signal.urgency == Urgency.HIGH
    is_unanswered = (is_urgent or signal.reading == MessageCategory.REQUEST) and not signal.has_task
    due_at = signal.attention_at if signal.unread or is_unanswered else None
    title = Truncator(signal.unread[0].text if signal.unread else signal.title).chars(MAX_TITLE)
    if signal.unread and signal.unread[0].origin == Origin.FIELD and signal.has_refused_task:
        title = f"{signal.title} · {title}"  # the team's note does not say what the emergency is
    place = (signal.unread and signal.unread[0].place) or signal.place
    return OpenItem(
        key=f"signal:{signal.pk}",
        title=f"{title} ({place})" if place and place not in title else title,
        status=_format_signal_status(signal),
        url=reverse("crisis:signal", args=[signal.room_id, signal.pk]),
        territory_id=signal.room.situation.territory_id,
        situation_id=signal.room_id,
        since=signal.unread_since or signal.first_at,
        due_at=None if is_urgent and signal.unread else due_at,  # an unread emergency is due at once
        is_urgent=is_urgent,
        is_danger=is_urgent or (signal.is_borderline and bool(signal.unread)),
        is_guessed=signal.is_guessed if is_urgent else signal.is_borderline and bool(signal.unread),
        author_id=signal.unread[0].entered_by_id if signal.unread else signal.typed_by or signal.logged_by,
        owner=str(signal.holder) if signals_queries.is_claimed(signal) else signal.task_role or "",
        unattended_since=if_past(due_at),
    )


def _format_signal_status(signal: Any) -> str:
    if signal.is_withdrawn:
        return _("withdrawn by its author, to check")
    if signal.unread and signal.unread[0].origin == Origin.FIELD and signal.has_done_task:
        return _("the team has finished: read its note")
    if signal.unread:
        return _("unread")
    if signal.has_task:
        return _("a task was assigned")
    if signal.has_refused_task:
        return _("could not be done, to be reassigned")
    if signal.has_done_task:
        return _("the team has finished: check, then close")
    return str(signal.get_verification_level_display())


def _build_task_source() -> ItemSource:
    now = clock.now()
    emergencies = Signal.objects.filter(queue.URGENT, tasks=OuterRef("pk"))
    answered = Signal.objects.filter(tasks=OuterRef("pk"))
    tasks = Task.objects.open().filter(situation__isnull=False)
    rows = tasks.annotate(is_urgent=Exists(emergencies), has_signal=Exists(answered))
    return ItemSource(
        kind="task",
        label=_("Tasks"),
        rows=rows.select_related("owner", "situation").order_by("-is_urgent", F("due_at").asc(nulls_last=True), "id"),
        build=_build_task_item,
        territory_field="territory",
        situation_field="situation",
        urgent=Q(is_urgent=True),
        unattended=Q(has_signal=True) | Q(due_at__lte=now),
    )


def _build_task_item(task: Any) -> OpenItem:
    is_started = task.status == TaskStatus.UNDER_WAY
    due_at = task.due_at and max(task.due_at, task.created_at + tasks_engine.IMMEDIATE_GRACE)
    # Somebody waits for a signal's task. Any other task without a deadline is a standing duty.
    if due_at is None and task.has_signal:
        due_at = task.created_at + DEFAULT_TASK_DELAY
    late_since = if_past(due_at)
    # After closing, the daily reminder replaces escalation, but only if the task has a deadline and an active owner.
    has_daily_reminder = task.due_at and task.owner and task.owner.is_active
    is_left_to_owner = task.situation.is_closed and has_daily_reminder and not task.has_signal
    if task.is_refused:
        status = _("could not be done, to be reassigned")
    elif late_since:
        status = pgettext("task", "overdue")
    elif task.evidence:
        status = _("probably done, to be confirmed")
    else:
        status = task.get_status_display() if is_started or task.owner else pgettext("task", "not started")
    return OpenItem(
        key=f"task:{task.pk}",
        title=f"{task.title} ({task.role})" if task.role and task.owner else task.title,
        status=status,
        url=reverse("tasks:task", args=[task.uid]),
        territory_id=task.territory_id,
        situation_id=task.situation_id,
        since=task.created_at,
        due_at=due_at,
        is_urgent=task.is_urgent,
        owner="" if task.is_refused else str(task.owner or task.role),
        unattended_since=None if is_left_to_owner else late_since,
    )


def _build_late_action_source() -> ItemSource:
    """Their owners get a daily reminder, so nobody is rung for them."""
    return ItemSource(
        kind="late_action",
        label=_("Overdue actions"),
        rows=tasks_queries.list_overdue_tasks().filter(situation=None).order_by("due_at", "pk"),
        build=lambda task: OpenItem(
            key=f"late_action:{task.pk}",
            title=task.title,
            status=task.origin.title if task.origin and task.origin.is_public else task.get_status_display(),
            url=reverse("tasks:task", args=[task.uid]),
            territory_id=task.territory_id,
            since=task.created_at,
            due_at=task.due_at,
            owner=str(task.owner or task.role),
        ),
        territory_field="territory",
        situation_field="situation",
        is_routine=True,
    )


def _build_log_entry_source() -> ItemSource:
    settled = LogEntry.objects.filter(settles=OuterRef("pk"), strike=None)
    # A closed log cannot be written to, so its entries can no longer be settled.
    ids = LogEntry.objects.filter(room__in=Room.objects.filter(situation__closed_at=None)).order_by().values("pk")
    # Each half has its index, whereas an OR would read the whole log.
    candidates = ids.filter(kind__in=OPEN_ENTRY_KINDS).union(ids.filter(IS_ALARMING), all=True)
    return ItemSource(
        kind="log_entry",
        label=_("Open decisions, promises and questions"),
        rows=LogEntry.objects.filter(~Exists(settled), pk__in=candidates, strike=None)
        .select_related("room__situation")
        .annotate(is_urgent=Q(priority=Priority.URGENT, written_by__isnull=False))
        .order_by(
            "-is_urgent",
            Switch(When(IS_ALARMING, then=0), default=1),
            "-priority",
            F("due_at").asc(nulls_last=True),
            "number",
        ),
        build=_build_log_entry_item,
        territory_field="room__situation__territory",
        situation_field="room__situation",
        urgent=Q(priority=Priority.URGENT, written_by__isnull=False),
        unattended=Q(due_at__lte=clock.now()) | Q(written_by=None, kind=EntryKind.QUESTION) | IS_ALARMING,
    )


def _build_log_entry_item(entry: LogEntry) -> OpenItem:
    # A question without an author is always about an alert in force. Notify staff before its deadline.
    is_about_alert = entry.written_by_id is None and entry.kind == EntryKind.QUESTION
    status = _("public alert to update, renew or end") if is_about_alert else entry.get_kind_display()
    due_at = entry.written_at + DANGER_ANSWER_DELAY if entry.is_danger_asked else entry.due_at
    return OpenItem(
        key=f"log_entry:{entry.pk}",
        title=Truncator(entry.text).chars(MAX_TITLE),
        status=_("Is somebody in danger?") if entry.is_danger_asked else status,
        url=reverse("crisis:line", args=[entry.room_id, entry.number]),
        territory_id=entry.room.situation.territory_id,
        situation_id=entry.room_id,
        since=entry.happened_at,
        due_at=due_at,
        is_urgent=entry.priority == Priority.URGENT and entry.written_by_id is not None,
        is_danger=bool(entry.is_danger_asked),
        is_guessed=bool(entry.is_danger_asked),
        author_id=entry.written_by_id if entry.is_danger_asked else None,
        owner=entry.role,
        unattended_since=if_past(due_at) or (entry.written_at if is_about_alert else None),
    )
