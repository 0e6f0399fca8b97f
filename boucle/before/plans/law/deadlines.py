"""A plan's legal deadlines, computed from its milestones, and its iCalendar feed (RFC 5545)."""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass, replace
from datetime import date, datetime, timedelta
from typing import Any
from urllib.parse import urlsplit

from django.conf import settings
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy
from icalendar import Alarm, Calendar, Event

from boucle.before.plans import queries
from boucle.before.plans.activation import queries as activation_queries
from boucle.before.plans.enums import MilestoneType
from boucle.before.plans.law import checklists, engine
from boucle.before.plans.law.engine import ClockState, DatedMilestone, Status
from boucle.before.plans.law.regimes import Clock
from boucle.before.plans.models import Milestone, Plan, Regime
from boucle.foundation.core import clock

STATUS_ORDER = (Status.LATE, Status.SOON, Status.AHEAD, Status.IDLE, Status.DONE)
ALARM_LEAD_TIME = timedelta(days=14)
PRODID = "-//Boucle//Boucle//FR"

DATE_PROMPTS: dict[str, Any] = {
    MilestoneType.ADOPTED: gettext_lazy("Enter the adoption date first."),
    MilestoneType.EXERCISED: gettext_lazy("Enter the date of the last exercise first."),
    MilestoneType.NOTICE: gettext_lazy("Enter the date of the prefect’s notice first."),
    MilestoneType.POSTED: gettext_lazy("Enter the date on which the notice was posted first."),
}


@dataclass(frozen=True)
class Deadline:
    """A legal deadline prepared for display.

    If the deadline has no date yet, `needs` asks for the one from which it is counted, such as the plan's adoption.
    """

    regime: str
    code: str
    title: str
    note: str
    article: str
    is_law: bool
    is_certain: bool
    is_waiting_period: bool
    reading: ClockState
    needs: str = ""
    requires_exercise: bool = False
    planned_on: date | None = None  # date of the next exercise, if the deadline is about an exercise

    @property
    def status(self) -> Status:
        return self.reading.status

    @property
    def due_on(self) -> date | None:
        return self.reading.due_on

    @property
    def late_days(self) -> int:
        return -self.reading.days

    @property
    def is_planned_late(self) -> bool:
        return self.planned_on is not None and self.due_on is not None and self.planned_on > self.due_on


def list_legal_deadlines(plan: Plan, *, is_staff: bool = False) -> list[Deadline]:
    """Return the plan's legal deadlines by urgency, then by date. Surprise exercises are shown only to staff."""
    chosen = list(plan.regimes.all())
    if not chosen:
        return []
    next_exercise = activation_queries.find_next_exercise(
        exercise for exercise in plan.exercises.all() if is_staff or exercise.is_open
    )
    clocks = compute_deadlines(chosen, plan.milestones.all())
    return [
        replace(deadline, planned_on=next_exercise.on) if next_exercise and deadline.requires_exercise else deadline
        for deadline in clocks
    ]


def compute_deadlines(chosen: Iterable[Regime], milestones: Iterable[Milestone]) -> list[Deadline]:
    facts = [DatedMilestone(milestone.type, milestone.on, milestone.is_confirmed) for milestone in milestones]
    today = clock.today()
    clocks = [
        _build_deadline(regime, regime_clock, engine.evaluate_clock(regime_clock, facts, today))
        for regime in chosen
        for regime_clock in _list_regime_clocks(regime)
    ]
    return sorted(clocks, key=_get_sort_key)


def _list_regime_clocks(chosen: Regime) -> Iterable[Clock]:
    checklist = checklists.find_checklist(chosen.code, chosen.version)
    return checklist.clocks if checklist else ()


def _lacks_start(legal_clock: Clock, reading: ClockState) -> bool:
    return reading.status == Status.IDLE and bool(legal_clock.counts_from)


def _build_deadline(chosen: Regime, legal_clock: Clock, reading: ClockState) -> Deadline:
    return Deadline(
        regime=chosen.code,
        code=legal_clock.code,
        title=checklists.localize(legal_clock.title),
        note=checklists.localize(legal_clock.note) if legal_clock.note else "",
        article=legal_clock.article,
        is_law=legal_clock.basis == "law",
        is_certain=legal_clock.certain,
        is_waiting_period=legal_clock.kind == "stay",
        reading=reading,
        requires_exercise=MilestoneType.EXERCISED in legal_clock.done_by,
        needs=str(DATE_PROMPTS[legal_clock.counts_from[0]]) if _lacks_start(legal_clock, reading) else "",
    )


def _get_sort_key(deadline: Deadline) -> tuple[int, date]:
    return STATUS_ORDER.index(deadline.status), deadline.due_on or date.max


def render_calendar(plan: Plan, *, is_staff: bool = False) -> bytes:
    """Render the plan's deadlines and exercises as an iCalendar file, with alarms two weeks ahead.

    Surprise exercises are included only for staff.
    """
    component = Calendar()
    component.add("prodid", PRODID)
    component.add("version", "2.0")
    component.add("method", "PUBLISH")
    component.add("x-wr-calname", plan.name)
    component.add("x-wr-caldesc", _("Deadlines, reviews and exercises of the plan"))
    component.add("x-published-ttl", timedelta(hours=12))
    for event in [
        *_list_deadline_events(plan),
        *_list_exercise_events(plan, is_staff=is_staff),
    ]:
        component.add_component(event)
    return bytes(component.to_ical())


def _list_deadline_events(plan: Plan) -> Iterator[Event]:
    for deadline in list_legal_deadlines(plan):
        if deadline.due_on is not None and deadline.status != Status.IDLE:
            yield _build_event(
                uid=f"clock-{plan.pk}-{deadline.regime}-{deadline.code}",
                on=deadline.due_on,
                title=_("%(list)s: %(title)s") % {"list": deadline.regime.upper(), "title": deadline.title},
                text="\n".join(part for part in (plan.name, deadline.note, deadline.article) if part),
                url=queries.build_law_url(plan),
                stamp=_get_dtstamp(plan, deadline.reading.from_on),
            )


def _list_exercise_events(plan: Plan, *, is_staff: bool) -> Iterator[Event]:
    """Yield a calendar event for each upcoming exercise, titled "EXERCISE" so that nobody takes it for a real one."""
    for exercise in activation_queries.list_upcoming_exercises(plan, is_staff=is_staff):
        yield _build_event(
            uid=f"exercise-{plan.pk}-{exercise.pk}",
            on=exercise.on,
            title=_("EXERCISE: %(title)s") % {"title": exercise.title},
            text="\n".join(
                part for part in (plan.name, exercise.scenario.name if exercise.scenario and is_staff else "") if part
            ),
            url=queries.build_law_url(plan),
            stamp=exercise.written_at,
        )


def _get_dtstamp(plan: Plan, started_on: date | None) -> datetime:
    timestamps = [milestone.written_at for milestone in plan.milestones.all() if milestone.on == started_on]
    return max(timestamps, default=plan.created_at)


def _build_event(*, uid: str, on: date, title: str, text: str, url: str, stamp: datetime) -> Event:
    component = Event()
    component.add("uid", f"{uid}@{urlsplit(settings.ORIGIN).hostname or 'localhost'}")
    component.add("dtstamp", stamp)
    component.add("dtstart", on)
    component.add("dtend", on + timedelta(days=1))
    component.add("summary", title)
    component.add("description", text)
    component.add("url", settings.ORIGIN.rstrip("/") + url)
    component.add("transp", "TRANSPARENT")
    component.add_component(_build_alarm(title))
    return component


def _build_alarm(title: str) -> Alarm:
    component = Alarm()
    component.add("action", "DISPLAY")
    component.add("description", title)
    component.add("trigger", -ALARM_LEAD_TIME)
    return component
