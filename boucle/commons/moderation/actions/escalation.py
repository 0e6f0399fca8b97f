"""Escalate the contributions that are overdue for moderation, and reassign those whose referents are all absent."""

from collections.abc import Iterable

from django.db import transaction
from django.db.models import Q

from boucle.commons.moderation.queries import queue
from boucle.foundation.accounts import queries as accounts_queries
from boucle.foundation.accounts.enums import Right
from boucle.foundation.accounts.models import Scope
from boucle.foundation.core import clock
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle.models import Contribution

BATCH_SIZE = 200  # items per run; the rest wait for the next one
ScopeKey = tuple[int | None, int | None]  # (territory id, theme id)
ASSIGNMENT_FIELDS = [
    "asked_territory",
    "asked_theme",
    "asked_at",
    "due_at",
    "escalation_count",
    "held_by",
    "held_until",
]


def escalate_overdue() -> int:
    """Escalate overdue items by one level, and return the count.

    Claimed items are skipped until the claim expires. Safe with concurrent workers.
    """
    now = clock.now()
    is_held = Q(held_by__isnull=False, held_until__gt=now)
    overdue = queue.select_waiting().filter(due_at__lte=now).exclude(is_held).order_by("due_at", "id")
    return sum(_escalate(id_) for id_ in overdue.values_list("pk", flat=True)[:BATCH_SIZE])


@transaction.atomic
def _escalate(id_: int) -> bool:
    contribution = Contribution.objects.select_for_update().filter(pk=id_, due_at__lte=clock.now()).first()
    if contribution is None:
        return False
    lifecycle_actions.set_next_assignee(contribution)
    contribution.save(update_fields=ASSIGNMENT_FIELDS)
    return True


def reassign_unattended() -> int:
    """Reassign the pending items whose territory and theme have no available referent, and return the count."""
    available = Scope.objects.filter(accounts_queries.match_present(), accounts_queries.match_right(Right.DECIDE))
    staffed: set[ScopeKey] = set(available.values_list("territory", "theme"))
    pairs = queue.select_waiting().order_by().values_list("asked_territory", "asked_theme").distinct()
    unstaffed: list[ScopeKey] = [pair for pair in pairs if pair not in staffed]
    return sum(_reassign(id_, staffed) for id_ in _list_unattended_ids(unstaffed)) if staffed else 0


def _list_unattended_ids(pairs: Iterable[ScopeKey]) -> list[int]:
    found: list[int] = []
    for territory, theme in pairs:
        contributions = queue.select_waiting().filter(_match_assigned(territory, theme)).order_by("due_at", "id")
        found += _filter_assignable(contributions.values_list("pk", "territory", "theme"))
    return found[:BATCH_SIZE]


def _match_assigned(territory: int | None, theme: int | None) -> Q:
    place = Q(asked_territory=territory) if territory else Q(asked_territory__isnull=True)
    return place & (Q(asked_theme=theme) if theme else Q(asked_theme__isnull=True))


def _filter_assignable(rows: Iterable[tuple[int, int, int | None]]) -> list[int]:
    """Given (id, territory id, theme id) rows, return the ids of the items that somebody could decide on."""
    has_decider: dict[tuple[int, int | None], bool] = {}
    ids = []
    for id_, territory, theme in rows:
        if (territory, theme) not in has_decider:
            has_decider[territory, theme] = bool(accounts_queries.list_escalation_chain(territory, theme))
        if has_decider[territory, theme]:
            ids.append(id_)
    return ids


@transaction.atomic
def _reassign(id_: int, staffed: set[ScopeKey]) -> bool:
    contribution = Contribution.objects.select_for_update().filter(pk=id_, due_at__isnull=False).first()
    if contribution is None or (contribution.asked_territory_id, contribution.asked_theme_id) in staffed:
        return False
    lifecycle_actions.set_assignee_and_deadline(contribution)
    contribution.save(update_fields=ASSIGNMENT_FIELDS)
    return True
