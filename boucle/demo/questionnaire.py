"""Draft and adopt a demo plan, through the questionnaire's own forms."""

from collections.abc import Callable, Sequence
from typing import Any

from boucle.before.plans.adoption import actions as adoption_actions
from boucle.before.plans.interview import actions as interview_actions
from boucle.before.plans.interview import steps
from boucle.before.plans.models import Plan
from boucle.demo import town_records
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.territories.enums import Level
from boucle.foundation.territories.models import Territory


def adopt_plan(
    place: Territory,
    user: User,
    answers: dict[str, Any],
    records: Sequence[Any] = (),
    complete: Callable[[], object] = tuple,
) -> Plan:
    """`complete` adds what the questionnaire does not ask, before the plan is adopted."""
    for step, data in answers.items():
        form = steps.submit(place, user, step, dict(data), is_partial=True)
        assert form.is_saved, [form.errors, *(row.form.errors for row in form.rows)]
    town_records.seed_records(place, user, records)
    plan = interview_actions.create_plans(territory=place, user=user)
    complete()
    adoption_actions.adopt_plan(plan=plan, user=user, on=clock.today(), publishes_leaflet=place.level == Level.COMMUNE)
    return plan
