"""Join the register to the town's hazard zones."""

from boucle.before.town.exposure import census
from boucle.before.town.models import HazardZone
from boucle.during.mutual_aid.models import RegisteredPerson
from boucle.foundation.territories.addresses import stored
from boucle.foundation.territories.addresses.values import Address
from boucle.foundation.territories.models import Territory


def list_residents(territory: Territory) -> list[tuple[int, Address, int]]:
    people = RegisteredPerson.objects.filter(territory__outward__outside=territory)
    rows = people.values_list("pk", "territory", *(f"contact__{name}" for name in ("street", *stored.COLUMNS)))
    readers = stored.Readers()
    return [(pk, readers.load(commune_id, *columns), commune_id) for pk, commune_id, *columns in rows]


def list_exposed_ids(territory: Territory, zone: HazardZone) -> tuple[list[int], list[int]]:
    """Return the people who live in the zone, and those who may."""
    exposure = census.list_exposures(territory, [zone])[0]
    return exposure.resident_ids, exposure.doubtful_ids
