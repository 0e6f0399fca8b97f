"""Route an item to the most specific scope, and escalate it when its deadline passes."""

from datetime import timedelta

from boucle.foundation.accounts import queries as accounts_queries
from boucle.foundation.core import clock
from boucle.foundation.lifecycle import registry
from boucle.foundation.lifecycle.enums import DEFAULT_DECISION_HOURS
from boucle.foundation.lifecycle.models import Contribution

URGENT_DECISION_HOURS = 1


def _get_decision_delay(contribution: Contribution) -> timedelta:
    if contribution.is_urgent:
        return timedelta(hours=URGENT_DECISION_HOURS)
    situation = contribution.situation
    return timedelta(hours=situation.decision_hours if situation else DEFAULT_DECISION_HOURS)


def route(contribution: Contribution) -> None:
    """Assign to the closest scope, without saving; with no scope, it is unassigned but still has a deadline."""
    contribution.climbs = 0
    if registry.get_kind(contribution.kind).is_moderated:
        assign(contribution)


def escalate(contribution: Contribution) -> None:
    """Assign one level higher, without saving; at the top, only the deadline is renewed."""
    contribution.climbs += 1
    contribution.held_by = contribution.held_until = None
    assign(contribution)


def assign(contribution: Contribution) -> None:
    """Assign to the current escalation level, among scopes with somebody present, without saving."""
    chain = accounts_queries.list_escalation_chain(contribution.territory_id, contribution.theme_id)
    now = clock.now()
    assignment = chain[min(contribution.climbs, len(chain) - 1)] if chain else None
    contribution.asked_territory_id = assignment.territory_id if assignment else None
    contribution.asked_theme_id = assignment.theme_id if assignment else None
    contribution.asked_at = now
    contribution.due_at = now + _get_decision_delay(contribution)
