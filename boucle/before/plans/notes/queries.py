"""Query notes (public comments on a plan's section) and prepare them for display, with their proposed changes."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import Any

from django.db.models import QuerySet
from django.utils.text import capfirst
from django.utils.translation import gettext as _

from boucle.before.plans import queries
from boucle.before.plans.enums import NoteFate, NoteType
from boucle.before.plans.models import Note, Plan, Section
from boucle.commons.moderation import engine as moderation_engine
from boucle.foundation.documents import engine as documents_engine
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.lifecycle.registry import Panel

TONES = {NoteFate.WAITING: "info", NoteFate.ANSWERED: "success", NoteFate.TAKEN: "success", NoteFate.DECLINED: ""}


@dataclass(frozen=True)
class NoteDisplay:
    """A note prepared for templates.

    `pieces` is the diff between the section's text when the note was written and the text that the note proposes.
    """

    note: Note
    tone: str
    pieces: Sequence[moderation_engine.DiffChunk]
    is_outdated: bool  # the section has changed since the note was written

    @property
    def title(self) -> str:
        return self.note.contribution.title


def list_public_notes(section: Section) -> list[Note]:
    notes = queries.list_notes().published().filter(section=section)
    public_notes = list(notes.order_by("-contribution__published_at", "-contribution"))
    for note in public_notes:
        note.tone = TONES[NoteFate(note.fate)]  # type: ignore[attr-defined]  # read by the template
    return public_notes


def list_notes_accepted_into(section: Section) -> list[Note]:
    notes = queries.list_notes().published().filter(taken_into=section).exclude(section=section)
    return list(notes.order_by("-answered_at", "-contribution"))


def build_note_display(note: Note) -> NoteDisplay:
    return NoteDisplay(
        note=note,
        tone=TONES[NoteFate(note.fate)],
        pieces=_diff_note(note),
        is_outdated=note.revision != note.section.contribution.number,
    )


def _diff_note(note: Note) -> list[moderation_engine.DiffChunk]:
    if note.variety != NoteType.CHANGE:
        return []
    return moderation_engine.diff_texts(_get_base_text(note), note.proposed)


def _get_base_text(note: Note) -> str:
    revisions = note.section.contribution.revisions
    content = revisions.filter(number=note.revision).values_list("content", flat=True).first() or {}
    return str(content.get("text", note.section.contribution.text))


def list_unanswered_notes(plan: Plan) -> QuerySet[Note]:
    notes = queries.list_notes().published().filter(section__plan=plan, fate=NoteFate.WAITING)
    return notes.order_by("contribution__published_at", "contribution")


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
    pieces = _diff_note(note) if note.section.plan.is_public and note.section.contribution.is_public else []
    if pieces:
        yield f"#### {_('Proposed changes')}"
        yield moderation_engine.render_markdown(pieces)
    yield f"#### {_('Outcome')}"
    yield f"**{capfirst(note.get_fate_display())}.** {documents_engine.escape_markdown(note.answer)}"
