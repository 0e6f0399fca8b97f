"""The emergencies that a commune's staff left unanswered, as the members of its group who were rung may read them."""

from dataclasses import dataclass
from datetime import timedelta

from boucle.during.crisis.models import Escalation
from boucle.during.crisis.models.transfers import Item
from boucle.during.crisis.open_items import queries as open_items_queries
from boucle.during.crisis.transfers import queries as transfers_queries
from boucle.foundation.accounts import queries as accounts_queries
from boucle.foundation.accounts.enums import Right
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.core.open_items import OpenItem
from boucle.foundation.territories.enums import GroupAccess
from boucle.foundation.territories.models import Territory

MAX_AGE = timedelta(days=1)  # of the last reminder; they repeat every four hours while nobody answers


@dataclass(frozen=True)
class Escalated:
    label: str  # of its kind
    item: OpenItem
    commune: Territory

    def find_record(self) -> Item | None:
        kind, _colon, pk = self.item.key.partition(":")
        return transfers_queries.find_item(kind, int(pk)) if pk.isdecimal() else None


def list_escalated(user: User) -> list[Escalated]:
    """Return the dangers for which the member was rung, in communes for which they cannot act."""
    rung = Escalation.objects.filter(
        emails__user=user,
        is_urgent=True,
        notified_at__gt=clock.now() - MAX_AGE,
        territory__group_access__lt=GroupAccess.ACT,
    )
    if not rung.exists():  # each reload of a group's overview asks, and the query of rights is slow to build
        return []
    scopes = accounts_queries.list_scopes(user).filter(accounts_queries.match_right(Right.OPERATE), theme=None)
    rung = rung.filter(territory__in=accounts_queries.list_covered_territories(scopes, GroupAccess.FIGURES))
    rung = rung.exclude(territory__in=accounts_queries.list_covered_territories(scopes))
    by_key = {each.key: each for each in rung.select_related("territory")}
    if not by_key:
        return []
    unattended = open_items_queries.list_unattended(territory_ids={each.territory_id for each in by_key.values()})
    return [
        Escalated(source.label, item, by_key[item.key].territory)
        for source, item in unattended
        if item.key in by_key and item.wakes
    ]
