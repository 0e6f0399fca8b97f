"""Withdraw, archive, restore and merge contributions.

`seen` is the number of the last transition that the user saw. If a later one exists, the action raises StaleError.
"""

from datetime import datetime

from django.db import transaction
from django.db.models import QuerySet
from django.utils.translation import gettext as _

from boucle.foundation.core import clock
from boucle.foundation.lifecycle import queries, registry, rules, transitions
from boucle.foundation.lifecycle.actions import decide, record, routing
from boucle.foundation.lifecycle.actions.relate import create_link
from boucle.foundation.lifecycle.enums import LinkType, Reason, Role, State, Verb
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.personal_data.actions import endings


@transaction.atomic
def withdraw(
    *, contribution: Contribution, by: rules.Principal, note: str = "", seen: int | None = None
) -> Contribution:
    return unpublish(contribution, Verb.WITHDRAW, by, note=note, seen=seen)


@transaction.atomic
def archive(
    *, contribution: Contribution, by: rules.Principal, reason: str = "", note: str = "", seen: int | None = None
) -> Contribution:
    """Remove a contribution from the lists. Its page remains, marked as archived."""
    return unpublish(contribution, Verb.ARCHIVE, by, reason=reason, note=note, seen=seen)


def unpublish(
    contribution: Contribution,
    verb: Verb,
    by: rules.Principal,
    *,
    reason: str = "",
    note: str = "",
    seen: int | None,
) -> Contribution:
    locked = record.lock(contribution, seen=seen)
    move, role = rules.check_move(locked, verb, by)
    if role != Role.SYSTEM:  # what expires or closes by itself will do so again
        endings.record_rows("unpublish", locked, verb=verb, role=role, reason=reason)
    _take_down(locked, move, by, role=role, reason=reason, note=note)
    return locked


def replay_unpublish(rows: QuerySet[Contribution], *, verb: str, role: str, reason: str) -> bool:
    """Unpublish again, in a restored database."""
    moves = [(row, transitions.find_move(Verb(verb), State(row.state))) for row in rows]
    note = _("Done again after a backup was restored.")
    for row, move in moves:
        if move:
            _take_down(record.lock(row), move, rules.SYSTEM, role=Role(role), reason=reason, note=note)
    return any(move for _row, move in moves)


def _take_down(
    locked: Contribution, move: transitions.Move, by: rules.Principal, *, role: Role, reason: str, note: str
) -> None:
    decide.clear_pending_revision(locked)
    record.clear_assignment(locked)
    record.record_transition(locked, verb=move.verb, target=move.target, role=role, by=by, reason=reason, note=note)


@transaction.atomic
def restore(
    *, contribution: Contribution, by: rules.Principal, note: str = "", seen: int | None = None
) -> Contribution:
    """Restore a contribution that was archived, withdrawn or rejected.

    - An archived contribution is published again. Raise NotAllowedError if it had never been published.
    - A withdrawn or rejected contribution goes back to moderation.
    """
    locked = record.lock(contribution, seen=seen)
    move, role = rules.check_move(locked, Verb.RESTORE, by)
    if move.target == State.PUBLISHED:
        if locked.published_at is None:
            raise rules.NotAllowedError(_("This listing was never published: ask its author to propose it again."))
        _schedule_review(locked, role)
    else:
        routing.set_first_assignee(locked)
    record.record_transition(locked, verb=Verb.RESTORE, target=move.target, role=role, by=by, note=note)
    return locked


def _schedule_review(locked: Contribution, role: Role) -> None:
    """Restoring confirms the content, unless its last day has passed: its author then has to change the dates."""
    if role == Role.AUTHOR and queries.has_ended(locked):
        locked.review_on = clock.today()
        locked.review_asked_at = None
    else:
        decide.mark_verified(locked)


@transaction.atomic
def undo_archive(*, contribution: Contribution, since: datetime, note: str) -> bool:
    """Restore a contribution that was archived when its situation closed. Return whether it was restored.

    `since` is the time of that closing. The contribution returns to its previous state, bypassing the transition table.
    A proposal awaits moderation again. A published fiche keeps its review date, because nobody has checked it.
    """
    locked = record.lock(contribution)
    last = locked.transitions.latest("number")
    is_by_closing = last.verb == Verb.ARCHIVE and last.role == Role.SYSTEM and not last.reason and last.at >= since
    if not is_by_closing or locked.erased_at is not None:
        return False
    target = State(last.source)
    if target == State.PUBLISHED:
        try:
            registry.get_kind(locked.kind).check(locked, Verb.RESTORE)
        except rules.NotAllowedError:
            return False
        restore_waiting_revision(locked)
    if target == State.PROPOSED or locked.has_waiting_revision:
        routing.set_first_assignee(locked)
    record.record_transition(locked, verb=Verb.RESTORE, target=target, role=Role.SYSTEM, by=rules.SYSTEM, note=note)
    return True


def restore_waiting_revision(contribution: Contribution) -> None:
    """Make the correction that a closing set aside wait again, if there was one. The caller assigns and saves."""
    if not queries.is_correction_set_aside(contribution):
        return
    latest = contribution.revisions.order_by("-number").values("pk")[:1]
    newer = contribution.revisions.filter(pk__in=latest, number__gt=contribution.number)
    contribution.has_waiting_revision = bool(newer.update(is_waiting=True))


@transaction.atomic
def merge(
    *, contribution: Contribution, into: Contribution, by: rules.Principal, note: str = "", seen: int | None = None
) -> Contribution:
    """Archive a duplicate and redirect its URL to `into`. Both histories are kept.

    `into` must be another active contribution of the same kind and nature (real, exercise…). If the duplicate is
    public, `into` must be public too.
    """
    first, second = sorted([contribution.pk, into.pk])  # a fixed lock order prevents deadlocks
    locked = {pk: record.lock(Contribution(pk=pk)) for pk in (first, second)}
    row = record.lock(contribution, seen=seen)
    other = locked[into.pk]
    _check_merge(row, other, by)
    move, role = rules.check_move(row, Verb.MERGE, by)
    decide.clear_pending_revision(row)
    record.clear_assignment(row)
    row.merged_into = other
    record.record_transition(
        row, verb=Verb.MERGE, target=move.target, role=role, by=by, reason=Reason.DUPLICATE, note=note
    )
    Contribution.objects.filter(merged_into=row).update(merged_into=other)
    create_link(source=row, target=other, type=LinkType.DUPLICATES, by=by)
    return row


ACTIVE_STATES = frozenset({State.PROPOSED, State.RETURNED, State.PUBLISHED})


def _check_merge(contribution: Contribution, other: Contribution, by: rules.Principal) -> None:
    if contribution.pk == other.pk:
        raise rules.NotAllowedError(_("A listing cannot be merged into itself."))
    if not rules.can_see(other, by):
        raise rules.ForbiddenError(rules.get_out_of_scope_message())
    if other.merged_into_id is not None or other.erased_at is not None or State(other.state) not in ACTIVE_STATES:
        raise rules.NotAllowedError(
            _("The other listing is no longer available: choose one that is proposed or published.")
        )
    if contribution.is_public and not other.is_public:
        raise rules.NotAllowedError(
            _("A published listing can only be merged into a published one: publish the other first.")
        )
    if contribution.nature != other.nature or contribution.kind != other.kind:
        raise rules.NotAllowedError(
            _("Only listings of the same type can be merged, and real ones only with real ones.")
        )
