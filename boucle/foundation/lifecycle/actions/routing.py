"""Choose who moderates a contribution, and by when. These functions set fields; the caller saves."""

from collections import defaultdict
from collections.abc import Sequence
from datetime import timedelta

from boucle.foundation.accounts import queries as accounts_queries
from boucle.foundation.core import clock
from boucle.foundation.lifecycle import registry
from boucle.foundation.lifecycle.enums import DEFAULT_DECISION_HOURS
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories import queries as territories_queries

URGENT_DECISION_HOURS = 1


def _get_decision_delay(contribution: Contribution) -> timedelta:
    if contribution.is_urgent:
        return timedelta(hours=URGENT_DECISION_HOURS)
    situation = contribution.situation
    return timedelta(hours=situation.decision_hours if situation else DEFAULT_DECISION_HOURS)


def set_first_assignee(contribution: Contribution) -> None:
    """Assign the contribution to the closest moderators and set its deadline, if its kind is moderated."""
    contribution.escalation_count = 0
    if registry.get_kind(contribution.kind).is_moderated:
        set_assignee_and_deadline(contribution)


def set_first_assignees(contributions: Sequence[Contribution]) -> None:
    """Apply `set_first_assignee` to new contributions, looking up each territory's moderators only once."""
    by_territory = defaultdict(list)
    for each in contributions:
        if registry.get_kind(each.kind).is_moderated:
            by_territory[each.territory_id].append(each)
    for territory_id, group in by_territory.items():
        chains = accounts_queries.map_escalation_chains(territory_id, {each.theme_id for each in group})
        for each in group:
            _assign(each, chains[each.theme_id])


def move(*, contribution: Contribution, situation: Situation) -> None:
    """Put a private contribution in another crisis, and in that crisis's territory if it lies outside it."""
    if not territories_queries.is_within(contribution.territory_id, situation.territory_id):
        contribution.territory = situation.territory
    contribution.situation = situation
    set_first_assignee(contribution)
    contribution.save(update_fields=["territory", "situation", "asked_territory", "asked_theme", "asked_at", "due_at"])


def set_next_assignee(contribution: Contribution) -> None:
    """Move up one escalation level. At the top level, only the deadline is renewed."""
    contribution.escalation_count += 1
    contribution.held_by = contribution.held_until = None
    set_assignee_and_deadline(contribution)


def set_assignee_and_deadline(contribution: Contribution) -> None:
    """Assign the contribution at its current escalation level, skipping absent members, and restart its deadline."""
    _assign(contribution, accounts_queries.list_escalation_chain(contribution.territory_id, contribution.theme_id))


def _assign(contribution: Contribution, chain: Sequence[accounts_queries.Assignment]) -> None:
    now = clock.now()
    assignment = chain[min(contribution.escalation_count, len(chain) - 1)] if chain else None
    contribution.asked_territory_id = assignment.territory_id if assignment else None
    contribution.asked_theme_id = assignment.theme_id if assignment else None
    contribution.asked_at = now
    contribution.due_at = now + _get_decision_delay(contribution)
