"""Models of the town app."""

from boucle.before.town.models.exposure import Disaster, HazardZone
from boucle.before.town.models.findings import Finding
from boucle.before.town.models.holders import Holder, Register
from boucle.before.town.models.records import Entry, Means, Person, PersonPhoneKey, Record, Refuge, Reserve, Risk, Stake

Held = Person | Stake | Means | Refuge | Reserve  # the records that have a contact
HELD_MODELS: tuple[type[Held], ...] = (Person, Stake, Means, Refuge, Reserve)

__all__ = [
    "HELD_MODELS",
    "Disaster",
    "Entry",
    "Finding",
    "HazardZone",
    "Held",
    "Holder",
    "Means",
    "Person",
    "PersonPhoneKey",
    "Record",
    "Refuge",
    "Register",
    "Reserve",
    "Risk",
    "Stake",
]
