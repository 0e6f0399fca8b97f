"""Create and update scenarios."""

from collections.abc import Iterable
from typing import Any
from uuid import UUID

from django.db import transaction
from django.utils.translation import gettext as _

from boucle.before.plans import rules
from boucle.before.plans.models import Measure, Plan, Scenario
from boucle.foundation.accounts.models import User
from boucle.foundation.core import form_keys, text
from boucle.foundation.lifecycle.rules import NotAllowedError

MAX_NAME_LENGTH = 120
OPTIONAL_FIELDS = ("introduction", "hazard", "template")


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
    if replay := form_keys.find_replay(Scenario, form_key):
        return replay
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
            _("This scenario has changed since you opened this page. Read it again; your text is kept below.")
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
    return Plan.objects.select_for_update(of=("self",)).get(pk=plan.pk)


def _save_scenario(scenario: Scenario, name: str, measures: Iterable[Measure], fields: dict[str, Any]) -> Scenario:
    scenario.name = text.clean_line(name)[:MAX_NAME_LENGTH]
    if not scenario.name:
        raise NotAllowedError(_("Enter the scenario name: the event and its location."))
    if Scenario.objects.filter(plan=scenario.plan, name=scenario.name).exclude(pk=scenario.pk).exists():
        raise NotAllowedError(_("This plan already has a scenario with this name."))
    for field in OPTIONAL_FIELDS:
        if field in fields:
            setattr(scenario, field, fields[field])
    scenario.introduction = text.clean(scenario.introduction)
    chosen = list(measures)
    plan_measure_ids = set(Measure.objects.filter(section__plan=scenario.plan).values_list("pk", flat=True))
    if any(measure.pk not in plan_measure_ids for measure in chosen):
        raise NotAllowedError(_("This task belongs to another plan: copy it into a section of this one."))
    scenario.save()
    scenario.measures.set(chosen)
    return scenario
