"""Views to schedule an exercise, build one from open lessons, or cancel one."""

from collections.abc import Sequence
from typing import Any

from django import forms
from django.http import HttpRequest, HttpResponseBase
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils.formats import date_format
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.before.plans.activation import queries
from boucle.before.plans.activation.actions import exercises
from boucle.before.plans.activation.actions.exercises import MAX_LESSONS
from boucle.before.plans.activation.views import activations
from boucle.before.plans.law import deadlines
from boucle.before.plans.models import Plan, Scenario
from boucle.before.plans.registry import PastLesson
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core import clock, form_pages
from boucle.foundation.core.fields import DateField, LineField
from boucle.foundation.core.form_keys import FormKeyField
from boucle.foundation.core.shortcuts import or_404
from boucle.foundation.lifecycle import queries as lifecycle_queries
from boucle.foundation.situations.views import layout
from boucle.foundation.territories import queries as territories_queries

MAX_TITLE_LENGTH = 110  # leaves room for a numeric suffix


class ExerciseForm(forms.Form):
    title = LineField(
        label=gettext_lazy("Title of the exercise"),
        help_text=gettext_lazy("Purpose and participants: “A cold evening, with the care home”."),
        max_length=120,
        error_messages={"required": gettext_lazy("Enter the exercise title.")},
    )
    on = DateField(label=gettext_lazy("Day"))
    scenario = forms.ModelChoiceField(
        label=gettext_lazy("Scenario played"),
        queryset=Scenario.objects.none(),
        required=False,
        empty_label=gettext_lazy("Not chosen yet"),
    )
    is_open = forms.BooleanField(
        label=gettext_lazy("Make the date public"),
        help_text=gettext_lazy("Otherwise only the crisis team sees it (unannounced exercise)."),
        required=False,
    )
    form_key = FormKeyField()

    def __init__(self, *args: Any, plan: Plan, **options: Any) -> None:
        super().__init__(*args, **options)
        self.fields["on"].widget.attrs["min"] = clock.today().isoformat()
        field = self.fields["scenario"]
        assert isinstance(field, forms.ModelChoiceField)
        field.queryset = plan.scenarios.order_by("name", "id")


class LessonExerciseForm(ExerciseForm):
    lessons = forms.MultipleChoiceField(
        label=gettext_lazy("Lessons tested"),
        widget=forms.CheckboxSelectMultiple,
        error_messages={"required": gettext_lazy("Choose at least one lesson that is still open.")},
    )

    def __init__(self, *args: Any, plan: Plan, offered: Sequence[PastLesson], **options: Any) -> None:
        super().__init__(*args, plan=plan, **options)
        del self.fields["scenario"]
        self.offered = {str(past_lesson.contribution): past_lesson for past_lesson in offered}
        field = self.fields["lessons"]
        assert isinstance(field, forms.MultipleChoiceField)
        field.choices = [
            (key, f"{past_lesson.title} ({past_lesson.event})" if past_lesson.event else past_lesson.title)
            for key, past_lesson in self.offered.items()
        ]

    def get_exercise_fields(self) -> dict[str, Any]:
        data = self.cleaned_data
        return {**data, "lessons": [self.offered[key] for key in data["lessons"]]}


@member_view("GET", "POST")
def create_exercise(request: MemberRequest, slug: str) -> HttpResponseBase:
    """Schedule an exercise, with the legal deadlines shown next to the form."""
    plan = activations.get_staff_plan(request, slug, must_manage=True)
    scenario_id = request.GET.get("scenario", "")
    initial = {"scenario": scenario_id} if scenario_id.isdecimal() else {}
    form = ExerciseForm(form_pages.get_post_data(request), plan=plan, **({"initial": initial} if initial else {}))
    user = request.user

    def get_context() -> dict[str, Any]:
        exercise_clocks = [
            shown_clock
            for shown_clock in deadlines.list_legal_deadlines(plan, is_staff=True)
            if shown_clock.requires_exercise
        ]
        return {"plan": plan, "clocks": exercise_clocks}

    return form_pages.form_page(
        request,
        form,
        save=lambda data: exercises.schedule_exercise(plan=plan, user=user, **data),
        success=_("The exercise is planned: it is in the calendar, and you will get a reminder."),
        next_url=reverse("plans:scenarios", args=[plan.slug]),
        template="exercise_form",
        renderer=activations.render_activation_page,
        get_context=get_context,
    )


@member_view("POST")
def cancel_exercise(request: MemberRequest, slug: str, number: int) -> HttpResponseBase:
    """Cancel a scheduled exercise."""
    plan = activations.get_staff_plan(request, slug, must_manage=True)
    user = request.user
    message = _("The exercise is called off.")
    form_pages.run_with_message(
        request, message, lambda: exercises.cancel_exercise(plan=plan, user=user, number=number)
    )
    return redirect("plans:scenarios", plan.slug)


@member_view("GET", "POST")
def create_lesson_exercise(request: MemberRequest, slug: str) -> HttpResponseBase:
    """Create an exercise from open lessons, with suggested defaults. `?lesson=` preselects one lesson."""
    plan = activations.get_staff_plan(request, slug, must_manage=True)
    user = request.user
    requested = _get_requested_lessons(request, plan)
    newest = queries.list_offered_lessons(plan)
    offered = requested + [past_lesson for past_lesson in newest if past_lesson not in requested]
    form = LessonExerciseForm(
        form_pages.get_post_data(request),
        plan=plan,
        offered=offered,
        initial=_get_exercise_initial(plan, requested, offered[:MAX_LESSONS]),
    )
    return form_pages.form_page(
        request,
        form,
        save=lambda _data: exercises.create_exercise_from_lessons(plan=plan, user=user, **form.get_exercise_fields()),
        success=lambda exercise: (
            _("The exercise is planned for %(day)s. Read its injects again: each comes from a lesson.")
            % {"day": date_format(exercise.on, "j F Y")}
        ),
        next_url=lambda exercise: queries.get_exercise_url(exercise) + "#injects",
        template="rehearse",
        renderer=activations.render_activation_page,
        get_context=lambda: {
            "plan": plan,
            "offered": offered,
            "is_truncated": len(newest) == queries.MAX_OFFERED_LESSONS,
        },
    )


def _get_requested_lessons(request: HttpRequest, plan: Plan) -> list[PastLesson]:
    contribution = (
        lifecycle_queries.find_by_reference(request.GET.get("lesson", "")) if request.GET.get("lesson") else None
    )
    return queries.list_offered_lessons(plan, among=[contribution.pk]) if contribution is not None else []


def _get_exercise_initial(plan: Plan, requested: list[PastLesson], newest: list[PastLesson]) -> dict[str, Any]:
    title = requested[0].title if requested else _("What we have learnt")
    full_title = (_("Put to the test: %(title)s") % {"title": title})[:MAX_TITLE_LENGTH]
    return {
        "title": queries.build_unique_title(plan, full_title),
        "on": queries.suggest_exercise_date(),
        "lessons": [str(past_lesson.contribution) for past_lesson in requested or newest],
    }


@member_view("GET")
def choose_exercise_plan(request: MemberRequest, slug: str) -> HttpResponseBase:
    """Choose the plan in which to test a territory's lessons. Redirects if there is only one plan."""
    place = or_404(territories_queries.find_by_slug(slug))
    managed = queries.list_managed_plans(place, request.user)
    query = f"?{request.GET.urlencode()}" if request.GET else ""
    if len(managed) == 1:
        return redirect(reverse("plans:exercise_rehearse", args=[managed[0].slug]) + query)
    layout.set_page_territory(request, place)
    return render(request, "plans/active/rehearse_choose.html", {"place": place, "plans": managed, "query": query})
