"""Lookups, decorators and rendering shared by the lesson views."""

from collections.abc import Callable
from typing import Any

from django.http import Http404, HttpRequest, HttpResponse, HttpResponseBase

from boucle.after.lessons import queries, rules
from boucle.after.lessons.models import Lesson
from boucle.foundation.accounts.models import User
from boucle.foundation.accounts.views import current_user
from boucle.foundation.situations.views import layout
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.models import Territory

View = Callable[..., HttpResponseBase]


def get_readable_lesson(request: HttpRequest, reference: str) -> Lesson:
    """Return the lesson. Raise Http404 if the user may not read it, so that a draft's existence is not revealed."""
    lesson = queries.find_lesson(reference)
    if lesson is None or not rules.can_see(lesson, request.user):
        raise Http404
    layout.set_page_territory(request, lesson.contribution.territory)
    return lesson


def get_managed_territory(request: HttpRequest, slug: str) -> tuple[Territory, User]:
    """Return (territory, user), raising unless the user manages its lessons. The territory need not be public."""
    place = territories_queries.find_by_slug(slug)
    if place is None:
        raise Http404
    rules.check_manage(place.pk, request.user)
    layout.set_page_territory(request, place)
    return place, current_user.get_member(request)


def get_managed_lesson(request: HttpRequest, reference: str) -> tuple[Lesson, User]:
    lesson = queries.find_lesson(reference)
    if lesson is None:
        raise Http404
    rules.check_manage(lesson.contribution.territory_id, request.user)
    layout.set_page_territory(request, lesson.contribution.territory)
    return lesson, current_user.get_member(request)


def render_lessons_page(
    request: HttpRequest, template: str, context: dict[str, Any], *, status: int = 200
) -> HttpResponse:
    return layout.render_page(request, f"lessons/{template}.html", context, status=status)
