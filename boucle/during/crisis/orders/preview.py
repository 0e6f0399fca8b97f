"""Who and what a draft order concerns, for its approver."""

from dataclasses import dataclass

from boucle.during.crisis.alerts import proposals
from boucle.during.crisis.enums import CapMessageType
from boucle.during.crisis.maps import places
from boucle.during.crisis.maps.impact import Impact
from boucle.during.crisis.models import PublicAlert, Shelter, Zone
from boucle.during.crisis.shelters.queries import select_exposed
from boucle.foundation.territories.addresses import geocoder
from boucle.foundation.territories.addresses.values import Stretch


@dataclass(frozen=True)
class Preview:
    zone: Zone  # not saved
    impact: Impact
    door_count: int | None  # None: no address base is loaded
    streets: list[tuple[Stretch, int]]  # with the number of addresses
    shelters: dict[Shelter, bool]  # open, with whether each is surely inside
    map: places.Map | None


def build_preview(alert: PublicAlert) -> Preview | None:
    proposal = proposals.get_proposal(alert)
    if proposal is None or alert.type == CapMessageType.CANCEL:
        return None
    [zone] = proposals.list_outcome(alert, proposal)
    zone.pk = alert.zone_id or 0  # the map links to it
    impact = Impact(zone)
    verdicts = {each: impact.judge(each.location) for each in select_exposed(alert.room)}
    return Preview(
        zone=zone,
        impact=impact,
        door_count=len(impact.list_houses()) if geocoder.has_addresses(impact.territory) else None,
        streets=[(each, impact.area.count_houses(each)) for each in zone.list_stretches()],
        shelters={each: bool(verdict) for each, verdict in verdicts.items() if verdict is not False},
        map=places.build_zone_map(zone),
    )
