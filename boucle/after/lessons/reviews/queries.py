"""Query reviews and the lessons that they raised."""

from collections import defaultdict
from collections.abc import Collection

from django.db.models import Q, QuerySet

from boucle.after.lessons import queries
from boucle.after.lessons.models import Lesson, Review
from boucle.foundation.accounts import queries as accounts_queries
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.models import Territory

MAX_REVIEW_CHOICES = 50


def list_reviews(place: Territory) -> QuerySet[Review]:
    return select_reviews().filter(territory__in=territories_queries.list_descendant_ids(place))


def find_review(place: Territory, number: int) -> Review | None:
    return select_reviews().filter(_match_nearby(place), pk=number).first()


def list_nearby_reviews(place: Territory) -> list[Review]:
    return list(select_reviews().filter(_match_nearby(place))[:MAX_REVIEW_CHOICES])


def _match_nearby(place: Territory) -> Q:
    inside = territories_queries.list_descendant_ids(place)
    around = territories_queries.list_ancestor_ids(place.pk)
    return Q(territory__in=inside) | Q(territory__in=around)


def select_reviews() -> QuerySet[Review]:
    return Review.objects.select_related("territory", "event").order_by("-held_on", "-id")


def group_lessons_by_review(review_ids: Collection[int], user: accounts_queries.AnyUser) -> dict[int, list[Lesson]]:
    lessons: dict[int, list[Lesson]] = defaultdict(list)
    for lesson in (
        queries.select_lessons().filter(queries.build_visibility_filter(user), review__in=review_ids).order_by("pk")
    ):
        lessons[lesson.review_id or 0].append(lesson)
    return lessons
