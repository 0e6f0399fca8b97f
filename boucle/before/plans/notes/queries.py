"""Query notes and prepare them for display, with their proposed changes."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import Any

from django.db.models import Q, QuerySet, prefetch_related_objects
from django.utils.text import capfirst
from django.utils.translation import gettext as _

from boucle.before.plans import queries
from boucle.before.plans.enums import NoteResolution, NoteType, Speaker
from boucle.before.plans.models import Note, Plan, Section
from boucle.before.plans.notes.engine import merge, plain_text
from boucle.before.plans.notes.tasks import queries as task_queries
from boucle.before.plans.sections import tree
from boucle.commons.moderation import engine as moderation_engine
from boucle.foundation.documents import engine as documents_engine
from boucle.foundation.lifecycle import queries as lifecycle_queries
from boucle.foundation.lifecycle.enums import LinkType, Origin, State
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.lifecycle.registry import Panel

SOURCES = "contribution__links_out__target"
TONES = {
    NoteResolution.WAITING: "info",
    NoteResolution.ANSWERED: "success",
    NoteResolution.TAKEN: "success",
    NoteResolution.DECLINED: "",
}


@dataclass(frozen=True)
class NoteDisplay:
    """A note prepared for templates.

    `pieces` is the diff between the section's text when the note was written and the text that the note proposes.
    """

    note: Note
    tone: str
    pieces: Sequence[moderation_engine.DiffChunk]
    is_outdated: bool  # the section has changed since the note was written
    task: task_queries.TaskChange | None

    @property
    def title(self) -> str:
        return self.note.contribution.title


def list_section_notes(section: Section, *, is_staff: bool) -> list[Note]:
    notes = list(_select_shown(is_staff=is_staff).filter(section=section).order_by("-contribution_id"))
    prefetch_related_objects([note for note in notes if note.speaker == Speaker.OTHER], SOURCES)
    for note in notes:
        note.tone = TONES[NoteResolution(note.resolution)]  # type: ignore[attr-defined]  # read by the template
    return notes


def list_notes_accepted_into(section: Section, *, is_staff: bool) -> list[Note]:
    notes = _select_shown(is_staff=is_staff).filter(taken_into=section).exclude(section=section)
    return list(notes.order_by("-answered_at", "-contribution"))


def _select_shown(*, is_staff: bool) -> QuerySet[Note]:
    if not is_staff:
        return queries.list_notes().published()
    return _select_live().filter(Q(contribution__state=State.PUBLISHED) | Q(contribution__origin=Origin.STAFF))


def _select_live() -> QuerySet[Note]:
    return queries.list_notes().filter(contribution__state__in=(State.PROPOSED, State.PUBLISHED))


def list_proposals(source: Contribution) -> QuerySet[Note]:
    return _select_live().filter(
        contribution__links_out__target=source, contribution__links_out__type=LinkType.LEARNT_FROM
    )


def build_note_display(note: Note) -> NoteDisplay:
    return NoteDisplay(
        note=note,
        tone=TONES[NoteResolution(note.resolution)],
        pieces=_diff_note(note),
        is_outdated=note.resolution != NoteResolution.TAKEN and note.revision != note.section.contribution.number,
        task=task_queries.build_task_change(note),
    )


def _diff_note(note: Note) -> list[moderation_engine.DiffChunk]:
    if not note.changes_text:
        return []
    return diff_wording(get_revision_text(note.section, note.revision), note.proposed)


def diff_wording(before: str, after: str) -> list[moderation_engine.DiffChunk]:
    return moderation_engine.diff_texts(plain_text.strip_markup(before), plain_text.strip_markup(after))


def get_revision_text(section: Section, number: int) -> str:
    content = section.contribution.revisions.filter(number=number).values_list("content", flat=True).first() or {}
    return str(content.get("text", section.contribution.text))


def resolve_revision(section: Section, number: int | None) -> int:
    """Return the revision that a form says it showed, or the current one. A public section's drafts do not count."""
    current = section.contribution.number
    if number is None or not 0 < number < current:
        return current
    is_readable = not section.is_public or any(each.number == number for each in tree.list_versions(section))
    return number if is_readable else current


def merge_into_latest(section: Section, revision: int, proposed: str) -> merge.Merge:
    """Merge a text written from `revision` into the section's latest text, even if that one awaits approval."""
    latest = lifecycle_queries.get_latest_content(section.contribution)["text"]
    return merge.merge_texts(get_revision_text(section, revision), latest, proposed)


def suggest_reason(note: Note) -> str:
    """Return the reason for the section's history, which is published with the section.

    It does not quote a resident's note: the history would keep the words after their author has erased them.
    """
    if note.source is None:
        return _("Based on note %(reference)s") % {"reference": note.contribution.reference}
    label = capfirst(note.source_label)
    if not note.section.is_public:
        return _("Source: %(source)s") % {"source": note.source_label}
    return _("%(source)s: “%(title)s”") % {"source": label, "title": note.contribution.title}


def list_rivals(note: Note) -> QuerySet[Note]:
    """Return the other changes that await a decision on the note's section."""
    waiting = list_unanswered_notes(note.section.plan)
    return waiting.filter(section=note.section, type=NoteType.CHANGE, task__isnull=True, record__isnull=True).exclude(
        pk=note.pk
    )


def list_unanswered_notes(plan: Plan) -> QuerySet[Note]:
    notes = _select_live().filter(section__plan=plan, resolution=NoteResolution.WAITING)
    return notes.prefetch_related(SOURCES).order_by("contribution_id")


def build_note_panel(contribution: Contribution) -> Panel | None:
    note = queries.find_note_of_contribution(contribution)
    if note is None:
        return None
    return Panel(
        "plans/note_panel.html", {"shown": build_note_display(note), "section": note.section, "plan": note.section.plan}
    )


def format_note_field(name: str, value: Any) -> str | None:
    if name == "section" and value:
        section = queries.find_section(str(value))
        return f"{section.contribution.title} ({value})" if section is not None else str(value)
    return None


def render_note_markdown(contribution: Contribution) -> str:
    note = queries.find_note_of_contribution(contribution)
    blocks = [contribution.text] if note is None else [contribution.text, *_list_note_blocks(note)]
    return "\n\n".join(block for block in blocks if block.strip())


def _list_note_blocks(note: Note) -> Iterator[str]:
    """Yield the note as Markdown blocks, with its diff only if the section is public."""
    pieces = _diff_note(note) if note.section.is_public else []
    if pieces:
        yield f"#### {_('Proposed changes')}"
        yield moderation_engine.render_markdown(pieces)
    yield f"#### {_('Outcome')}"
    yield f"**{capfirst(note.get_resolution_display())}.** {documents_engine.escape_markdown(note.answer)}"
