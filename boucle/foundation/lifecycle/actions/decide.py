"""Publish, return, reject and verify contributions.

`seen` is the number of the last transition that the user saw. If a later one exists, the action raises StaleError.
"""

from datetime import date, timedelta

from dateutil.relativedelta import relativedelta
from django.db import transaction
from django.utils.translation import gettext as _

from boucle.foundation.core import clock, text
from boucle.foundation.lifecycle import queries, registry, rules
from boucle.foundation.lifecycle.actions import content, record
from boucle.foundation.lifecycle.enums import Reason, Verb
from boucle.foundation.lifecycle.models import Contribution

DEFAULT_REVIEW_PERIOD = timedelta(days=180)  # data·inclusion counts a record as fresh for six months


def _compute_review_date(contribution: Contribution) -> date:
    kind = registry.get_kind(contribution.kind)
    if kind.review_months is not None:
        return clock.today() + relativedelta(months=kind.review_months(contribution))
    if kind.review_days is not None:
        return clock.today() + timedelta(days=kind.review_days)
    situation = contribution.situation
    return clock.today() + (timedelta(days=situation.review_days) if situation else DEFAULT_REVIEW_PERIOD)


def mark_verified(contribution: Contribution) -> None:
    """Set the verification time to now and schedule the next review. The caller saves."""
    contribution.verified_at = clock.now()
    contribution.review_on = _compute_review_date(contribution)
    contribution.review_asked_at = None


@transaction.atomic
def publish(
    *, contribution: Contribution, by: rules.Principal, note: str = "", seen: int | None = None
) -> Contribution:
    """Publish a proposed contribution. If it is already published, publish its pending revision."""
    locked = record.lock(contribution, seen=seen)
    move, role = rules.check_move(locked, Verb.PUBLISH, by)
    changed: list[str] = []
    if move.about_revision:
        changed = _apply_pending_revision(locked)
    locked.published_at = locked.published_at or clock.now()
    mark_verified(locked)
    record.clear_assignment(locked)
    record.record_transition(
        locked, verb=Verb.PUBLISH, target=move.target, role=role, by=by, note=note, changed=changed
    )
    return locked


def _apply_pending_revision(contribution: Contribution) -> list[str]:
    pending = queries.get_pending_revision(contribution)
    assert pending is not None, "has_waiting_revision says that one waits"
    changed = content.list_changed_fields(contribution, pending.content)
    content.apply_content(contribution, pending.content)
    contribution.number = pending.number
    clear_pending_revision(contribution)
    return changed


def clear_pending_revision(contribution: Contribution) -> None:
    contribution.revisions.filter(is_waiting=True).update(is_waiting=False)
    contribution.has_waiting_revision = False


@transaction.atomic
def return_to_author(
    *, contribution: Contribution, by: rules.Principal, question: str, seen: int | None = None
) -> Contribution:
    """Return a contribution to its author with a question. If it is published, it stays public meanwhile."""
    question = text.clean(question)
    if not question:
        raise rules.NotAllowedError(_("Enter your question to the author."))
    locked = record.lock(contribution, seen=seen)
    rules.check_move(locked, Verb.RETURN, by)
    record.clear_assignment(locked)
    record.apply_move(locked, Verb.RETURN, by, note=question)
    return locked


@transaction.atomic
def reject(
    *, contribution: Contribution, by: rules.Principal, reason: str, note: str = "", seen: int | None = None
) -> Contribution:
    """Reject the contribution or its pending revision. `reason` must be one of the moderation charter's reasons."""
    if reason not in Reason.values:
        raise rules.NotAllowedError(_("Select a reason from the charter: the author will read it."))
    locked = record.lock(contribution, seen=seen)
    move, role = rules.check_move(locked, Verb.REJECT, by)
    if move.about_revision:
        clear_pending_revision(locked)
    record.clear_assignment(locked)
    record.record_transition(
        locked, verb=Verb.REJECT, target=move.target, role=role, by=by, reason=reason, note=text.clean(note)
    )
    return locked


@transaction.atomic
def verify(*, contribution: Contribution, by: rules.Principal, note: str = "", seen: int | None = None) -> Contribution:
    """Confirm that the content is still true, and reschedule its review."""
    locked = record.lock(contribution, seen=seen)
    rules.check_move(locked, Verb.VERIFY, by)
    mark_verified(locked)
    record.apply_move(locked, Verb.VERIFY, by, note=text.clean(note))
    return locked
