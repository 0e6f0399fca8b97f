"""List everything that is still open in a situation, grouped by how closing affects it."""

from dataclasses import dataclass

from django.db.models import Q

from boucle.before.plans.models import Activation
from boucle.during.crisis.alerts import queries as alerts_queries
from boucle.during.crisis.enums import ORDER_KINDS
from boucle.during.crisis.models import Decree, Notice, PublicAlert, Room, Shelter, Zone
from boucle.during.crisis.open_items.queries import ItemGroup, list_open_items
from boucle.during.crisis.orders.decrees import queries as decrees_queries
from boucle.during.crisis.people.unaccounted import Unaccounted, load_unaccounted
from boucle.during.crisis.signals.notices import queries as notices_queries
from boucle.during.mutual_aid.models import Match
from boucle.foundation.situations.models import Situation
from boucle.foundation.tasks import queries as tasks_queries
from boucle.foundation.tasks.models import Task

# Items of these kinds cannot be resolved once the situation is closed. Items of other kinds still can.
FROZEN_KINDS = ("alert", "situation_report", "log_entry", "recipient", "worsening", "evacuation")


@dataclass(frozen=True)
class Inventory:
    staying: list[ItemGroup]  # can still be resolved after closing
    frozen: list[ItemGroup]  # cannot be resolved after closing
    task_groups: list[ItemGroup]
    tasks: list[Task]
    alerts: list[PublicAlert]  # in force, or expired without being lifted
    notices: list[Notice]
    shelters: list[Shelter]
    orders: list[Decree]  # in force
    zones: list[Zone]  # the orders to residents, which only their own page ends
    unaccounted: Unaccounted
    transfer_count: int  # closing declines them
    activation: Activation | None  # still running

    @property
    def groups(self) -> list[ItemGroup]:
        return [*self.staying, *self.task_groups, *self.frozen]

    @property
    def staying_groups(self) -> list[ItemGroup]:
        """Return the groups of items that will stay open after the situation closes.

        Leave out the shelters if the closing page offers to close them all.
        """
        return [group for group in self.staying if group.kind != "shelter" or group.count > len(self.shelters)]

    @property
    def urgent_count(self) -> int:
        # Skip tasks: an urgent task comes from an urgent signal, which is already counted.
        return sum(group.urgent_count for group in self.groups if group.kind != "task")

    @property
    def needs_warning(self) -> bool:
        return bool(self.urgent_count or self.frozen or self.orders or self.zones or self.unaccounted)


def load_open_inventory(room: Room) -> Inventory:
    situation = room.situation
    groups = list_open_items(situation=situation)
    alerts = filter(alerts_queries.is_shown, alerts_queries.list_room_alerts(room))
    notices = notices_queries.select_in_force().filter(Q(signal__room=room) | Q(zone__room=room))
    return Inventory(
        staying=[group for group in groups if group.kind not in (*FROZEN_KINDS, "task", "transfer")],
        transfer_count=sum(group.count for group in groups if group.kind == "transfer"),
        frozen=[group for group in groups if group.kind in FROZEN_KINDS],
        task_groups=[group for group in groups if group.kind == "task"],
        tasks=list(tasks_queries.list_situation_tasks(situation).open()),
        alerts=[alert for alert in alerts if alert.zone_id is None],
        notices=list(notices.exclude(zone__kind__in=ORDER_KINDS)),
        shelters=list(room.shelters.filter(closed_at=None)),
        orders=list(decrees_queries.select_in_force(room)),
        zones=list(room.zones.filter(kind__in=ORDER_KINDS, ended_at=None)),
        unaccounted=load_unaccounted(situation),
        activation=Activation.objects.filter(situation=situation, ended_at=None).first(),
    )


def list_matched_offer_ids(situation: Situation) -> frozenset[int]:
    """Return the ids of the situation's offers that have an active match. Closing must not archive them."""
    matches = Match.objects.active().filter(offer__contribution__situation=situation)
    return frozenset(matches.values_list("offer", flat=True))
