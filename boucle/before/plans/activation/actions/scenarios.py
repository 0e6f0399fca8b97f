"""Create, update and query scenarios: their measures, injects and past activations."""

from collections.abc import Iterable
from dataclasses import dataclass
from typing import Any
from uuid import UUID

from django.db import transaction
from django.db.models import Count, Max, Q, QuerySet
from django.utils.translation import gettext as _

from boucle.before.plans import rules
from boucle.before.plans.models import Activation, Debrief, Inject, Measure, Plan, Scenario, Section
from boucle.before.plans.sections import engine as sections_engine
from boucle.foundation.accounts.models import User
from boucle.foundation.core import text
from boucle.foundation.lifecycle import registry
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.lifecycle.registry import PastLesson
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.tasks import queries as tasks_queries
from boucle.foundation.tasks.enums import OPEN_STATUSES
from boucle.foundation.tasks.models import Task

MAX_RECENT_DEBRIEFS = 3
INACTIVE_STATES = (State.ARCHIVED, State.WITHDRAWN, State.REJECTED)  # sections in these states are not binding
ACTIVE_MEASURES = Q(is_retired=False) & ~Q(section__contribution__state__in=INACTIVE_STATES)
MAX_NAME_LENGTH = 120
OPTIONAL_FIELDS = ("introduction", "hazard", "template")


@dataclass(frozen=True)
class ScenarioHistory:
    """What earlier activations of a scenario left behind."""

    last: Activation | None
    changes: list["ChangedSection"]  # since the last activation
    tasks: list[Task]  # still open
    said: list[Debrief]
    learnt: list[PastLesson]

    def __bool__(self) -> bool:
        return bool(self.last or self.tasks or self.said or self.learnt)


@dataclass(frozen=True)
class ChangedSection:
    """A section changed since the last activation. `old_revision` is None if new, `section` if removed."""

    reference: str
    section: Section | None
    old_revision: int | None


def get_scenario_history(scenario: Scenario, activation: Activation | None = None) -> ScenarioHistory:
    """Summarise all the scenario's activations, or only those before `activation`."""
    used = find_last_activation(scenario, activation)
    return ScenarioHistory(
        last=used,
        changes=list_changed_sections(scenario.plan, used, activation),
        tasks=list_leftover_tasks(scenario, activation),
        said=list_recent_debriefs(scenario, activation),
        learnt=_list_lessons(scenario),
    )


def list_scenarios(plan: Plan) -> list[Scenario]:
    """Return scenarios annotated with their measure count and last activation time, in one query."""
    measure_count = Count("measures", filter=Q(measures__is_retired=False), distinct=True)
    scenarios = Scenario.objects.filter(plan=plan).select_related("template")
    annotated = scenarios.annotate(measures_count=measure_count, last_used_at=Max("activations__started_at"))
    return list(annotated.order_by("name", "id"))


def find_scenario(plan: Plan, number: int) -> Scenario | None:
    return Scenario.objects.filter(plan=plan, pk=number).select_related("plan__territory", "template").first()


def find_activation_by_key(key: UUID | None) -> Activation | None:
    activations = Activation.objects.select_related("situation", "scenario__plan__territory")
    return activations.filter(situation__form_key=key).first() if key else None


def list_active_measures(scenario: Scenario) -> QuerySet[Measure]:
    """Return the measures that an activation turns into tasks, in section order."""
    measures = scenario.measures.filter(ACTIVE_MEASURES).select_related("section__contribution")
    return measures.order_by("section__position", "section", "position", "id")


def list_measure_choices(plan: Plan) -> list[tuple[Section, list[Measure]]]:
    """Return the plan's active measures grouped by section, in one query."""
    measures = Measure.objects.filter(ACTIVE_MEASURES, section__plan=plan).select_related("section__contribution")
    groups: dict[int, tuple[Section, list[Measure]]] = {}
    for measure in measures.order_by("section__position", "section", "position", "id"):
        groups.setdefault(measure.section_id, (measure.section, []))[1].append(measure)
    return list(groups.values())


def list_injects(scenario: Scenario) -> QuerySet[Inject]:
    """Return the injects that are not retired, in order."""
    return scenario.injects.filter(is_retired=False).order_by("minutes", "id")


def list_activations(plan: Plan) -> QuerySet[Activation]:
    activations = Activation.objects.filter(scenario__plan=plan)
    return activations.select_related("scenario", "situation", "debrief").order_by("-started_at", "-id")


def get_section_revisions(plan: Plan) -> dict[str, int]:
    """Map each active section's reference to its current revision number."""
    sections = plan.sections.exclude(contribution__state__in=INACTIVE_STATES).order_by("position", "contribution")
    return dict(sections.values_list("contribution__reference", "contribution__number"))


def find_last_activation(scenario: Scenario, before: Activation | None = None) -> Activation | None:
    activations = Activation.objects.filter(scenario=scenario).select_related("situation")
    if before is not None:
        activations = activations.filter(pk__lt=before.pk)
    return activations.order_by("-pk").first()


def list_changed_sections(
    plan: Plan, since: Activation | None, until: Activation | None = None
) -> list[ChangedSection]:
    """Return the sections changed between two activations, or since one, in at most two queries."""
    if since is None:
        return []
    now = until.revisions if until is not None else get_section_revisions(plan)
    section_changes = sections_engine.compare_revisions(since.revisions, now)
    changed_keys = (*section_changes.revised, *section_changes.new)
    rows = plan.sections.filter(contribution__reference__in=changed_keys).select_related("contribution")
    sections = {section.contribution.reference: section for section in rows}
    current = [ChangedSection(key, sections.get(key), since.revisions.get(key)) for key in changed_keys]
    return current + [ChangedSection(key, None, since.revisions[key]) for key in section_changes.gone]


def list_leftover_tasks(scenario: Scenario, before: Activation | None = None) -> list[Task]:
    """Return the tasks of earlier activations that are still open."""
    used = Activation.objects.filter(scenario=scenario)
    if before is not None:
        used = used.filter(pk__lt=before.pk)
    return list(tasks_queries.list_tasks().filter(situation__in=used.values("situation"), standing__in=OPEN_STATUSES))


def _list_lessons(scenario: Scenario) -> list[PastLesson]:
    """Return the lessons about the plan's sections or the scenario's activations, open ones first."""
    sections = Section.objects.filter(plan=scenario.plan_id).values_list("pk", flat=True)
    used = Activation.objects.filter(scenario=scenario).values_list("situation", flat=True)
    return registry.list_past_lessons(registry.LessonQuery(sections, used))


def list_recent_debriefs(scenario: Scenario, before: Activation | None = None) -> list[Debrief]:
    """Return the latest debriefs that recommend next steps, newest first."""
    debriefs = Debrief.objects.filter(activation__scenario=scenario).exclude(next="")
    if before is not None:
        debriefs = debriefs.filter(activation__lt=before.pk)
    return list(debriefs.select_related("activation__situation").order_by("-held_on", "-id")[:MAX_RECENT_DEBRIEFS])


@transaction.atomic
def create_scenario(
    *,
    plan: Plan,
    user: User,
    name: str,
    measures: Iterable[Measure] = (),
    form_key: UUID | None = None,
    **fields: Any,
) -> Scenario:
    """Create a scenario; `fields` are introduction (Markdown), hazard and template. Idempotent on `form_key`.

    Raises if the user does not manage the plan, the name is empty or taken, or a measure belongs to another plan.
    """
    rules.check_manage(plan, user)
    lock_plan(plan)
    existing = Scenario.objects.filter(form_key=form_key).first() if form_key else None
    if existing is not None:
        return existing
    scenario = Scenario(plan=plan, form_key=form_key)
    return _save_scenario(scenario, name, measures, fields)


@transaction.atomic
def update_scenario(
    *,
    scenario: Scenario,
    user: User,
    name: str,
    measures: Iterable[Measure],
    seen: int | None = None,
    **fields: Any,
) -> Scenario:
    """Replace a scenario's fields and measures. Past activations keep their tasks.

    `seen` is the version that the form displayed; a stale version raises.
    """
    rules.check_manage(scenario.plan, user)
    lock_plan(scenario.plan)
    reloaded = Scenario.objects.select_related("plan__territory").get(pk=scenario.pk)
    chosen = list(measures)
    if seen is not None and seen != reloaded.version:
        if _is_same_scenario(reloaded, name, chosen, fields):
            return reloaded  # duplicate submission
        raise NotAllowedError(
            _("Somebody changed this scenario since you opened this page. Read it again; yours is still below.")
        )
    reloaded.version += 1
    return _save_scenario(reloaded, name, chosen, fields)


def _is_same_scenario(scenario: Scenario, name: str, measures: list[Measure], fields: dict[str, Any]) -> bool:
    current = {field: getattr(scenario, field) for field in fields}
    measure_ids = set(scenario.measures.values_list("pk", flat=True))
    return (scenario.name, current, measure_ids) == (
        text.clean_line(name),
        fields,
        {measure.pk for measure in measures},
    )


def lock_plan(plan: Plan) -> Plan:
    """Lock the plan row to serialise writes to its scenarios."""
    return Plan.objects.select_for_update(of=("self",)).get(pk=plan.pk)


def _save_scenario(scenario: Scenario, name: str, measures: Iterable[Measure], fields: dict[str, Any]) -> Scenario:
    scenario.name = text.clean_line(name)[:MAX_NAME_LENGTH]
    if not scenario.name:
        raise NotAllowedError(_("Give the scenario a name: what happens, and where."))
    if Scenario.objects.filter(plan=scenario.plan, name=scenario.name).exclude(pk=scenario.pk).exists():
        raise NotAllowedError(_("This plan already has a scenario with this name."))
    for field in OPTIONAL_FIELDS:
        if field in fields:
            setattr(scenario, field, fields[field])
    scenario.introduction = text.clean(scenario.introduction)
    chosen = list(measures)
    plan_measure_ids = set(Measure.objects.filter(section__plan=scenario.plan).values_list("pk", flat=True))
    if any(measure.pk not in plan_measure_ids for measure in chosen):
        raise NotAllowedError(_("A measure of another plan cannot be taken: copy it into a section of this one."))
    scenario.save()
    scenario.measures.set(chosen)
    return scenario
