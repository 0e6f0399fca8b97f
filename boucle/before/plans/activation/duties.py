"""Standing duties: what a role does throughout a crisis, such as keeping the log. They never become tasks."""

from collections.abc import Iterable
from dataclasses import dataclass

from django.db.models import QuerySet

from boucle.before.plans.activation import queries
from boucle.before.plans.models import Measure, Recipient
from boucle.foundation.core.text import fold


@dataclass(frozen=True)
class RoleCard:
    role: str
    duties: list[Measure]


def list_role_cards(situation_id: int) -> list[RoleCard]:
    """Return the standing duties of the situation's scenario by role, in one query."""
    measures = Measure.objects.filter(queries.ACTIVE_MEASURES, scenarios__activations__situation=situation_id)
    cards: dict[str, RoleCard] = {}
    for measure in measures.order_by(*queries.MEASURE_ORDERING):
        if measure.is_standing:
            cards.setdefault(fold(measure.role), RoleCard(measure.role, [])).duties.append(measure)
    return list(cards.values())


def select_planned_roles(situation_id: int) -> QuerySet[Measure, str]:
    """Select the roles that have a pack in the activated plan. A task may also be given to a team or a made-up role."""
    measures = Measure.objects.filter(queries.ACTIVE_MEASURES)
    in_plan = measures.filter(section__plan__scenarios__activations__situation=situation_id)
    return in_plan.order_by().values_list("role", flat=True).distinct()


def select_cards(cards: Iterable[RoleCard], roles: Iterable[str]) -> list[RoleCard]:
    wanted = set(map(fold, roles))
    return [card for card in cards if fold(card.role) in wanted]


def get_roles_by_member(situation_id: int) -> dict[int | None, list[str]]:
    """Map the id of each member who was called out to the roles that the plan gives them."""
    recipients = Recipient.objects.filter(activation__situation=situation_id, user__isnull=False)
    return dict(recipients.values_list("user", "roles"))
