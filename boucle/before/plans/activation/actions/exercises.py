"""Schedule and cancel exercises, and build one that tests the lessons of past crises."""

from collections.abc import Collection, Sequence
from datetime import date
from uuid import UUID

from dateutil.relativedelta import relativedelta
from django.db import transaction
from django.db.models import QuerySet
from django.utils.translation import gettext as _

from boucle.before.plans import actions, rules
from boucle.before.plans.activation.actions import injects, scenarios
from boucle.before.plans.activation.queries import ACTIVE_MEASURES, list_offered_lessons
from boucle.before.plans.models import Exercise, Measure, Plan, Scenario
from boucle.before.plans.registry import PastLesson
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock, form_keys, text
from boucle.foundation.lifecycle.enums import LinkType
from boucle.foundation.lifecycle.models import Link
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.territories import actions as territories_actions

MAX_YEARS_AHEAD = 10
MAX_TITLE_LENGTH = 120
FIRST_INJECT_MINUTE, INJECT_INTERVAL_MINUTES = 15, 20
MAX_LESSONS = 12  # four hours of play


def _list_affected_measures(plan: Plan, lessons: Collection[int]) -> QuerySet[Measure]:
    """Return the measures of the sections that the lessons are linked to, or else all of the plan's measures."""
    types = [LinkType.CHANGES, LinkType.SUPPORTS]
    touched = Link.objects.filter(source__in=lessons, type__in=types, target__kind="section").values("target")
    measures = Measure.objects.filter(ACTIVE_MEASURES, section__plan=plan)
    touched_measures = measures.filter(section__in=touched)
    return touched_measures if touched_measures.exists() else measures


@transaction.atomic
def schedule_exercise(
    *,
    plan: Plan,
    user: User,
    title: str,
    on: date,
    scenario: Scenario | None = None,
    is_open: bool = False,
    form_key: UUID | None = None,
) -> Exercise:
    """Schedule an exercise. Idempotent on `form_key`, and on title and date.

    Raises if the user does not manage the plan, the title is empty, the date is past or more than ten years away, or
    the scenario belongs to another plan.
    """
    rules.check_manage(plan, user)
    title = _normalize_title(title)
    _validate_exercise(plan, title, on, scenario)
    if replay := form_keys.find_replay(Exercise, form_key):
        return replay
    defaults = {
        "scenario": scenario,
        "is_open": is_open,
        "form_key": form_key,
        "written_at": clock.now(),
        "written_by": user,
    }
    created, _new = Exercise.objects.get_or_create(plan=plan, title=title, on=on, defaults=defaults)
    actions.invalidate_pages(plan)
    return created


def _normalize_title(title: str) -> str:
    return text.clean_line(title)[:MAX_TITLE_LENGTH].rstrip()


def _validate_exercise(plan: Plan, title: str, on: date, scenario: Scenario | None) -> None:
    if not title:
        raise NotAllowedError(_("Enter the exercise title."))
    if on < clock.today():
        raise NotAllowedError(_("This date is in the past: select today or a later date."))
    if on > clock.today() + relativedelta(years=MAX_YEARS_AHEAD):
        raise NotAllowedError(_("This day is more than ten years away: check its year."))
    if scenario is not None and scenario.plan_id != plan.pk:
        raise NotAllowedError(_("This scenario belongs to another plan."))


@transaction.atomic
def cancel_exercise(*, plan: Plan, user: User, number: int) -> None:
    rules.check_manage(plan, user)
    for exercise in plan.exercises.filter(pk=number):
        _invalidate_lesson_pages(exercise)
        exercise.delete()
    actions.invalidate_pages(plan)


def _invalidate_lesson_pages(exercise: Exercise) -> None:
    places = list(exercise.lessons.order_by().values_list("territory", flat=True).distinct())
    territories_actions.bump_revisions(territory_ids=places)


@transaction.atomic
def create_exercise_from_lessons(
    *,
    plan: Plan,
    user: User,
    title: str,
    on: date,
    lessons: Sequence[PastLesson],
    is_open: bool = False,
    form_key: UUID | None = None,
) -> Exercise:
    """Schedule an exercise whose scenario has one inject (fictional event) per lesson. Idempotent on `form_key`.

    Raises if the user does not manage the plan, if the date is invalid, or if the exercise or a scenario with this
    title already exists. There must be one to twelve lessons, all from `queries.list_offered_lessons`.
    """
    rules.check_manage(plan, user)
    scenarios.lock_plan(plan)
    if replay := form_keys.find_replay(Exercise, form_key):
        return replay
    _validate_lessons(plan, lessons)
    _validate_unique_exercise(plan, title, on)
    played = _create_lesson_scenario(plan, user, title, lessons)
    created = schedule_exercise(
        plan=plan, user=user, title=title, on=on, scenario=played, is_open=is_open, form_key=form_key
    )
    created.lessons.set([past_lesson.contribution for past_lesson in lessons])
    _invalidate_lesson_pages(created)
    return created


def _validate_lessons(plan: Plan, lessons: Sequence[PastLesson]) -> None:
    if not lessons:
        raise NotAllowedError(_("Choose at least one lesson that is still open."))
    if len(lessons) > MAX_LESSONS:
        raise NotAllowedError(_("Select twelve lessons at most."))
    chosen = {past_lesson.contribution for past_lesson in lessons}
    if chosen != {past_lesson.contribution for past_lesson in list_offered_lessons(plan, among=chosen)}:
        raise NotAllowedError(_("One of these lessons is not open any more: read the list again."))


def _validate_unique_exercise(plan: Plan, title: str, on: date) -> None:
    """Reject a duplicate, so that an existing exercise's scenario and lessons are not overwritten."""
    if plan.exercises.filter(title=_normalize_title(title), on=on).exists():
        raise NotAllowedError(_("This exercise is planned for that day already."))


def _create_lesson_scenario(plan: Plan, user: User, title: str, lessons: Sequence[PastLesson]) -> Scenario:
    lesson_list = "\n".join(f"- {past_lesson.title}" for past_lesson in lessons)
    introduction = "\n\n".join((_("Open lessons to test:"), lesson_list))
    measures = _list_affected_measures(plan, [past_lesson.contribution for past_lesson in lessons])
    created = scenarios.create_scenario(plan=plan, user=user, name=title, measures=measures, introduction=introduction)
    for number, past_lesson in enumerate(lessons):
        injects.add_inject(
            scenario=created,
            user=user,
            minutes=FIRST_INJECT_MINUTE + number * INJECT_INTERVAL_MINUTES,
            title=past_lesson.title,
            text=past_lesson.happened or past_lesson.recommendation,
            expected=past_lesson.recommendation,
        )
    return created
