"""Registries through which other apps supply section panels, the power cut study and past lessons to the plan pages."""

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from typing import Any

from boucle.before.plans.models import Note, Section
from boucle.foundation.documents.blocks import Block
from boucle.foundation.lifecycle.registry import Panel
from boucle.foundation.territories.models import Territory

PANELS: list[Callable[[Section], Panel | None]] = []
NOTE_PANELS: list[Callable[[Sequence[Note]], Panel | None]] = []  # each panel is built from the notes shown on the page


def list_panels(section: Section, notes: Sequence[Note] = ()) -> list[Panel]:
    panels = [*(panel(section) for panel in PANELS), *(panel(notes) for panel in NOTE_PANELS)]
    return [panel for panel in panels if panel is not None]


@dataclass(frozen=True)
class StudyAction:
    """Something to do in a power cut, before a site stops."""

    title: str
    role: str
    minutes: int


@dataclass(frozen=True)
class PowerCutStudy:
    """What a town has found that a power cut would stop. It names sites, so it is for the crisis staff only."""

    blocks: Sequence[Block]
    actions: Sequence[StudyAction]
    staff_texts: Mapping[int, str]  # today's text of the section that it wrote, by id, unless somebody edited it


STUDY_FINDERS: list[Callable[[Territory], PowerCutStudy | None]] = []


def find_power_cut_study(town: Territory) -> PowerCutStudy | None:
    return next(filter(None, (find(town) for find in STUDY_FINDERS)), None)


@dataclass(frozen=True)
class PastLesson:
    """A lesson from an earlier event, shown on the contributions that it concerns."""

    title: str
    url: str
    recommendation: str  # the practice to follow from now on
    event: str  # name of the situation; may be empty
    on: date  # when it was observed
    stage: Any  # lazy label
    is_open: bool  # False once the lesson is closed with evidence
    contribution: int = 0  # the lesson's own contribution id
    happened: str = ""  # the observation behind it


@dataclass(frozen=True)
class LessonQuery:
    """Selects lessons by contribution, situation or territory; each field holds ids or a subquery."""

    contributions: Collection[int] = ()
    situations: Collection[int] = ()
    places: Collection[int] = ()
    among: Collection[int] | None = None  # restrict to these lessons, by contribution id
    only_open: bool = False  # exclude lessons closed with evidence
    limit: int | None = None


LESSON_PROVIDERS: list[Callable[[LessonQuery], list[PastLesson]]] = []


def list_past_lessons(query: LessonQuery) -> list[PastLesson]:
    past_lessons = [past_lesson for provider in LESSON_PROVIDERS for past_lesson in provider(query)]
    return sorted(
        past_lessons, key=lambda past_lesson: (not past_lesson.is_open, -past_lesson.on.toordinal(), past_lesson.title)
    )[: query.limit]
