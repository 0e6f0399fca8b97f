"""Submit, revise, answer and accept notes."""

from collections.abc import Callable
from typing import Any
from uuid import UUID

from django.db import transaction
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.before.plans import actions, events, queries, rules
from boucle.before.plans.enums import NoteResolution, NoteType, Speaker
from boucle.before.plans.models import Note, Section
from boucle.before.plans.notes import queries as notes_queries
from boucle.before.plans.notes import rules as notes_rules
from boucle.before.plans.sections import actions as sections_actions
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.core import text as core_text
from boucle.foundation.core.languages import get_language_code
from boucle.foundation.documents import engine as documents_engine
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import rules as lifecycle_rules
from boucle.foundation.lifecycle.actions import record
from boucle.foundation.lifecycle.enums import LinkType, Origin, State
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.messages import actions as messages_actions
from boucle.foundation.messages.enums import Template

TITLE_LENGTH, MAX_ANSWER_LENGTH, MAX_TEXT_LENGTH = 100, 1000, 8000
NOTE_FIELDS = ("passage", "proposed", "speaker", "revision")


def save_note_content(contribution: Contribution, content: dict[str, Any]) -> None:
    note = Note.objects.filter(pk=contribution.pk).first() or Note(contribution=contribution)
    if note._state.adding:
        note.section = Section.objects.get(contribution__reference=content["section"])
    if content.get("proposed", note.proposed) != note.proposed:
        _clear_decision(note)
    note.type = content.get("variety", note.type)
    for name in NOTE_FIELDS:
        if name in content:
            setattr(note, name, content[name])
    note.save(force_insert=note._state.adding)


def _clear_decision(note: Note) -> None:
    """Make the note wait for a decision again, because staff decided on its former text."""
    note.resolution, note.answer = NoteResolution.WAITING, ""
    note.answered_at = note.answered_by = note.taken_into = None


@transaction.atomic
def submit_note(
    *,
    section: Section,
    text: str,
    type_: NoteType = NoteType.REMARK,
    contact: lifecycle_actions.ContactDetails | None = None,
    by: lifecycle_rules.Principal = lifecycle_rules.ANONYMOUS,
    form_key: UUID | None = None,
    revision: int | None = None,
    **fields: Any,
) -> lifecycle_actions.ProposalResult:
    """Submit a comment or a replacement text for a public section. Idempotent on `form_key`.

    `fields` holds `passage`, `proposed` and `speaker`. The note awaits moderation, and a receipt is emailed if an
    address was given. Raises if the section is not public or the proposed text is unchanged.
    """
    if not section.is_public:
        raise NotAllowedError(_("This section is no longer in the public plan: it cannot be annotated."))
    proposal = lifecycle_actions.propose(
        kind="note",
        territory=section.plan.territory,
        content=_build_first_content(section, revision, type_, text, fields),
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
def comment_section(*, section: Section, user: User, text: str, form_key: UUID | None = None) -> Note:
    """Add a remark that only the crisis staff ever read, even if the plan is published later."""
    rules.check_comment(section.plan, user)
    content = _build_first_content(section, None, NoteType.REMARK, text, {"speaker": Speaker.OTHER})

    def hide(contribution: Contribution) -> None:
        Note.objects.filter(pk=contribution.pk).update(is_private=True)

    return _create_proposal(section, user, None, content, Origin.STAFF, form_key, hide)


@transaction.atomic
def propose_change(
    *,
    section: Section,
    user: User,
    source: Contribution,
    reason: str,
    proposed: str,
    revision: int | None = None,
    accept: bool = False,
    form_key: UUID | None = None,
    on_created: Callable[[Contribution], object] | None = None,
) -> Note:
    """Propose a text for a section on behalf of a lesson, a workshop or a consultation. Idempotent on `form_key`.

    With `accept`, an editor applies it at once, unless it collides with a change made since `revision`: it then waits.
    """
    section.contribution = record.lock(section.contribution)
    if not section.is_public:
        rules.check_staff(section.plan, user)
    is_moderated = section.is_public and source.is_public and not rules.can_write(section, user)
    fields = {"proposed": core_text.clean(proposed), "speaker": Speaker.OTHER}
    content = _build_first_content(section, revision, NoteType.CHANGE, reason, fields)
    origin = Origin.FORM if is_moderated else Origin.STAFF
    note = _create_proposal(section, user, source, content, origin, form_key, on_created)
    return _accept_unless_conflicting(note, user) if accept else note


@transaction.atomic
def propose_to_staff(
    *,
    section: Section,
    user: User,
    source: Contribution,
    proposed: str,
    fields: dict[str, Any],
    form_key: UUID | None,
    on_created: Callable[[Contribution], object] | None,
) -> Note:
    """Create a proposal that changes no text, and is never published. `fields` are the note's own columns."""

    def complete(contribution: Contribution) -> None:
        Note.objects.filter(pk=contribution.pk).update(**fields)
        if on_created is not None:
            on_created(contribution)

    content = _build_first_content(section, None, NoteType.REMARK, proposed, {"speaker": Speaker.OTHER})
    content |= {"variety": NoteType.CHANGE, "proposed": proposed}
    return _create_proposal(section, user, source, content, Origin.STAFF, form_key, complete)


def _create_proposal(
    section: Section,
    user: User,
    source: Contribution | None,
    content: dict[str, Any],
    origin: Origin,
    form_key: UUID | None,
    on_created: Callable[[Contribution], object] | None,
) -> Note:
    by = lifecycle_rules.Principal(user=user)
    result = lifecycle_actions.propose(
        kind="note", territory=section.plan.territory, content=content, by=by, origin=origin, form_key=form_key
    )
    if result.is_new:
        if origin == Origin.STAFF:
            record.clear_assignment(result.contribution)
            result.contribution.save()
        if source is not None:
            lifecycle_actions.create_link(source=result.contribution, target=source, type=LinkType.LEARNT_FROM, by=by)
        if on_created is not None:
            on_created(result.contribution)
    return queries.list_notes().get(pk=result.contribution.pk)


def _accept_unless_conflicting(note: Note, user: User) -> Note:
    merged = notes_queries.merge_into_latest(note.section, note.revision, note.proposed)
    if merged.conflicts or note.section.contribution.has_waiting_revision or len(merged.text) > MAX_TEXT_LENGTH:
        return note
    return accept_note(note=note, user=user, content={"text": merged.text}, why=notes_queries.suggest_reason(note))


@transaction.atomic
def revise_note(
    *, note: Note, text: str, by: lifecycle_rules.Principal, seen: int | None = None, word: str = "", **fields: Any
) -> Contribution:
    """Submit the author's revision of a note for moderation. `word` is a message to the moderators."""
    if note.type == NoteType.CHANGE:
        _validate_proposed_text(note.section, note.revision, fields.get("proposed", ""))
    content = _build_note_content(text, fields)
    return lifecycle_actions.revise(contribution=note.contribution, content=content, by=by, note=word, seen=seen)


def _build_first_content(
    section: Section, revision: int | None, type_: NoteType, text: str, fields: dict[str, Any]
) -> dict[str, Any]:
    revision = notes_queries.resolve_revision(section, revision)
    if type_ == NoteType.CHANGE:
        _validate_proposed_text(section, revision, fields.get("proposed", ""))
    return {
        **_build_note_content(text, fields),
        "section": section.contribution.reference,
        "variety": NoteType(type_),
        "revision": revision,
        "language": get_language_code(),
    }


def _build_note_content(text: str, fields: dict[str, Any]) -> dict[str, Any]:
    text = core_text.clean(text)
    if not text:
        raise NotAllowedError(_("Briefly enter your remark or the change you want."))
    return {"title": documents_engine.summarize(text, TITLE_LENGTH), "text": text, **fields}


def _validate_proposed_text(section: Section, revision: int, proposed: str) -> None:
    if core_text.clean(proposed) in ("", notes_queries.get_revision_text(section, revision)):
        raise NotAllowedError(_("The text is unchanged: make your change in it."))


@transaction.atomic
def answer_note(
    *, note: Note, user: User, resolution: NoteResolution, words: str, note_seen: int | None = None
) -> Note:
    """Answer or decline a note and notify its author. A new answer replaces the previous one.

    Raises if the user cannot edit the section, the answer is empty, or the note is already accepted.
    """
    words = core_text.clean(words)
    if NoteResolution(resolution) not in (NoteResolution.ANSWERED, NoteResolution.DECLINED):
        raise NotAllowedError(_("Select the outcome: answered, incorporated or declined."))
    if not words:
        raise NotAllowedError(_("Give the author a reason."))
    locked = lock_note(note, user, note_seen)
    if locked.resolution == NoteResolution.TAKEN:
        raise NotAllowedError(_("This note has already been incorporated."))
    return (
        locked
        if (locked.resolution, locked.answer) == (resolution, words[:MAX_ANSWER_LENGTH])
        else _record_answer(locked, user, resolution, words)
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
    note_seen: int | None = None,
) -> Note:
    """Accept a note: revise its section with `content`, and link the new revision to the note.

    `why` is the revision's public reason, `words` goes to the note's author, and `seen` is the section version that
    the form showed. Pass `into` to revise another section of the same plan instead.

    Raises if the user cannot edit the section, or if `into` belongs to another plan.
    """
    locked = lock_note(note, user, note_seen)
    if locked.resolution == NoteResolution.TAKEN:  # duplicate submission
        return locked
    target = into or locked.section
    if target.plan_id != locked.section.plan_id:
        raise NotAllowedError(_("This section belongs to another plan."))
    before = record.lock(target.contribution).number
    section = sections_actions.revise_section(section=target, user=user, content=content, note=why, seen=seen)
    after = section.contribution.number
    return mark_taken(locked, user, section, core_text.clean(words), (before, after) if after > before else None)


def mark_taken(
    locked: Note, user: User, section: Section, words: str = "", revisions: tuple[int, int] | None = None
) -> Note:
    """Close a note whose change has been made in `section`, and notify its author and its source."""
    by = lifecycle_rules.Principal(user=user)
    lifecycle_actions.create_link(source=locked.contribution, target=section.contribution, type=LinkType.CHANGES, by=by)
    locked.taken_into = section
    return _record_answer(locked, user, NoteResolution.TAKEN, words, revisions)


def lock_note(note: Note, user: User, note_seen: int | None) -> Note:
    """`note_seen` is the note's revision that the user read: a decision must not publish words that nobody has read."""
    record.lock(note.contribution)
    locked = queries.list_notes().get(pk=note.pk)
    rules.check_write(locked.section, user)
    if not notes_rules.can_see(locked, user) or (
        locked.awaits_moderation and not rules.can_manage(locked.section.plan, user)
    ):
        raise NotAllowedError(_("A referent reads it first: it can be answered once it is published."))
    if note_seen not in (None, locked.contribution.number):
        raise NotAllowedError(_("Its author has just changed this note: read it again before you decide."))
    return locked


def _record_answer(
    note: Note, user: User, resolution: NoteResolution, words: str, revisions: tuple[int, int] | None = None
) -> Note:
    note.resolution = resolution
    note.answer = words[:MAX_ANSWER_LENGTH]
    note.answered_at = clock.now()
    note.answered_by = user
    note.save()
    if (
        note.contribution.state == State.PROPOSED
        and rules.can_manage(note.section.plan, user)
        and notes_rules.can_publish(note)
    ):
        by = lifecycle_rules.Principal(user=user)
        note.contribution = lifecycle_actions.publish(contribution=note.contribution, by=by)
    actions.invalidate_pages(note.section.plan)
    _notify_author(note)
    events.note_answered.send(Note, note=note, revisions=revisions)
    return note


def _notify_author(note: Note) -> None:
    row = note.contribution
    template = Template.NOTE_ANSWERED
    dedupe = f"note:{row.uid}:{note.answered_at:%Y%m%d%H%M%S%f}"
    context = {
        "fate": NoteResolution(note.resolution).value,
        "answer": note.answer,
        "section": (note.taken_into or note.section).contribution.title,
        "is_unpublished": not note.is_public,
    }
    if row.origin != Origin.STAFF:
        messages_actions.notify_author(contribution=row, template=template, dedupe=dedupe, context=context)
    elif row.author and row.author != note.answered_by and notes_rules.can_see(note, row.author):
        context |= messages_actions.build_contribution_context(row)
        messages_actions.notify(
            to=[row.author],
            key=dedupe,
            email=messages_actions.Email(
                template=template, context=context, language=row.language, is_key_personal=True
            ),
        )
