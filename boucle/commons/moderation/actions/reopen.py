"""Reopen a closed situation, and restore in batches the fiches (contributions) that closing it had archived."""

from datetime import datetime

from django.db import transaction
from django.utils.translation import gettext as _

from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.models import User
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle.actions import contact
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.situations import actions as situations_actions
from boucle.foundation.situations.enums import Phase
from boucle.foundation.situations.models import Situation

BATCH_SIZE = 50


@transaction.atomic
def reopen_situation(*, situation: Situation, by: User) -> Situation:
    """Reopen a closed situation; an open one is left alone. Raises PermissionDenied for non-coordinators."""
    accounts_rules.check_coordinate(by, situation.territory_id)
    locked = situations_actions.lock_situation(situation)
    if locked.closed_at is None:
        return locked
    progress = {"archived_since": locked.report.get("archived_since") or locked.closed_at.isoformat(), "last_id": 0}
    phase = Phase(locked.report.get("phase", Phase.DURING))
    reopened = situations_actions.reopen(situation=locked, phase=phase, report=progress)
    contact.update_retention(situation=reopened)
    return reopened


@transaction.atomic
def restore_fiches(*, situation: Situation, limit: int = BATCH_SIZE) -> int:
    """Restore the next batch of fiches that were archived at closing. Return how many were examined.

    Progress is stored in `situation.report`, which is emptied after the last batch.
    """
    locked = situations_actions.lock_situation(situation)
    progress = locked.report
    if locked.is_closed or "last_id" not in progress:
        return 0
    archived = Contribution.objects.filter(situation=locked, state=State.ARCHIVED, pk__gt=progress["last_id"])
    batch = list(archived.order_by("pk")[:limit])
    since = datetime.fromisoformat(progress["archived_since"])
    for contribution in batch:
        lifecycle_actions.undo_archive(contribution=contribution, since=since, note=_("The situation is reopened."))
    report = {**progress, "last_id": batch[-1].pk} if len(batch) == limit else {}
    situations_actions.save_report(situation=locked, report=report)
    return len(batch)


def resume_reopenings() -> int:
    reopened = Situation.objects.running().filter(report__has_key="last_id").order_by("pk")
    return sum(restore_fiches(situation=situation) for situation in reopened)
