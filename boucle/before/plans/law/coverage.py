"""Compute which legal requirements a plan's sections cover, in three queries."""

from collections import defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field, replace
from datetime import date
from typing import Any

from django.db.models import BooleanField, Case, Exists, OuterRef, Value, When
from django.db.models.expressions import Combinable

from boucle.before.plans import queries
from boucle.before.plans.entries import types
from boucle.before.plans.enums import Content, MilestoneType
from boucle.before.plans.law import charts, checklists, engine, regimes
from boucle.before.plans.law.engine import Answer, Coverage, DatedMilestone, Verdict
from boucle.before.plans.law.regimes import ChecklistDiff, Version
from boucle.before.plans.models import Measure, Plan, Point, Regime, Section, StaffText
from boucle.foundation.core import clock
from boucle.foundation.figures.engine.figure import Figure
from boucle.foundation.lifecycle.enums import State

DRAFT_STATES = frozenset({State.PROPOSED, State.RETURNED})


@dataclass(frozen=True)
class CoveringSection:
    """A section that covers a point. The public sees that a draft exists, but not its title."""

    reference: str
    title: str
    url: str
    is_whole: bool
    is_draft: bool
    is_late: bool
    is_empty: bool


@dataclass(frozen=True)
class CoveredPoint:
    code: str
    title: str
    article: str  # empty if the whole legal text applies
    is_certain: bool
    verdict: Verdict
    sections: Sequence[CoveringSection]
    discipline: str
    missing_milestones: str  # labels of the milestones still to record


@dataclass(frozen=True)
class CoveredChapter:
    code: str
    title: str
    label: str  # `5 of 7, 1 is missing`
    lines: Sequence[CoveredPoint]

    @property
    def is_whole(self) -> bool:
        return all(line.verdict == Verdict.COVERED for line in self.lines)


@dataclass(frozen=True)
class ChecklistCoverage:
    """How well a plan covers one checklist.

    If the checklist or its version is unknown, `problem` says so and the other details are empty.
    """

    code: str
    version: date
    problem: str = ""
    name: str = ""
    is_certain: bool = True  # False: the version's date is unconfirmed
    newer: Version | None = None  # the version in force today, if different
    changes: ChecklistDiff | None = None  # differences with that version
    figure: Figure | None = None
    counts: dict[Verdict, int] = field(default_factory=dict)
    chapters: Sequence[CoveredChapter] = ()

    @property
    def short(self) -> str:
        return self.code.upper()

    @property
    def total(self) -> int:
        return sum(self.counts.values())

    @property
    def uncertain_count(self) -> int:
        return sum(not line.is_certain for chapter in self.chapters for line in chapter.lines)


def list_coverage(plan: Plan) -> list[ChecklistCoverage]:
    chosen = list(plan.regimes.all())
    if not chosen:
        return []
    given: defaultdict[str, list[Answer]] = defaultdict(list)
    for point in _list_points(plan):
        given[point.regime].append(_build_answer(plan, point))
    facts = [DatedMilestone(milestone.type, milestone.on) for milestone in plan.milestones.all()]
    return [_compute_coverage(regime, given[regime.code], facts) for regime in chosen]


def _list_points(plan: Plan) -> Iterable[Point]:
    """Return the checklist points that the plan's published and draft sections claim to cover.

    Each row is annotated with `is_listing` (the section is a list of entries) and `is_filled` (it has content besides
    its own text).
    """
    points = Point.objects.filter(section__plan=plan, section__contribution__state__in=[State.PUBLISHED, *DRAFT_STATES])
    points = points.annotate(is_listing=_build_has_entries_expression(), is_filled=_build_has_content_expression())
    return points.select_related("section__contribution").order_by("section__position", "section", "regime", "code")


def _build_has_entries_expression() -> Case:
    lists = (
        When(
            section__content=type_.content,
            then=Exists(type_.model._default_manager.filter(section=OuterRef("section"))),
        )
        for type_ in types.TYPES
    )
    return Case(*lists, default=Value(False), output_field=BooleanField())


def _build_has_content_expression() -> Combinable:
    measures = Measure.objects.filter(section=OuterRef("section"), is_retired=False)
    texts = StaffText.objects.filter(section=OuterRef("section")).exclude(text="")
    subsections = Section.objects.published().filter(parent=OuterRef("section"))
    return Exists(measures) | Exists(texts) | Exists(subsections.exclude(contribution__text=""))


def _build_answer(plan: Plan, point: Any) -> Answer:
    """Build an Answer from a row of `_list_points`. A list section without entries never covers a point fully."""
    contribution = point.section.contribution
    is_draft = contribution.state in DRAFT_STATES
    is_text = point.section.content == Content.TEXT
    is_empty = not (contribution.text.strip() or point.is_listing or point.is_filled)
    is_whole = not point.is_partial and (is_text or point.is_listing)
    cited = CoveringSection(
        reference=contribution.reference,
        title=contribution.title,
        url=queries.build_section_url(contribution.reference),
        is_whole=is_whole,
        is_draft=is_draft,
        is_empty=is_empty,
        is_late=not is_draft and contribution.review_on is not None and contribution.review_on < clock.today(),
    )
    review_on = None if is_draft else contribution.review_on
    return Answer(point.code, cited, is_whole and not is_draft, review_on, is_empty)


def _compute_coverage(chosen: Regime, answers: Iterable[Answer], facts: Iterable[DatedMilestone]) -> ChecklistCoverage:
    checklist = checklists.find_checklist(chosen.code, chosen.version)
    if checklist is None:
        return ChecklistCoverage(
            chosen.code, chosen.version, checklists.get_checklist_error(chosen.code, chosen.version)
        )
    coverage = engine.evaluate_checklist(checklist, answers, clock.today(), facts)
    newer = checklists.find_newer_version(checklist.regime, chosen.version)
    return ChecklistCoverage(
        code=chosen.code,
        version=chosen.version,
        name=checklists.localize(checklist.regime.name),
        is_certain=checklist.version.certain,
        newer=newer,
        changes=regimes.compare_checklists(checklist, checklist.regime.build_checklist(newer)) if newer else None,
        figure=charts.build_coverage_chart(checklist, coverage),
        counts=dict(coverage.counts),
        chapters=_list_chapters(coverage),
    )


def _list_chapters(coverage: Coverage) -> list[CoveredChapter]:
    return [
        CoveredChapter(
            chapter.code,
            checklists.localize(chapter.title),
            charts.format_chapter_label(chapter),
            [_build_covered_point(line) for line in chapter.lines],
        )
        for chapter in coverage.chapters
    ]


def _build_covered_point(line: engine.EvaluatedPoint) -> CoveredPoint:
    return CoveredPoint(
        code=line.point.code,
        title=checklists.localize(line.point.title),
        article=line.point.article if line.point.is_numbered else "",
        is_certain=line.point.certain,
        verdict=line.verdict,
        sections=[given.section for given in line.answers],
        discipline=line.point.discipline,
        missing_milestones=", ".join(str(MilestoneType(name).label) for name in line.missing_milestones),
    )


def filter_chapters(covered_list: ChecklistCoverage, verdicts: frozenset[Verdict]) -> list[CoveredChapter]:
    filtered = (
        replace(chapter, lines=[line for line in chapter.lines if line.verdict in verdicts])
        for chapter in covered_list.chapters
    )
    return [chapter for chapter in filtered if chapter.lines]


@dataclass(frozen=True)
class SectionPoint:
    regime: str
    title: str
    article: str
    is_partial: bool


def list_section_points(section: Section) -> list[SectionPoint]:
    tagged = {(point.regime, point.code): point for point in section.points.all()}
    answered_points = []
    for chosen in section.plan.regimes.all():
        checklist = checklists.find_checklist(chosen.code, chosen.version)
        for point in checklist.points if checklist else ():
            if row := tagged.get((chosen.code, point.code)):
                title = checklists.localize(point.title)
                article = point.article if point.is_numbered else ""
                answered_points.append(SectionPoint(chosen.code.upper(), title, article, row.is_partial))
    return answered_points
