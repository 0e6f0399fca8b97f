"""Data for a lesson's page: its timeline, section diffs and before/after charts."""

from collections.abc import Sequence
from dataclasses import dataclass
from itertools import pairwise

from django.db.models import Q
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.after.lessons.engine.before_after import Bar, BeforeAfterChart
from boucle.after.lessons.models import Change, Check, Decision, Lesson, Move, Recommendation, Testimony
from boucle.after.lessons.queries import lookups
from boucle.commons.moderation import engine as moderation_engine
from boucle.commons.moderation.queries import versions
from boucle.foundation.accounts import queries as accounts_queries
from boucle.foundation.core import formatting
from boucle.foundation.figures.engine.figure import Figure, Table
from boucle.foundation.lifecycle import registry
from boucle.foundation.lifecycle.enums import LinkType, State
from boucle.foundation.lifecycle.models import Contribution, Revision
from boucle.foundation.tasks.models import Task


@dataclass(frozen=True)
class ChangeDisplay:
    """A change made because of a lesson. If a plan section changed, `pieces` is the diff of its text.

    `url` is the section's page, and is empty unless the section is public.
    """

    change: Change
    pieces: Sequence[moderation_engine.DiffChunk]
    title: str
    url: str

    @property
    def is_new(self) -> bool:
        return self.change.section_id is not None and not self.change.before


@dataclass(frozen=True)
class LessonTimeline:
    testimonies: list[Testimony]
    earlier: list[Lesson]  # lessons from which this lesson was learnt
    later: list[Lesson]  # lessons learnt from this lesson
    recommendations: list[Recommendation]
    decisions: list[Decision]
    tasks: list[Task]
    changes: list[ChangeDisplay]
    checks: list[Check]
    moves: list[Move]
    corrections: list[versions.VersionDiff]  # changes to the public text, newest first

    @property
    def days(self) -> int | None:
        """The number of days from the lesson's observation to its verification."""
        verified = self.moves[-1].lesson.verified_on if self.moves else None
        return (verified - self.moves[-1].lesson.observed_on).days if verified else None


def build_timeline(lesson: Lesson, user: accounts_queries.AnyUser) -> LessonTimeline:
    """Load a lesson's history. Linked testimonies and lessons are limited to those that the user may see."""
    condition = lookups.build_visibility_filter(user)
    sources = Contribution.objects.filter(links_in__source=lesson.pk, links_in__type=LinkType.LEARNT_FROM)
    derived = Contribution.objects.filter(links_out__target=lesson.pk, links_out__type=LinkType.LEARNT_FROM)
    return LessonTimeline(
        testimonies=list(lookups.select_testimonies().filter(condition, pk__in=sources.values("pk")).order_by("pk")),
        earlier=list(
            lookups.select_lessons().filter(condition, pk__in=sources.values("pk")).order_by("observed_on", "pk")
        ),
        later=list(
            lookups.select_lessons().filter(condition, pk__in=derived.values("pk")).order_by("observed_on", "pk")
        ),
        recommendations=list(lesson.recommendations.select_related("by")),
        decisions=list(lesson.decisions.select_related("by")),
        tasks=list(Task.objects.filter(origin=lesson.pk).select_related("owner", "ended_by")),
        changes=[
            _build_change_display(change)
            for change in lesson.changes.exclude(
                Q(section__in=Contribution.objects.filter(registry.match_hidden()))
            ).select_related("section")
        ],
        checks=list(lesson.checks.select_related("event", "by")),
        moves=list(lesson.moves.select_related("by", "lesson")),
        corrections=_list_corrections(lesson),
    )


def _list_corrections(lesson: Lesson) -> list[versions.VersionDiff]:
    """Return the diffs between a lesson's published versions, so that readers can see every correction."""
    published = versions.list_published_versions(lesson.contribution) if lesson.contribution.is_public else []
    changes = [versions.diff_versions(before, after) for after, before in pairwise(published)]
    return [change for change in changes if change.changed]


def _build_change_display(change: Change) -> ChangeDisplay:
    if change.section is None:
        return ChangeDisplay(change, (), "", "")
    before, after = change.before or 0, change.after or 0
    texts = dict(
        Revision.objects.filter(contribution=change.section, number__in=(before, after)).values_list(
            "number", "content__text"
        )
    )
    pieces = moderation_engine.diff_texts(str(texts.get(before) or ""), str(texts.get(after) or ""))
    return ChangeDisplay(change, pieces, change.section.title, get_public_url(change.section))


def get_public_url(contribution: Contribution) -> str:
    url_name = registry.get_kind(contribution.kind).url_name
    return reverse(url_name, args=[contribution.reference]) if url_name and contribution.is_public else ""


def list_nearby_sections(lesson: Lesson) -> list[tuple[Contribution, list[Revision]]]:
    """Return (section, approved revisions, newest first) for the published plan sections near a lesson.

    "Near" means in the lesson's territory, in a territory inside it or in one that contains it.
    """
    place = lesson.contribution.territory_id
    near = Q(territory__inward__inside=place) | Q(territory__outward__outside=place)
    contributions = Contribution.objects.filter(near, kind="section", state=State.PUBLISHED)
    sections = contributions.distinct().order_by("title", "pk").prefetch_related("revisions")
    return [(contribution, _list_approved_revisions(contribution)) for contribution in sections]


def _list_approved_revisions(contribution: Contribution) -> list[Revision]:
    revisions = [
        revision
        for revision in contribution.revisions.all()
        if not revision.is_waiting and revision.number <= contribution.number
    ]
    return sorted(revisions, key=lambda revision: -revision.number)


def build_check_chart(check: Check) -> Figure | None:
    if check.before is None or check.after is None:
        return None
    before, after = formatting.format_number(check.before), formatting.format_number(check.after)
    params = {"before": before, "after": after, "measure": check.measure}
    headline = _("%(measure)s: %(after)s, against %(before)s before") % params
    return Figure(
        key=f"preuve-{check.pk}",
        headline=headline[:1].upper() + headline[1:],
        reading=check.evidence,
        title=_("%(measure)s, before and after") % params,
        description=_("Before: %(before)s. After: %(after)s.") % params,
        picture=BeforeAfterChart((Bar(_("before"), check.before, before), Bar(_("after"), check.after, after))),
        table=Table(
            caption=check.measure,
            head=(_("When"), check.measure),
            rows=((_("before"), before), (_("after"), after)),
        ),
    )
