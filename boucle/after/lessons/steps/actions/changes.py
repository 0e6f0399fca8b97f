"""Record the changes made because of a lesson, mark the lesson as done, and record whether the changes work."""

from contextlib import suppress
from datetime import date
from typing import Any

from django.db import transaction
from django.utils.translation import gettext as _

from boucle.after.lessons.enums import Method, Stage, Target, Verdict
from boucle.after.lessons.models import Change, Check, Decision, Lesson
from boucle.after.lessons.steps.actions import stages
from boucle.before.plans import actions as plans_actions
from boucle.before.plans.models import Note
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock, text
from boucle.foundation.core.columns import fit
from boucle.foundation.core.languages import site_language
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import rules as lifecycle_rules
from boucle.foundation.lifecycle.enums import LinkType
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.situations.models import Situation

MAX_DESCRIPTION_LENGTH, MAX_EVIDENCE_LENGTH = 500, 1000
CHANGE_STAGES = (Stage.DECIDED, Stage.UNDER_WAY, Stage.DONE)


@transaction.atomic
def record_change(
    *,
    lesson: Lesson,
    user: User,
    target: Target,
    section: Contribution | None = None,
    revisions: tuple[int, int] | None = None,
    words: str = "",
    evidence: str = "",
    on: date | None = None,
) -> Change:
    """Record a change made because of a lesson. Recording the same change twice has no effect.

    For a plan section, pass `section` and `revisions`, the revision numbers (before, after). For anything else, pass a
    description (`words`) and `evidence`. Raise NotAllowedError if these are missing or invalid, or if the lesson is
    undecided or closed.
    """
    locked = stages.lock_lesson(lesson, user)
    stages.check_stage(locked, CHANGE_STAGES)
    fields: dict[str, Any] = {"target": Target(target), "words": text.clean_line(words)[:MAX_DESCRIPTION_LENGTH]}
    fields |= {"evidence": text.clean(evidence)[:MAX_EVIDENCE_LENGTH], "on": on or clock.today()}
    if target == Target.SECTION:
        fields |= _clean_section_fields(section, revisions)
    elif not fields["words"] or not fields["evidence"]:
        raise NotAllowedError(_("Enter what changed and the evidence: a report, an invoice, an attendance sheet."))
    return _get_or_create_change(locked, user, fields)


@transaction.atomic
def record_accepted_proposal(*, note: Note, revisions: tuple[int, int] | None, **signal: Any) -> None:
    """Record the change that a lesson's proposal made. This decides the lesson, and completes one without open tasks.

    The right to edit the section is enough: the lesson's managers gave their consent by proposing.
    """
    section = note.taken_into
    user = note.answered_by
    if not (section and user and note.source and (revisions or note.is_internal)):
        return
    lesson = Lesson.objects.select_for_update(of=("self",)).filter(pk=note.source.pk).first()
    if lesson is None:
        return
    today = clock.today()
    if lesson.stage == Stage.ANALYSED:
        with site_language():
            texts = {"body": _("The plan’s editors"), "reason": _("The proposed change was made to the plan.")}
        Decision.objects.create(lesson=lesson, verdict=Verdict.ACCEPTED, on=today, at=clock.now(), by=user, **texts)
        stages.move_lesson(lesson, Stage.DECIDED, user)
    if lesson.stage == Stage.DECIDED:
        stages.move_lesson(lesson, Stage.UNDER_WAY, user)
    if note.is_internal:
        fields = _build_internal_fields(note)
        # The link brings the lesson back when the scenario is next activated or rehearsed.
        by = lifecycle_rules.Principal(user=user)
        lifecycle_actions.create_link(
            source=lesson.contribution, target=section.contribution, type=LinkType.CHANGES, by=by
        )
    else:
        fields = {"target": Target.SECTION, **_clean_section_fields(section.contribution, revisions)}
    _get_or_create_change(lesson, user, {**fields, "on": today})
    if lesson.event_id:
        plans_actions.record_debrief(plan=section.plan, user=user)
    with suppress(NotAllowedError):  # it still has work to do, or is past that stage
        stages.check_can_mark_done(lesson)
        stages.move_lesson(lesson, Stage.DONE, user)


@site_language()
def _build_internal_fields(note: Note) -> dict[str, Any]:
    """These words are public with the lesson, so they do not quote the plan."""
    is_change = note.record["id"] if note.record else note.former_task
    words = _("changed for future crises") if is_change else _("added for future crises")
    evidence = _("proposal %(reference)s, accepted") % {"reference": note.contribution.reference}
    return {"target": Target.RECORD if note.record else Target.TASK, "note": note, "words": words, "evidence": evidence}


def _get_or_create_change(lesson: Lesson, user: User, fields: dict[str, Any]) -> Change:
    key = {name: fields[name] for name in ("target", "words", "section", "after", "note") if name in fields}
    existing = lesson.changes.filter(**key).first()
    if existing is not None:
        _set_changed_on_if_empty(lesson, clock.today())
        return existing
    created = Change.objects.create(lesson=lesson, at=clock.now(), by=user, **fields)
    if created.section is not None:
        by = lifecycle_rules.Principal(user=user)
        lifecycle_actions.create_link(source=lesson.contribution, target=created.section, type=LinkType.CHANGES, by=by)
    _set_changed_on_if_empty(lesson, created.on)
    stages.invalidate_pages(lesson)
    return created


def _set_changed_on_if_empty(lesson: Lesson, on: date) -> None:
    if lesson.changed_on is None:
        lesson.changed_on = on
        lesson.save(update_fields=["changed_on"])


def _clean_section_fields(section: Contribution | None, revisions: tuple[int, int] | None) -> dict[str, Any]:
    """Check that the section has both revisions, older first, and return the Change's fields.

    A "before" revision of 0 means that the section is new.
    """
    if section is None or section.kind != "section" or revisions is None:
        raise NotAllowedError(_("Select the section and its versions before and after."))
    before, after = revisions
    existing = set(section.revisions.filter(number__in=revisions, is_waiting=False).values_list("number", flat=True))
    if before >= after or existing | {0} != {0, before, after}:
        raise NotAllowedError(_("Select two versions of this section, the older one first."))
    return {"section": section, "before": before, "after": after}


@transaction.atomic
def mark_done(*, lesson: Lesson, user: User) -> Lesson:
    """Move the lesson to "done", once all its tasks have ended and a change is recorded."""
    locked = stages.lock_lesson(lesson, user)
    if locked.stage == Stage.DONE:
        return locked
    stages.check_can_mark_done(locked)
    return stages.move_lesson(locked, Stage.DONE, user)


@transaction.atomic
def record_check(
    *,
    lesson: Lesson,
    user: User,
    method: Method,
    holds: bool,
    evidence: str,
    event: Situation | None = None,
    measure: str = "",
    before: float | None = None,
    after: float | None = None,
    on: date | None = None,
) -> Check:
    """Record whether a lesson's change works (`holds`).

    If the change works, the lesson becomes "verified"; otherwise the lesson goes back to "under way". An optional
    indicator has a name (`measure`) and two values (`before`, `after`). Raise NotAllowedError if the lesson is not
    done, if there is no evidence, or if the indicator is incomplete.
    """
    locked = stages.lock_lesson(lesson, user)
    clean_evidence = text.clean(evidence)[:MAX_EVIDENCE_LENGTH]
    stages.check_can_verify(locked, clean_evidence)
    clean_measure = fit(Check, "measure", text.clean_line(measure))
    if (before is None) != (after is None) or bool(clean_measure) != (before is not None):
        raise NotAllowedError(_("An indicator needs a name, a value before and a value after."))
    created = Check.objects.create(
        lesson=locked,
        method=Method(method),
        event=event,
        holds=holds,
        evidence=clean_evidence,
        measure=clean_measure,
        before=before,
        after=after,
        on=on or clock.today(),
        at=clock.now(),
        by=user,
    )
    stages.move_lesson(locked, Stage.VERIFIED if holds else Stage.UNDER_WAY, user, clean_evidence)
    return created
