"""MeteoAlarm's colours and phenomena, from the CAP parameters `awareness_level` and `awareness_type`."""

import re

from boucle.foundation.core import text

GREEN, YELLOW, ORANGE, RED = 1, 2, 3, 4
COLOURS = {"green": GREEN, "yellow": YELLOW, "orange": ORANGE, "red": RED}
SEVERITIES = {GREEN: "Minor", YELLOW: "Moderate", ORANGE: "Severe", RED: "Extreme"}
PHENOMENA = {  # values of `plans.enums.Phenomenon`
    1: ("wind",), 2: ("snow",), 3: ("thunder",), 4: ("fog",), 5: ("heat",), 6: ("cold",), 7: ("coast",), 8: ("fire",),
    9: ("avalanche",), 10: ("rain",), 11: ("flood",), 12: ("flood",), 13: ("rain", "flood"),
}  # fmt: skip
KEYWORDS = {  # French, English and Dutch keywords, for issuers that omit `awareness_type`
    "wind": "vents?|tempetes?|wind|storm",
    "snow": "neige|verglas|snow|ice|sneeuw|gladheid",
    "thunder": "orages?|thunderstorms?|onweer",
    "fog": "brouillard|fog|mist",
    "heat": "canicule|chaleur|heat|hitte",
    "cold": "froid|cold|koude",
    "coast": "vagues.submersion|submersion|coastal|stormtij",
    "fire": "feux? de foret|forest.fire|wildfire|natuurbrand|bosbrand",
    "avalanche": "avalanches?",
    "rain": "pluies?|rain|regen",
    "flood": "crues?|inondations?|flood(?:s|ing)?|overstroming(?:en)?",
}


def parse_level(value: str) -> int:
    """Parse a value such as `2; yellow; Moderate` into a level from 1 (green) to 4 (red), or 0 if unknown."""
    parts = [part.strip().lower() for part in value.split(";")]
    named = next((COLOURS[part] for part in parts if part in COLOURS), 0)
    return named or (int(parts[0]) if parts[0] in ("1", "2", "3", "4") else 0)


def parse_phenomena(value: str, event: str) -> tuple[str, ...]:
    """Return the phenomena named in a type such as `13; rain-flood` or in the event's name."""
    number = re.match(r"\s*(\d{1,2})\b", value)
    coded = PHENOMENA.get(int(number[1]), ()) if number else ()
    named = [name for name, pattern in KEYWORDS.items() if re.search(rf"\b(?:{pattern})\b", text.fold(event))]
    return tuple(dict.fromkeys([*coded, *named]))
