"""Parse pasted coordinates (map URLs, decimal degrees, degrees-minutes-seconds) as WGS 84."""

import re

MAX_INPUT_LENGTH = 2000  # map URLs are long
NUMBER = r"[-+−]?\d{1,3}(?:[.,]\d+)?"
DECIMAL = r"[-+−]?\d{1,3}[.,]\d+"
# Patterns for geo: URIs (RFC 5870) and for OpenStreetMap, Google, Apple, Bing and Géoportail URLs. If a URL has a
# marker, it is used instead of the map's centre.
MAP_URL_PATTERNS = [
    re.compile(rf"^geo:({NUMBER}),({NUMBER})", re.IGNORECASE),
    re.compile(rf"[?&]mlat=({NUMBER})&mlon=({NUMBER})"),
    re.compile(rf"!3d({NUMBER})!4d({NUMBER})"),
    re.compile(rf"[?&](?:q|ll|query|center|destination|sll|cp)=({NUMBER})(?:,|%2C|~)\+?({NUMBER})", re.IGNORECASE),
    re.compile(rf"@({NUMBER}),({NUMBER})"),
    re.compile(rf"[#?&/]map=\d+(?:\.\d+)?/({NUMBER})/({NUMBER})"),
    re.compile(rf"[?&]lat=({NUMBER})&lon=({NUMBER})"),
]
TWO_NUMBERS = re.compile(r"\d\D+\d")
DECIMAL_PAIR = re.compile(rf"^\(?\s*({DECIMAL})\s*°?\s*[;,/\s]\s*({DECIMAL})\s*°?\s*\)?$")
HEMISPHERES = {"N": (0, 1), "S": (0, -1), "E": (1, 1), "O": (1, -1), "W": (1, -1)}
HEMISPHERE_NAMES = {
    "NORD": "N",
    "NORTH": "N",
    "SUD": "S",
    "SOUTH": "S",
    "EST": "E",
    "EAST": "E",
    "OUEST": "O",
    "WEST": "W",
}
LABELS = re.compile(r"\b(?:lat(?:itude)?|lon(?:gitude)?|lng|gps|coordonn[ée]es)\b\s*[:=]?", re.IGNORECASE)
ANGLE = (
    r"(\d{1,3}(?:[.,]\d+)?)\s*(?:[°ºd]\s*(?:(\d{1,2}(?:[.,]\d+)?)\s*['′’m]\s*"
    r"(?:(\d{1,2}(?:[.,]\d+)?)\s*(?:\"|″|”|''|’’|s)?)?)?)?"
)
HEMISPHERE_AFTER = re.compile(rf"{ANGLE}\s*([NSEOW])\b")
HEMISPHERE_BEFORE = re.compile(rf"\b([NSEOW])\s*{ANGLE}")


def parse_point(value: str) -> tuple[float, float] | None:
    line = " ".join(value[:MAX_INPUT_LENGTH].split())
    if not TWO_NUMBERS.search(line):  # most addresses, which are read by the thousand
        return None
    return _parse_map_url(line) or _parse_decimal_pair(line.strip("[] ")) or _parse_dms(line)


def _parse_map_url(line: str) -> tuple[float, float] | None:
    if ":" not in line and "=" not in line:
        return None
    matches = (pattern.search(line) for pattern in MAP_URL_PATTERNS)
    return next(
        (_build_point_if_valid(_parse_float(match[1]), _parse_float(match[2])) for match in matches if match), None
    )


def _parse_decimal_pair(line: str) -> tuple[float, float] | None:
    match = DECIMAL_PAIR.match(LABELS.sub("", line).strip())
    return _build_point_if_valid(_parse_float(match[1]), _parse_float(match[2])) if match else None


def _parse_dms(line: str) -> tuple[float, float] | None:
    text = re.sub(r"[A-Z]+", lambda word: HEMISPHERE_NAMES.get(word[0], word[0]), LABELS.sub("", line[:100]).upper())
    text = text.replace("D", "d")
    after = [(match[4], match.group(1, 2, 3)) for match in HEMISPHERE_AFTER.finditer(text)]
    before = [(match[1], match.group(2, 3, 4)) for match in HEMISPHERE_BEFORE.finditer(text)]
    angles = before if re.match(r"\s*[NSEOW]", text) else after
    if len(angles) != 2 or {HEMISPHERES[hemisphere][0] for hemisphere, _ in angles} != {0, 1}:
        return None
    values = sorted(
        (HEMISPHERES[hemisphere][0], HEMISPHERES[hemisphere][1] * _dms_to_degrees(parts))
        for hemisphere, parts in angles
    )
    return _build_point_if_valid(values[0][1], values[1][1])


def _dms_to_degrees(parts: tuple[str | None, ...]) -> float:
    whole, minutes, seconds = (_parse_float(part or "0") for part in parts)
    return whole + minutes / 60 + seconds / 3600


def _parse_float(value: str) -> float:
    return float(value.replace(",", ".").replace("−", "-"))


def _build_point_if_valid(lat: float, lon: float) -> tuple[float, float] | None:
    return (lat, lon) if -90 <= lat <= 90 and -180 <= lon <= 180 else None
