"""A plan's tree of numbered sections with their review status, and each section's published versions."""

from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from datetime import date, timedelta

from boucle.before.plans import blanks, queries
from boucle.before.plans.enums import Mark
from boucle.before.plans.models import Plan, Section
from boucle.before.plans.notes.engine import plain_text
from boucle.before.plans.sections import engine
from boucle.commons.moderation.queries.versions import Version, VersionDiff, diff_versions
from boucle.foundation.core import clock
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.lifecycle.models import Transition

REVIEW_NOTICE_PERIOD = timedelta(days=30)
TONES = {Mark.CURRENT: "success", Mark.SOON: "warning", Mark.LATE: "warning", Mark.DRAFT: "info", Mark.MODEL: "info"}


@dataclass(eq=False)
class SectionNode:
    section: Section
    number: str
    depth: int
    mark: Mark
    children: list["SectionNode"] = field(default_factory=list)

    @property
    def title(self) -> str:
        return self.section.contribution.title

    @property
    def tone(self) -> str:
        return TONES.get(self.mark, "")

    @property
    def label(self) -> str:
        return f"{self.number} {self.title}"

    @property
    def needs_review(self) -> bool:
        """Return whether an unpublished section needs a review, either its first one or a periodic one."""
        return self.section.contribution.state != State.PUBLISHED and self.mark != Mark.CURRENT


@dataclass(frozen=True)
class PlanTree:
    nodes: list[SectionNode]
    roots: list[SectionNode]

    @property
    def counts(self) -> Counter[Mark]:
        return Counter(node.mark for node in self.nodes)

    @property
    def late(self) -> list[SectionNode]:
        return [node for node in self.nodes if node.mark == Mark.LATE]

    @property
    def to_review(self) -> list[SectionNode]:
        return [node for node in self.nodes if node.needs_review]

    def list_hazard_nodes(self) -> list[SectionNode]:
        """Return the first section about each hazard."""
        first: dict[str, SectionNode] = {}
        for node in self.nodes:
            if node.section.hazard:
                first.setdefault(node.section.hazard, node)
        return list(first.values())

    def find_next_to_review(self, section: Section) -> SectionNode | None:
        """Return the first section to review after this one, wrapping round to the start of the plan."""
        node = self.find_node(section)
        start = self.nodes.index(node) + 1 if node else 0
        return next((each for each in self.nodes[start:] + self.nodes[:start] if each.needs_review), None)

    def find_node(self, section: Section) -> SectionNode | None:
        return next((node for node in self.nodes if node.section.pk == section.pk), None)

    def get_neighbours(self, section: Section) -> tuple[SectionNode | None, SectionNode | None]:
        rank = next((rank for rank, node in enumerate(self.nodes) if node.section.pk == section.pk), None)
        if rank is None:
            return None, None
        before = self.nodes[rank - 1] if rank else None
        return before, self.nodes[rank + 1] if rank + 1 < len(self.nodes) else None


def get_review_status(section: Section, today: date | None = None) -> Mark:
    if section.contribution.state in queries.REMOVED_STATES:
        return Mark.GONE if section.contribution.state == State.ARCHIVED else Mark.DRAFT
    due_on = section.review_due_on
    if due_on is None:
        return Mark.MODEL if section.is_unreviewed_model else Mark.DRAFT
    remaining = due_on - (today or clock.today())
    if remaining < timedelta(0):
        return Mark.LATE
    return Mark.SOON if remaining <= REVIEW_NOTICE_PERIOD else Mark.CURRENT


def build_tree(plan: Plan, *, is_staff: bool) -> PlanTree:
    """Build the tree of sections in one query.

    Drafts are numbered too, so that numbers are the same for staff and the public. The public does not see a draft. Its
    subsections appear under the nearest visible ancestor.
    """
    sections = queries.list_sections().filter(plan=plan).exclude(contribution__state__in=queries.REMOVED_STATES)
    by_id = {row.pk: row for row in sections}
    outline = engine.number_sections(engine.TreeRow(row.pk, row.parent_id, row.position) for row in by_id.values())
    today = clock.today()
    nodes: dict[int, SectionNode] = {}
    roots: list[SectionNode] = []
    for place in outline:
        section = by_id[place.id]
        if not is_staff and not section.contribution.is_public:
            continue
        node = SectionNode(section, place.number, place.depth, get_review_status(section, today))
        above = next((nodes[each] for each in reversed(tuple(place.ancestors)) if each in nodes), None)
        (above.children if above else roots).append(node)
        nodes[place.id] = node
    return PlanTree(list(nodes.values()), roots)


def list_versions(section: Section) -> list[Version]:
    """Return published versions, newest first, in two queries. Pending and rejected revisions are excluded."""
    transitions = {
        transition.number: transition
        for transition in Transition.objects.filter(contribution=section.pk).order_by("number")
    }
    steps = engine.list_published_versions(
        engine.HistoryStep(transition.number, transition.verb, transition.note) for transition in transitions.values()
    )
    contents = dict(section.contribution.revisions.values_list("number", "content"))
    section_versions: dict[int, Version] = {}
    for step in steps:
        if step.revision in contents and step.revision not in section_versions:
            section_versions[step.revision] = Version(
                step.revision, "section", contents[step.revision], transitions[step.step].at, step.why
            )
    return list(reversed(section_versions.values()))


def find_last_change(section_versions: Sequence[Version]) -> VersionDiff | None:
    return diff_wording(section_versions[1], section_versions[0]) if len(section_versions) > 1 else None


def diff_wording(before: Version, after: Version) -> VersionDiff:
    """Compare two versions as their readers see them, without Markdown or blanks."""
    old, new = (replace(each, content={**each.content, "text": _get_wording(each)}) for each in (before, after))
    return diff_versions(old, new)


def _get_wording(version: Version) -> str:
    return plain_text.strip_markup(blanks.strip_blanks(version.content.get("text", "")))
