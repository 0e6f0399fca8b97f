"""Revise a contribution; published content is unchanged until the revision is accepted."""

from typing import Any

from django.db import transaction

from boucle.foundation.lifecycle import queries, rules
from boucle.foundation.lifecycle.actions import content as lifecycle_content
from boucle.foundation.lifecycle.actions import decide, record, routing
from boucle.foundation.lifecycle.enums import Role, State, Verb
from boucle.foundation.lifecycle.models import Contribution


@transaction.atomic
def revise(
    *,
    contribution: Contribution,
    content: dict[str, Any],
    by: rules.Principal,
    note: str = "",
    seen: int | None = None,
    is_urgent: bool = False,
) -> Contribution:
    """Change some or all of a contribution's fields.

    If the contribution is published, the changes go into its pending revision. If that revision then equals the public
    content, the revision is cancelled. Raise StaleError if `seen` is not the number of the last transition.
    `is_urgent` moves the contribution to the top of the moderation queue; False leaves it as urgent as it was.
    """
    locked = record.lock(contribution, seen=seen)
    move, role = rules.check_move(locked, Verb.REVISE, by)
    if is_urgent:
        locked.is_urgent = True
        locked.save(update_fields=["is_urgent"])
    proposed = {**queries.get_latest_content(locked), **content}
    changed = lifecycle_content.list_changed_fields(locked, proposed)
    if locked.state == State.PUBLISHED:
        if not changed and not locked.has_waiting_revision:
            return locked
        _replace_pending_revision(locked, proposed, role, is_waiting=bool(changed))
    else:
        lifecycle_content.apply_content(locked, content)
        locked.number = lifecycle_content.append_revision(
            locked, queries.get_content(locked), role, is_waiting=False
        ).number
        routing.set_first_assignee(locked)
    record.record_transition(locked, verb=Verb.REVISE, target=move.target, role=role, by=by, note=note, changed=changed)
    return locked


def _replace_pending_revision(
    contribution: Contribution, content: dict[str, Any], role: Role, *, is_waiting: bool
) -> None:
    """Replace the pending revision, or cancel it if `is_waiting` is false.

    A Revision row is stored in both cases, because the history expects one for each revise transition.
    """
    decide.clear_pending_revision(contribution)
    lifecycle_content.append_revision(contribution, content, role, is_waiting=is_waiting)
    contribution.has_waiting_revision = is_waiting
    if is_waiting:
        routing.set_first_assignee(contribution)
    else:
        record.clear_assignment(contribution)
