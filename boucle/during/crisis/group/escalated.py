"""The emergencies that a member may read outside their own rooms.

They are those that a commune left unanswered, for whoever was rung in its group, and those that a group holds for a
commune without a crisis, for that commune's staff.
"""

from dataclasses import dataclass
from datetime import timedelta

from django.db.models import Q, QuerySet

from boucle.during.crisis.group import transfers
from boucle.during.crisis.models import Escalation, Message, Signal
from boucle.during.crisis.models.transfers import Item
from boucle.during.crisis.open_items import queries as open_items_queries
from boucle.during.crisis.open_items import ranking, worklist
from boucle.foundation.accounts import queries as accounts_queries
from boucle.foundation.accounts.enums import Right
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.core.open_items import OpenItem
from boucle.foundation.open_items import registry
from boucle.foundation.open_items.models import Item as StoredItem
from boucle.foundation.territories.enums import GroupAccess
from boucle.foundation.territories.models import Territory

MAX_AGE = timedelta(days=1)  # of the last reminder; they repeat every four hours while nobody answers


@dataclass(frozen=True)
class Escalated:
    label: str  # of its kind
    item: OpenItem
    commune: Territory

    @property
    def is_held_by_group(self) -> bool:
        return self.commune.pk != self.item.territory_id

    def find_record(self) -> Item | None:
        kind, _colon, pk = self.item.key.partition(":")
        return transfers.find_item(kind, int(pk)) if pk.isdecimal() else None

    def select_messages(self, signal: Signal) -> QuerySet[Message]:
        """A group's signal may also hold the messages of other communes, which this one may not read."""
        is_own = Q(contribution__territory=self.commune) | Q(case__territory=self.commune)
        return signal.messages.filter(is_own) if self.is_held_by_group else signal.messages.all()

    def list_texts(self) -> list[str]:
        record = self.find_record()
        if isinstance(record, Signal):
            return list(self.select_messages(record).values_list("text", flat=True)[: transfers.MAX_TEXTS])
        return transfers.list_texts(record) if record else []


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
    items = open_items_queries.select_unattended().filter(key__in=rung.values("key"), wakes=True)
    return _describe(list(items.filter(territory__in=rung.values("territory"))), "territory_id")  # unless taken over


def list_held(user: User) -> list[Escalated]:
    """Return the emergencies of the member's communes that only their group's room holds."""
    own = worklist.list_visible_territory_ids(user)
    items = worklist.select_items().filter(worklist.match_held_for(own))
    items = items.exclude(territory__in=worklist.select_granting(own, GroupAccess.NAMES))
    return _describe(list(items.order_by("rank", *worklist.ORDER)), "commune_id")


def _describe(stored: list[StoredItem], commune_field: str) -> list[Escalated]:
    communes = Territory.objects.in_bulk({getattr(each, commune_field) for each in stored})
    return [
        Escalated(str(registry.get_kinds()[row.kind].label), item, communes[getattr(row, commune_field)])
        for row, item in ranking.describe(stored)
    ]
