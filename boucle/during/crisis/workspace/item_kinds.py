"""The kinds of open items of the crisis room and of the packages below it, in the order in which pages list them."""

from boucle.before.plans.activation import open_items as activation
from boucle.during.crisis.alerts import open_items as alerts
from boucle.during.crisis.alerts.subscribers import open_items as subscribers_open_items
from boucle.during.crisis.group import open_items as group_open_items
from boucle.during.crisis.neighbour_sites import open_items as neighbour_sites
from boucle.during.crisis.open_items import duplicate_crises, work
from boucle.during.crisis.people import open_items as people
from boucle.during.crisis.shelters import open_items as shelters
from boucle.during.crisis.signals import open_items as signals
from boucle.during.crisis.sources.proposals import open_items as proposals
from boucle.during.crisis.teams import open_items
from boucle.during.initiatives.queries import open_items as initiatives
from boucle.during.mutual_aid.calls import open_items as calls
from boucle.during.mutual_aid.queries import open_items as mutual_aid
from boucle.foundation.open_items.registry import ItemKind

MODULES = (
    *(
        signals,
        group_open_items,
        proposals,
        people,
        mutual_aid,
        calls,
        initiatives,
        alerts,
        subscribers_open_items,
        activation,
    ),
    *(work, duplicate_crises, shelters, open_items, neighbour_sites),
)


def list_kinds() -> list[ItemKind]:
    return [kind for module in MODULES for kind in module.list_kinds()]
