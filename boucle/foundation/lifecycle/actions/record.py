"""Steps shared by the lifecycle's actions: lock the contribution, check the change and record it as a transition."""

from collections.abc import Iterable, Sequence
from typing import Any

from django.db import connection

from boucle.foundation.core import actions as core_actions
from boucle.foundation.core import clock, wakeup
from boucle.foundation.lifecycle import engine, queries, registry, rules
from boucle.foundation.lifecycle.enums import Role, State, Verb
from boucle.foundation.lifecycle.models import Contribution, Delivery, Transition


def lock(contribution: Contribution, *, seen: int | None = None) -> Contribution:
    """Lock and reload a contribution. Raise StaleError if it has changed since transition number `seen`.

    On SQLite, BEGIN IMMEDIATE has already locked the whole database.
    """
    if connection.features.has_select_for_update:
        # Lock first and read afterwards, because rows joined while waiting for the lock may be stale.
        Contribution.objects.select_for_update().values_list("pk").get(pk=contribution.pk)
    contributions = Contribution.objects.select_related("territory", "theme", "situation", "held_by")
    locked = contributions.get(pk=contribution.pk)
    if seen is not None:
        rules.check_version(locked, seen, queries.get_last_transition(locked))
    return locked


def record_transition(
    contribution: Contribution,
    *,
    verb: Verb,
    target: State,
    role: Role,
    by: rules.Principal,
    reason: str = "",
    note: str = "",
    changed: Sequence[str] = (),
    is_first: bool = False,
) -> Transition:
    """Save the new state, append a transition and enqueue its jobs.

    Pass `is_first` for a contribution that was just inserted, to skip reading its history and saving it again.
    """
    last = None if is_first else queries.get_last_transition(contribution)
    details = {"reason": reason, "note": note, "changed": list(changed)}
    source = contribution.state if last else ""
    transition = build_transition(contribution, last, by, verb=verb, source=source, target=target, role=role, **details)
    if not is_first:
        contribution.state = target
        contribution.save()
    core_actions.insert(transition)
    enqueue_jobs([transition])
    return transition


def build_transition(
    contribution: Contribution, last: Transition | None, by: rules.Principal, **fields: Any
) -> Transition:
    """Return the unsaved transition that follows `last` in the contribution's hash chain."""
    transition = Transition(
        contribution=contribution,
        number=last.number + 1 if last else 1,
        actor=by.user,
        at=clock.now(),
        previous_hash=last.hash if last else "",
        **fields,
    )
    entry = queries.build_chain_entry(transition, str(contribution.uid))
    transition.hash = engine.compute_hash(entry, transition.previous_hash)
    return transition


def enqueue_jobs(transitions: Iterable[Transition]) -> None:
    core_actions.bulk_insert(
        [
            Delivery(transition=transition, job=job.name, next_at=transition.at)
            for transition in transitions
            for job in registry.list_jobs(transition.verb, transition.contribution.kind)
        ]
    )
    wakeup.wake_workers()


def clear_assignment(contribution: Contribution) -> None:
    """Take the contribution out of the moderation queue: clear its claim, assignees and deadline. The caller saves."""
    contribution.held_by = contribution.held_until = None
    contribution.asked_territory = contribution.asked_theme = None
    contribution.asked_at = contribution.due_at = None
    contribution.escalation_count = 0


def apply_move(
    contribution: Contribution,
    verb: Verb,
    by: rules.Principal,
    *,
    reason: str = "",
    note: str = "",
    changed: Sequence[str] = (),
) -> Transition:
    """Check that `by` may apply the verb to the contribution, then record the transition."""
    move, role = rules.check_move(contribution, verb, by)
    return record_transition(
        contribution,
        verb=verb,
        target=move.target,
        role=role,
        by=by,
        reason=reason,
        note=note,
        changed=changed,
    )
