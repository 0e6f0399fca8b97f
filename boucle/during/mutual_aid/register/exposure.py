"""Join the register to the town's hazard zones."""

from boucle.before.town.exposure import census
from boucle.before.town.models import HazardZone
from boucle.during.mutual_aid.models import RegisteredPerson
from boucle.foundation.territories.models import Territory


def list_residents(territory: Territory) -> list[tuple[int, str, int]]:
    people = RegisteredPerson.objects.filter(territory__outward__outside=territory)
    return list(people.values_list("pk", "contact__street", "territory"))


def list_exposed_ids(territory: Territory, zone: HazardZone) -> tuple[list[int], list[int]]:
    """Return the people who live in the zone, and those who may."""
    exposure = census.list_exposures(territory, [zone])[0]
    return exposure.resident_ids, exposure.doubtful_ids
