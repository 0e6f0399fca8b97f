"""Hub'Eau's hydrometry API v2: gauging stations, and their water heights in millimetres."""

import math
from dataclasses import dataclass
from datetime import UTC, datetime
from urllib.parse import urlencode

from shapely.geometry import base

from boucle.during.crisis.sources.engine import areas, documents, timestamps
from boucle.foundation.core import text

STATION_CODE = r"[A-Z0-9]{10}"
SEARCH_MARGIN_DEGREES = 0.25  # 20 to 28 km, to include the gauges upstream of a town
PAGE_SIZE = 2000  # enough for three days of measurements, at one every five minutes
MAX_HEIGHT_MM = 5_000_000  # some stations give an altitude


@dataclass(frozen=True)
class Station:
    code: str
    name: str
    km: float  # from the centre of the territory


def build_stations_url(root: str, shape: base.BaseGeometry) -> str:
    box = ",".join(f"{value:.3f}" for value in shape.envelope.buffer(SEARCH_MARGIN_DEGREES).bounds)
    fields = "code_station,libelle_station,longitude_station,latitude_station"
    options = {"bbox": box, "en_service": "true", "format": "json", "size": PAGE_SIZE, "fields": fields}
    return f"{root}/referentiel/stations?{urlencode(options, safe=',')}"


def parse_stations(content: bytes, shape: base.BaseGeometry) -> list[Station] | None:
    """Return the stations, nearest first."""
    rows = documents.get_objects(documents.parse_object(content), "data")
    if rows is None:
        return None
    stations = []
    for row in rows:
        lon, lat = (documents.parse_number(row.get(name)) for name in ("longitude_station", "latitude_station"))
        if lon is not None and lat is not None and (code := str(row.get("code_station") or "")):
            name = text.clean_line(str(row.get("libelle_station") or code))[:120]
            stations.append(Station(code, name, measure_km(shape, lon, lat)))
    return sorted(stations, key=lambda each: (each.km, each.code))


def measure_km(shape: base.BaseGeometry, lon: float, lat: float) -> float:
    centre = shape.centroid
    return math.hypot((lon - centre.x) * math.cos(math.radians(lat)), lat - centre.y) * areas.KM_PER_DEGREE


def build_station_url(root: str, station: str) -> str:
    options = {"code_station": station, "format": "json", "fields": "code_station,libelle_station"}
    return f"{root}/referentiel/stations?{urlencode(options, safe=',')}"


def parse_station_name(content: bytes, station: str) -> str:
    rows = documents.get_objects(documents.parse_object(content), "data") or []
    names = (row.get("libelle_station") for row in rows if row.get("code_station") == station)
    return text.clean_line(str(next(names, "") or ""))[:120]


def build_heights_url(root: str, station: str, since: datetime) -> str:
    options = {
        "code_entite": station, "grandeur_hydro": "H", "date_debut_obs": f"{since.astimezone(UTC):%Y-%m-%dT%H:%M:%SZ}",
        "size": PAGE_SIZE, "sort": "desc", "fields": "date_obs,resultat_obs",
    }  # fmt: skip
    return f"{root}/observations_tr?{urlencode(options, safe=',:')}"


def parse_heights(content: bytes) -> dict[datetime, int] | None:
    """Return the heights in millimetres, by time. Null values are left out. A height may be below the gauge's zero."""
    rows = documents.get_objects(documents.parse_object(content), "data")
    if rows is None:
        return None
    heights = {}
    for row in rows:
        at = timestamps.parse_timestamp(str(row.get("date_obs") or ""), UTC)
        height = documents.parse_number(row.get("resultat_obs"))
        if at is not None and height is not None and abs(height) <= MAX_HEIGHT_MM:
            heights[at] = round(height)
    return heights
