"""A task as a proposal states it, and where it belongs in a plan."""

from collections import Counter
from dataclasses import dataclass, field
from typing import Any

from django.db.models import QuerySet
from django.utils.translation import gettext as _

from boucle.before.plans.activation.queries import ACTIVE_MEASURES, MEASURE_ORDERING
from boucle.before.plans.models import Measure, Note, Plan, Scenario, Section
from boucle.before.plans.templatetags.plans_active import after_start
from boucle.foundation.core.text import fold


@dataclass(frozen=True)
class PlannedTask:
    """A measure's wording, with the sorted ids of its scenarios. A note stores it as JSON."""

    title: str
    role: str = ""
    minutes: int | None = None
    moment: str = ""
    scenarios: list[int] = field(default_factory=list)

    @property
    def delay(self) -> str:
        if self.moment:
            return self.moment
        return _("no deadline") if self.minutes is None else after_start(self.minutes)


@dataclass(frozen=True)
class TaskDisplay:
    task: PlannedTask
    scenarios: str

    def __str__(self) -> str:
        return f"{self.task.title} ({self.task.role}, {self.task.delay})"


@dataclass(frozen=True)
class TaskChange:
    before: TaskDisplay | None  # None for a new task
    after: TaskDisplay


def read_task(measure: Measure) -> PlannedTask:
    scenarios = sorted(measure.scenarios.values_list("pk", flat=True))
    return PlannedTask(measure.title, measure.role, measure.minutes, measure.moment, scenarios)


def build_task_change(note: Note) -> TaskChange | None:
    if note.task is None:
        return None
    names = dict(Scenario.objects.filter(plan=note.section.plan_id).values_list("pk", "name"))
    before = _build_display(note.former_task, names) if note.former_task else None
    return TaskChange(before, _build_display(note.task, names))


def _build_display(stored: dict[str, Any], names: dict[int, str]) -> TaskDisplay:
    task = PlannedTask(**stored)
    chosen = [name for pk, name in names.items() if pk in task.scenarios]
    is_everywhere = len(chosen) == len(names) > 1
    return TaskDisplay(task, _("All scenarios") if is_everywhere else ", ".join(chosen))


def select_measures(plan: Plan) -> QuerySet[Measure]:
    measures = Measure.objects.filter(ACTIVE_MEASURES, section__plan=plan)
    return measures.select_related("card", "section__plan", "section__contribution").order_by(*MEASURE_ORDERING)


def list_roles(plan: Plan) -> list[str]:
    return sorted(set(select_measures(plan).values_list("role", flat=True)), key=fold)


def find_role_measure(plan: Plan, role: str) -> Measure | None:
    """Return a measure of this role, whatever the case and accents. A step of its action card comes first."""
    own = [measure for measure in select_measures(plan) if fold(measure.role) == fold(role)]
    return min(own, key=lambda measure: measure.card_id is None, default=None)


def choose_section(plan: Plan, task: PlannedTask) -> Section | None:
    """Return the section in which a new task is printed. Return None if the plan has no task yet.

    The task of one scenario joins that scenario's own tasks. Any other goes with the first tasks of its role.
    """
    measures = select_measures(plan)
    if len(task.scenarios) == 1:
        sections = Counter(each.section for each in measures.filter(card=None, scenarios=task.scenarios[0]))
        if sections:
            return sections.most_common(1)[0][0]
    neighbour = find_role_measure(plan, task.role) or measures.first()
    return neighbour.section if neighbour else None


def find_changed_measure(note: Note) -> Measure | None:
    """Return the task that a proposal changes, unless it has left the plan since."""
    return select_measures(note.section.plan).filter(pk=note.measure_id or 0).first()


def get_version(measure: Measure | None) -> str:
    """Return a text that changes whenever the task does, for a form to send back."""
    return repr(read_task(measure)) if measure else ""
