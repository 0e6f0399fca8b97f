"""Find the scheduled exercises that test given lessons."""

from collections.abc import Collection
from dataclasses import dataclass
from datetime import date

from boucle.before.plans import rules
from boucle.before.plans.activation.queries import get_exercise_url
from boucle.before.plans.models import Exercise
from boucle.foundation.accounts import queries as accounts_queries


@dataclass(frozen=True)
class Rehearsal:
    title: str
    on: date
    url: str  # empty unless the user may organise the exercise


def list_rehearsals(lessons: Collection[int], user: accounts_queries.AnyUser) -> list[Rehearsal]:
    """Return the exercises that test these lessons, by date, leaving out those that the user may not see.

    Everyone sees the announced exercises of public plans. A plan's crisis staff see all of its exercises, and only
    staff get a URL. This takes one query, plus one permission check per plan.
    """
    exercises = list(
        Exercise.objects.filter(lessons__in=lessons).select_related("plan").distinct().order_by("on", "pk")
    )
    plans = {exercise.plan_id: exercise.plan for exercise in exercises}
    staff_plan_ids = {number for number, plan in plans.items() if rules.is_staff(plan, user)}
    rehearsals = [
        Rehearsal(exercise.title, exercise.on, get_exercise_url(exercise) if exercise.plan_id in staff_plan_ids else "")
        for exercise in exercises
        if exercise.plan_id in staff_plan_ids or (exercise.is_open and exercise.plan.is_public)
    ]
    return sorted(rehearsals, key=lambda rehearsal: (rehearsal.on, rehearsal.title))
