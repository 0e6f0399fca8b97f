"""Models of the town app."""

from boucle.before.town.models.exposure import Disaster, HazardZone
from boucle.before.town.models.findings import Finding
from boucle.before.town.models.holders import Holder, Register
from boucle.before.town.models.records import (
    Entry,
    Equipment,
    PersonPhoneKey,
    Record,
    Refuge,
    Reserve,
    Risk,
    Role,
    Site,
)
from boucle.before.town.models.sectors import Sector

Held = Role | Site | Equipment | Refuge | Reserve  # the records that have a contact
HELD_MODELS: tuple[type[Held], ...] = (Role, Site, Equipment, Refuge, Reserve)

__all__ = [
    "HELD_MODELS",
    "Disaster",
    "Entry",
    "Equipment",
    "Finding",
    "HazardZone",
    "Held",
    "Holder",
    "PersonPhoneKey",
    "Record",
    "Refuge",
    "Register",
    "Reserve",
    "Risk",
    "Role",
    "Sector",
    "Site",
]


# Released manuals give these names.
Means = Equipment
Person = Role
Stake = Site
