"""List the lessons related to contributions, situations or territories, for display in plans."""

from django.db.models import BooleanField, Exists, ExpressionWrapper, OuterRef, Q, QuerySet
from django.urls import reverse

from boucle.after.lessons.enums import Stage
from boucle.after.lessons.models import Lesson
from boucle.before.plans.registry import LessonQuery, PastLesson
from boucle.foundation.documents import engine as documents_engine
from boucle.foundation.lifecycle.enums import LinkType
from boucle.foundation.lifecycle.models import Link

MAX_SUMMARY_LENGTH = 200
DEFERRED_FIELDS = ("raw", "expected", "why", "error_words")  # long texts


def list_related_lessons(query: LessonQuery) -> list[PastLesson]:
    links = Link.objects.filter(
        source=OuterRef("pk"), type__in=[LinkType.CHANGES, LinkType.SUPPORTS], target__in=query.contributions
    )
    here = Q(event__in=query.situations) | Q(contribution__territory__in=query.places)
    lessons = Lesson.objects.published().filter(Q(Exists(links)) | here)
    return [_build_lesson_summary(lesson) for lesson in _filter_lessons(lessons.exclude(stage=Stage.REFUSED), query)]


def _filter_lessons(lessons: QuerySet[Lesson], query: LessonQuery) -> QuerySet[Lesson]:
    if query.among is not None:
        lessons = lessons.filter(pk__in=query.among)
    if query.only_open:
        lessons = lessons.exclude(stage=Stage.VERIFIED)
    is_closed = ExpressionWrapper(Q(stage=Stage.VERIFIED), BooleanField())
    ordered = lessons.order_by(is_closed, "-observed_on", "contribution__title", "pk")
    return ordered.select_related("contribution", "event").defer(*DEFERRED_FIELDS)[: query.limit]


def _build_lesson_summary(lesson: Lesson) -> PastLesson:
    return PastLesson(
        title=lesson.contribution.title,
        url=reverse("lessons:lesson", args=[lesson.contribution.reference]),
        recommendation=documents_engine.summarize(
            lesson.next or lesson.happened or lesson.contribution.text, MAX_SUMMARY_LENGTH
        ),
        event=lesson.event.name if lesson.event else "",
        on=lesson.observed_on,
        stage=lesson.get_stage_display(),
        is_open=lesson.is_open,
        contribution=lesson.pk,
        happened=lesson.happened,
    )
