"""Views to list, show and record a territory's reviews."""

from typing import Any

from django import forms
from django.core.paginator import Paginator
from django.http import Http404, HttpRequest, HttpResponseBase
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy
from django.views.decorators.http import require_safe

from boucle.after.lessons import catalogue, rules
from boucle.after.lessons.catalogue import VALIDITY_QUESTIONS, validity
from boucle.after.lessons.enums import ReviewFormat
from boucle.after.lessons.forms.fields import EventChoiceForm, build_event_field
from boucle.after.lessons.models import Lesson, Review
from boucle.after.lessons.queries import lookups
from boucle.after.lessons.reviews import actions, queries
from boucle.after.lessons.views import base
from boucle.foundation.accounts.models import User
from boucle.foundation.accounts.views.current_user import MemberRequest, member_view
from boucle.foundation.core import clock, form_pages, page_cache
from boucle.foundation.core.fields import DateField, TextField, textarea
from boucle.foundation.core.form_keys import FormKeyField
from boucle.foundation.situations.views import layout
from boucle.foundation.territories.models import Territory

MAX_PEOPLE = 5000


class ReviewForm(EventChoiceForm):
    format = forms.ChoiceField(
        label=gettext_lazy("Review format"),
        choices=ReviewFormat.choices,
        widget=forms.RadioSelect,
        error_messages={"required": gettext_lazy("Select the review format.")},
    )
    event = build_event_field(gettext_lazy("Related event"))
    held_on = DateField(label=gettext_lazy("Review date"), initial=clock.today)
    people = forms.IntegerField(
        label=gettext_lazy("Number of participants"), min_value=0, max_value=MAX_PEOPLE, initial=0
    )
    kept = TextField(
        label=gettext_lazy("Strengths to maintain"),
        max_length=4000,
        required=False,
        widget=textarea(3),
    )
    changed = TextField(
        label=gettext_lazy("Changes or lessons to learn"),
        help_text=gettext_lazy("One per line. Roles and services, no names."),
        max_length=4000,
        widget=textarea(4),
        error_messages={"required": gettext_lazy("Enter what changes or what should be learnt.")},
    )
    answers = forms.MultipleChoiceField(
        label=gettext_lazy("Reliability: tick the criteria met."),
        choices=VALIDITY_QUESTIONS,
        widget=forms.CheckboxSelectMultiple,
        required=False,
    )
    key = FormKeyField()


PAGE_SIZE = 5
TONES = {"solid": "success", "fair": "info", "thin": "warning"}


@require_safe
def review_list(request: HttpRequest, slug: str) -> HttpResponseBase:
    """List a territory's reviews with their validity scores and the lessons they raised."""
    place = layout.enter_group(request, slug)
    can_manage = rules.can_manage(place.pk, request.user)
    page = Paginator(queries.list_reviews(place), PAGE_SIZE).get_page(request.GET.get("page"))
    raised = queries.group_lessons_by_review([review.pk for review in page], request.user)
    items = [_build_review_context(review, raised[review.pk]) for review in page]
    context = {"place": place, "page": page, "reviews": items, "can_manage": can_manage}
    return page_cache.mark_public_if_anonymous(request, base.render_lessons_page(request, "reviews", context), place)


@require_safe
def review_detail(request: HttpRequest, slug: str, number: int) -> HttpResponseBase:
    """Show a review and its lessons. Managers can create a lesson from each line of the findings."""
    place = layout.enter_group(request, slug)
    review = queries.find_review(place, number)
    if review is None:
        raise Http404
    can_manage = rules.can_manage(review.territory.pk, request.user)
    raised = queries.group_lessons_by_review([review.pk], request.user)
    context = {"place": place, "review": _build_review_context(review, raised[review.pk]), "can_manage": can_manage}
    return page_cache.mark_public_if_anonymous(request, base.render_lessons_page(request, "review", context), place)


def _build_review_context(review: Review, raised: list[Lesson]) -> dict[str, Any]:
    score = validity.compute_score(review.answers)
    missing = [label for name, label in catalogue.VALIDITY_QUESTIONS if name not in review.answers]
    return {
        "row": review,
        "lessons": raised,
        "score": score,
        "share": score / len(validity.QUESTIONS),
        "tone": TONES[validity.compute_grade(review.answers)],
        "missing": missing,
    }


@member_view("GET", "POST")
def create_review(request: MemberRequest, slug: str) -> HttpResponseBase:
    """Record a review held during or after an event."""
    place, user = base.get_managed_territory(request, slug)
    return form_pages.form_page(
        request,
        ReviewForm,
        form_options={"events": lookups.list_events(place)},
        title=_("Write a review"),
        lede=_("The review, its outcomes and its reliability. It will be public."),
        cancel_url=reverse("lessons:dashboard", args=[place.slug]),
        guards_enter=True,
        save=lambda data: _save_review(place, user, dict(data)),
        next_url=lambda review: reverse("lessons:review", args=[place.slug, review.pk]),
    )


def _save_review(place: Territory, user: User, data: dict[str, Any]) -> Review:
    return actions.create_review(
        territory=place, user=user, review_format=data.pop("format"), form_key=data.pop("key"), **data
    )
