"""Schedule and cancel exercises, and build one from open lessons."""

from collections.abc import Collection, Iterable, Sequence
from datetime import date, timedelta
from uuid import UUID

from dateutil.relativedelta import relativedelta
from django.db import transaction
from django.db.models import Q, QuerySet
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.before.plans import actions, rules
from boucle.before.plans.activation.actions import activations, scenarios
from boucle.before.plans.activation.actions.scenarios import ACTIVE_MEASURES
from boucle.before.plans.enums import MilestoneType
from boucle.before.plans.models import Activation, Exercise, Measure, Plan, Scenario, Section
from boucle.foundation.accounts import queries as accounts_queries
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock, text
from boucle.foundation.lifecycle import registry
from boucle.foundation.lifecycle.enums import LinkType
from boucle.foundation.lifecycle.models import Link
from boucle.foundation.lifecycle.registry import PastLesson, Rehearsal
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.territories import actions as territories_actions
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.models import Territory

DEFAULT_LEAD_TIME = timedelta(days=60)  # time to prepare; reminders go out two months and two weeks before
THURSDAY = 4
MAX_PLANS = 50
MAX_OFFERED_LESSONS = 60  # enough for five exercises
MAX_YEARS_AHEAD = 10
MAX_TITLE_LENGTH = 120
FIRST_INJECT_MINUTE, INJECT_INTERVAL_MINUTES = 15, 20
MAX_LESSONS = 12  # four hours of play


def list_upcoming_exercises(plan: Plan, *, is_staff: bool) -> list[Exercise]:
    """Return upcoming exercises, soonest first; only staff see surprise exercises."""
    exercises = plan.exercises.filter(on__gte=clock.today()).select_related("scenario").prefetch_related("lessons")
    return list(exercises if is_staff else exercises.filter(is_open=True))


def list_overdue_exercises(plan: Plan) -> list[Exercise]:
    """Return past exercises with no exercise milestone since: either unrecorded or postponed."""
    held = plan.milestones.filter(type=MilestoneType.EXERCISED).values_list("on", flat=True)
    last = max(held, default=date.min)
    return list(plan.exercises.filter(on__lt=clock.today(), on__gt=last).select_related("scenario"))


def find_next_exercise(exercises: Iterable[Exercise]) -> Exercise | None:
    return min(
        (exercise for exercise in exercises if exercise.on >= clock.today()),
        key=lambda exercise: (exercise.on, exercise.pk),
        default=None,
    )


def list_offered_lessons(plan: Plan, among: Collection[int] | None = None) -> list[PastLesson]:
    """Return open lessons about the plan's sections, past activations or territory, in one query.

    Limited to the newest sixty, or to the ids in `among`.
    """
    question = registry.LessonQuery(
        contributions=Section.objects.filter(plan=plan).values_list("pk", flat=True),
        situations=Activation.objects.filter(scenario__plan=plan).values_list("situation", flat=True),
        places=territories_queries.list_descendant_ids(plan.territory),
        among=among,
        only_open=True,
        most=MAX_OFFERED_LESSONS,
    )
    return registry.list_past_lessons(question)


def _list_affected_measures(plan: Plan, lessons: Collection[int]) -> QuerySet[Measure]:
    """Return the measures of the sections these lessons change or support, or else of the whole plan."""
    types = [LinkType.CHANGES, LinkType.SUPPORTS]
    touched = Link.objects.filter(source__in=lessons, type__in=types, target__kind="section").values("target")
    measures = Measure.objects.filter(ACTIVE_MEASURES, section__plan=plan)
    touched_measures = measures.filter(section__in=touched)
    return touched_measures if touched_measures.exists() else measures


def build_unique_title(plan: Plan, title: str) -> str:
    """Append a number to the title if a scenario of the plan already uses it."""
    taken = set(Scenario.objects.filter(plan=plan, name__startswith=title).values_list("name", flat=True))
    numbered = (f"{title} ({number})" for number in range(2, len(taken) + 3))
    return title if title not in taken else next(name for name in numbered if name not in taken)


def suggest_date() -> date:
    """Return the first Thursday that leaves time to prepare."""
    day = clock.today() + DEFAULT_LEAD_TIME
    return day + timedelta(days=(THURSDAY - day.isoweekday()) % 7)


def list_managed_plans(place: Territory, user: accounts_queries.AnyUser) -> Sequence[Plan]:
    """Return the plans that the user manages in a territory, its ancestors and its descendants."""
    inside, around = territories_queries.list_descendant_ids(place), territories_queries.list_ancestor_ids(place.pk)
    plans = Plan.objects.filter(Q(territory__in=inside) | Q(territory__in=around))
    managed = plans.filter(territory__in=accounts_queries.list_coordinated_territories(user)).select_related(
        "territory"
    )
    return list(managed.order_by("name", "pk")[:MAX_PLANS])


def _list_exercises_for_lessons(lessons: Collection[int]) -> QuerySet[Exercise]:
    """Return the exercises that test these lessons, including surprise exercises."""
    return Exercise.objects.filter(lessons__in=lessons).select_related("plan").distinct().order_by("on", "pk")


def get_exercise_url(exercise: Exercise) -> str:
    """Return the staff URL of an exercise."""
    if exercise.scenario_id is None:
        return reverse("plans:scenarios", args=[exercise.plan.slug])
    return reverse("plans:scenario", args=[exercise.plan.slug, exercise.scenario_id])


def list_rehearsals(lessons: Collection[int], user: accounts_queries.AnyUser) -> list[Rehearsal]:
    """Lifecycle hook: return the exercises testing these lessons that the user may know about.

    Announced exercises of public plans are visible to all. A plan's crisis staff see all of its exercises, and only
    they get a URL. One query, plus one permission check per plan.
    """
    exercises = list(_list_exercises_for_lessons(lessons))
    plans = {exercise.plan_id: exercise.plan for exercise in exercises}
    staff_plan_ids = {number for number, plan in plans.items() if rules.is_staff(plan, user)}
    return [
        Rehearsal(exercise.title, exercise.on, get_exercise_url(exercise) if exercise.plan_id in staff_plan_ids else "")
        for exercise in exercises
        if exercise.plan_id in staff_plan_ids or (exercise.is_open and exercise.plan.is_open)
    ]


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
    existing = Exercise.objects.filter(form_key=form_key).first() if form_key else None
    if existing is not None:
        return existing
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
    """Return the title as stored and compared: one line, truncated."""
    return text.clean_line(title)[:MAX_TITLE_LENGTH].rstrip()


def _validate_exercise(plan: Plan, title: str, on: date, scenario: Scenario | None) -> None:
    if not title:
        raise NotAllowedError(_("Give the exercise a title."))
    if on < clock.today():
        raise NotAllowedError(_("This day is over: an exercise is planned for today or a later day."))
    if on > clock.today() + relativedelta(years=MAX_YEARS_AHEAD):
        raise NotAllowedError(_("This day is more than ten years away: check its year."))
    if scenario is not None and scenario.plan_id != plan.pk:
        raise NotAllowedError(_("This scenario is of another plan."))


@transaction.atomic
def cancel_exercise(*, plan: Plan, user: User, number: int) -> None:
    """Delete a scheduled exercise; a no-op if it is already gone."""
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
    """Schedule an exercise whose scenario has one inject per lesson. Idempotent on `form_key`.

    Raises if the user does not manage the plan, there are no lessons or more than twelve, a lesson is not offered, a
    scenario already has this title, the exercise already exists, or the date is invalid.
    """
    rules.check_manage(plan, user)
    scenarios.lock_plan(plan)
    existing = Exercise.objects.filter(form_key=form_key).first() if form_key else None
    if existing is not None:
        return existing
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
        raise NotAllowedError(_("Choose twelve lessons at most: an exercise lasts four hours, not a day."))
    chosen = {past_lesson.contribution for past_lesson in lessons}
    if chosen != {past_lesson.contribution for past_lesson in list_offered_lessons(plan, among=chosen)}:
        raise NotAllowedError(_("One of these lessons is not open any more: read the list again."))


def _validate_unique_exercise(plan: Plan, title: str, on: date) -> None:
    """Reject a duplicate, so that an existing exercise's scenario and lessons are not overwritten."""
    if plan.exercises.filter(title=_normalize_title(title), on=on).exists():
        raise NotAllowedError(_("This exercise is planned for that day already."))


def _create_lesson_scenario(plan: Plan, user: User, title: str, lessons: Sequence[PastLesson]) -> Scenario:
    """Create a scenario with the affected measures and one inject per lesson."""
    lesson_list = "\n".join(f"- {past_lesson.title}" for past_lesson in lessons)
    introduction = "\n\n".join((_("What was learnt and is still open, put to the test:"), lesson_list))
    measures = _list_affected_measures(plan, [past_lesson.contribution for past_lesson in lessons])
    created = scenarios.create_scenario(plan=plan, user=user, name=title, measures=measures, introduction=introduction)
    for number, past_lesson in enumerate(lessons):
        activations.add_inject(
            scenario=created,
            user=user,
            minutes=FIRST_INJECT_MINUTE + number * INJECT_INTERVAL_MINUTES,
            title=past_lesson.title,
            text=past_lesson.happened or past_lesson.words,
            expected=past_lesson.words,
        )
    return created
