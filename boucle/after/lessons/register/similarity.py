"""Find similar lessons from any territory or event, by shared word stems."""

from dataclasses import dataclass

from boucle.after.lessons import queries
from boucle.after.lessons.models import Lesson
from boucle.commons.search.fulltext import related
from boucle.foundation.core import text
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.models import Territory

MAX_RESULTS, MAX_CANDIDATES = 3, 40
MIN_SIMILARITY = 0.22  # share of the shorter lesson's stems that must be in both lessons
TAG_BONUS = 0.1  # added once if the themes match, and once if the `Loop` values match


@dataclass(frozen=True)
class SimilarLesson:
    """A lesson with its similarity score (`share`), from 0 to 1.

    The score is the overlap coefficient of the two lessons' word stems, plus TAG_BONUS for each tag in common.
    """

    lesson: Lesson
    share: float


def list_similar_lessons(lesson: Lesson) -> list[SimilarLesson]:
    lesson_text = _get_lesson_text(lesson)
    stems = frozenset(text.list_stems(lesson_text))
    linked = set(lesson.contribution.links_out.values_list("target", flat=True))
    linked |= set(lesson.contribution.links_in.values_list("source", flat=True))
    scored = [
        _score_similarity(lesson, stems, other)
        for other in _list_candidates(lesson, lesson_text)
        if other.pk not in linked
    ]
    matches = sorted(
        (match for match in scored if match.share >= MIN_SIMILARITY),
        key=lambda match: (-match.share, match.lesson.pk),
    )
    return matches[:MAX_RESULTS]


def _get_lesson_text(lesson: Lesson) -> str:
    return " ".join((lesson.contribution.title, lesson.contribution.text, lesson.happened, lesson.why, lesson.next))


def _list_candidates(lesson: Lesson, lesson_text: str) -> list[Lesson]:
    rows = related.list_related(
        lesson_text, _get_root_territory(lesson), "lesson", exclude=lesson.pk, limit=MAX_CANDIDATES
    )
    return list(queries.select_lessons().filter(pk__in=[row.id for row in rows]))


def _get_root_territory(lesson: Lesson) -> Territory:
    root_id = territories_queries.list_ancestor_ids(lesson.contribution.territory_id)[-1]
    return Territory.objects.get(pk=root_id)


def _score_similarity(lesson: Lesson, stems: frozenset[str], other: Lesson) -> SimilarLesson:
    other_stems = frozenset(text.list_stems(_get_lesson_text(other)))
    shorter = min(len(stems), len(other_stems)) or 1
    score = len(stems & other_stems) / shorter
    score += TAG_BONUS * (
        lesson.contribution.theme_id is not None and lesson.contribution.theme_id == other.contribution.theme_id
    )
    if score and lesson.loop and lesson.loop == other.loop:
        score += TAG_BONUS
    return SimilarLesson(other, min(1.0, score))
