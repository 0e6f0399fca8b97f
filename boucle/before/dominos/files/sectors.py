"""Guess a service's type from its name, when a file gives only its sector: `eau`, `santé`."""

from boucle.before.dominos.engine.reading import KIND_SYNONYMS
from boucle.before.dominos.enums import Kind
from boucle.foundation.files.cells import kinds

SECTOR_ALIASES = {
    "water": "eau|eau potable|assainissement",
    "electricity": "electricite|electrique|energie",
    "health": "sante|medico social",
    "telecom": "telecommunication|telephonie",
}
# For each sector: its types, with the words that name a type only within that sector.
SECTOR_KINDS = {
    "water": {Kind.PUMP: "", Kind.RESERVOIR: "", Kind.TREATMENT: ""},
    "electricity": {Kind.FEEDER: "ligne", Kind.SUBSTATION: "poste", Kind.GENERATOR: ""},
    "health": {Kind.HOSPITAL: "", Kind.CARE_HOME: "", Kind.PHARMACY: "", Kind.DEVICES: ""},
    "telecom": {Kind.MAST: "relais", Kind.EXCHANGE: ""},
}


def guess_kind(sector: str, name: str) -> str:
    """Return the type of the sector that the name mentions, or ""."""
    candidates = SECTOR_KINDS.get(kinds.find_kind(sector, SECTOR_ALIASES), {})
    aliases = {kind.value: f"{KIND_SYNONYMS[kind]}|{words}".rstrip("|") for kind, words in candidates.items()}
    return kinds.guess_kind(name, aliases)
