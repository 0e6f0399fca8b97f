"""Submit, revise, answer and accept notes, the public's comments on a section."""

from typing import Any
from uuid import UUID

from django.db import transaction
from django.urls import reverse
from django.utils.translation import get_language
from django.utils.translation import gettext as _

from boucle.before.plans import actions, events, rules
from boucle.before.plans.enums import NoteFate, NoteType
from boucle.before.plans.models import Note, Section
from boucle.before.plans.sections import actions as sections_actions
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.core import text as core_text
from boucle.foundation.documents import engine as documents_engine
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import rules as lifecycle_rules
from boucle.foundation.lifecycle.enums import LinkType
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.messages import actions as messages_actions
from boucle.foundation.messages.enums import Template

TITLE_LENGTH, MAX_ANSWER_LENGTH = 100, 1000
NOTE_FIELDS = ("variety", "passage", "proposed", "speaker", "revision")


def save_note_content(contribution: Contribution, content: dict[str, Any]) -> None:
    note = Note.objects.filter(pk=contribution.pk).first() or Note(contribution=contribution)
    if note._state.adding:
        note.section = Section.objects.get(contribution__reference=content["section"])
    for name in NOTE_FIELDS:
        if name in content:
            setattr(note, name, content[name])
    note.save(force_insert=note._state.adding)


@transaction.atomic
def submit_note(
    *,
    section: Section,
    text: str,
    variety: NoteType = NoteType.REMARK,
    contact: lifecycle_actions.ContactDetails | None = None,
    by: lifecycle_rules.Principal = lifecycle_rules.ANONYMOUS,
    form_key: UUID | None = None,
    **fields: Any,
) -> lifecycle_actions.ProposalResult:
    """Submit a comment or a replacement text for a public section. Idempotent on `form_key`.

    `fields` holds `passage`, `proposed` and `speaker`. The note awaits moderation, and a receipt is emailed if an
    address was given. Raises if the section is not public or the proposed text is unchanged.
    """
    if not (section.plan.is_public and section.contribution.is_public):
        raise NotAllowedError(_("This section is no longer in the public plan: it cannot be annotated."))
    _validate_proposed_text(section, variety, fields.get("proposed", ""))
    proposal = lifecycle_actions.propose(
        kind="note",
        territory=section.plan.territory,
        content={
            **_build_note_content(text, fields),
            "section": section.contribution.reference,
            "variety": NoteType(variety),
            "revision": section.contribution.number,
            "language": get_language() or "fr",
        },
        by=by,
        contact=contact,
        form_key=form_key,
    )
    if proposal.is_new:
        messages_actions.send_receipt(
            contribution=proposal.contribution, path=reverse("plans:follow", args=[proposal.secret])
        )
    return proposal


@transaction.atomic
def revise_note(
    *, note: Note, text: str, by: lifecycle_rules.Principal, seen: int | None = None, word: str = "", **fields: Any
) -> Contribution:
    """Submit the author's revision of a note for moderation. `word` is a message to the moderators."""
    if note.variety == NoteType.CHANGE:
        _validate_proposed_text(note.section, NoteType.CHANGE, fields.get("proposed", ""))
    content = _build_note_content(text, fields)
    return lifecycle_actions.revise(contribution=note.contribution, content=content, by=by, note=word, seen=seen)


def _build_note_content(text: str, fields: dict[str, Any]) -> dict[str, Any]:
    text = core_text.clean(text)
    if not text:
        raise NotAllowedError(_("Briefly enter your remark or the change you want."))
    return {"title": documents_engine.summarize(text, TITLE_LENGTH), "text": text, **fields}


def _validate_proposed_text(section: Section, variety: NoteType, proposed: str) -> None:
    if variety != NoteType.CHANGE:
        return
    proposed = core_text.clean(proposed)
    if not proposed or proposed == section.contribution.text:
        raise NotAllowedError(_("The text is unchanged: make your change in it."))


@transaction.atomic
def answer_note(*, note: Note, user: User, fate: NoteFate, words: str) -> Note:
    """Answer or decline a note and notify its author. A new answer replaces the previous one.

    Raises if the user cannot edit the section, the answer is empty, or the note is unpublished or already accepted.
    """
    words = core_text.clean(words)
    if NoteFate(fate) not in (NoteFate.ANSWERED, NoteFate.DECLINED):
        raise NotAllowedError(_("Select the outcome: answered, incorporated or declined."))
    if not words:
        raise NotAllowedError(_("Give the author a reason."))
    locked = _lock_note(note, user)
    if locked.fate == NoteFate.TAKEN:
        raise NotAllowedError(_("This note has already been incorporated."))
    return (
        locked
        if (locked.fate, locked.answer) == (fate, words[:MAX_ANSWER_LENGTH])
        else _record_answer(locked, user, fate, words)
    )


@transaction.atomic
def accept_note(
    *,
    note: Note,
    user: User,
    content: dict[str, Any],
    why: str = "",
    words: str = "",
    seen: int | None = None,
    into: Section | None = None,
) -> Note:
    """Accept a note: revise its section with `content`, and link the new revision to the note.

    `why` is the revision's public reason, `answer` goes to the note's author, and `seen` is the section version that
    the form showed. Pass `into` to revise another section of the same plan instead.

    Raises if the user cannot edit the section, or if `into` belongs to another plan.
    """
    locked = _lock_note(note, user)
    if locked.fate == NoteFate.TAKEN:  # duplicate submission
        return locked
    target = into or locked.section
    if target.plan_id != locked.section.plan_id:
        raise NotAllowedError(_("This section belongs to another plan."))
    section = sections_actions.revise_section(section=target, user=user, content=content, note=why, seen=seen)
    by = lifecycle_rules.Principal(user=user)
    lifecycle_actions.create_link(source=locked.contribution, target=section.contribution, type=LinkType.CHANGES, by=by)
    locked.taken_into = section
    return _record_answer(locked, user, NoteFate.TAKEN, core_text.clean(words))


def _lock_note(note: Note, user: User) -> Note:
    Note.objects.select_for_update().values_list("pk").get(pk=note.pk)
    notes = Note.objects.select_related("contribution__territory", "section__contribution", "section__plan__territory")
    locked = notes.get(pk=note.pk)
    rules.check_write(locked.section, user)
    if not locked.contribution.is_public:
        raise NotAllowedError(_("A referent reads it first: it can be answered once it is published."))
    return locked


def _record_answer(note: Note, user: User, fate: NoteFate, words: str) -> Note:
    note.fate, note.answer = fate, words[:MAX_ANSWER_LENGTH]
    note.answered_at, note.answered_by = clock.now(), user
    note.save()
    actions.invalidate_pages(note.section.plan)
    messages_actions.notify_author(
        contribution=note.contribution,
        template=Template.NOTE_ANSWERED,
        dedupe=f"note:{note.contribution.uid}:{note.answered_at:%Y%m%d%H%M%S%f}",
        context={
            "fate": NoteFate(fate).value,
            "answer": note.answer,
            "section": (note.taken_into or note.section).contribution.title,
        },
    )
    events.note_answered.send(Note, note=note)
    return note
