"""KISTERS' KiWIS, which serves the Walloon and Flemish river gauges: stations, and their water heights in metres."""

import re
from collections.abc import Mapping
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from urllib.parse import urlencode

from boucle.during.crisis.sources.engine import documents, hubeau, timestamps
from boucle.foundation.core import text

STATION_CODE = re.compile(r"(SPW|VMM|HIC)[\s:]+([\w.-]{1,30})", re.IGNORECASE | re.ASCII)
RETIRED_AFTER = timedelta(days=30)  # the lists keep stations that closed years ago
PREFERRED_SERIES = ("05-Hauteur.Complet", "Pv")  # where a station has several


@dataclass(frozen=True)
class Network:
    datasource: int
    group: int  # the `timeseriesgroup_id` of its water levels
    website: str
    has_undated_series: bool = False  # its list gives no last value for tidal stations


NETWORKS = {
    "SPW": Network(0, 1962373, "https://hydrometrie.wallonie.be/"),
    "VMM": Network(1, 192780, "https://www.waterinfo.be/"),  # Flanders, rivers that are not navigable
    "HIC": Network(4, 156163, "https://www.waterinfo.be/", has_undated_series=True),  # Flanders, waterways
}


@dataclass(frozen=True)
class Series:
    id: str
    station: str  # the network and its station number: "SPW:L7150"
    name: str
    lon: float
    lat: float


def get_network(station: str) -> str:
    """Return the network of a station code, or "" for a Hub'Eau code."""
    return station.rpartition(":")[0]


def build_series_url(root: str, network: str) -> str:
    options = {
        "timeseriesgroup_id": NETWORKS[network].group,
        "metadata": "true",
        "md_returnfields": "ts_id,ts_name,station_no,station_name,ts_unitsymbol",
    }
    return _build_url(root, network, "getTimeseriesValueLayer", options)


def parse_series(content: bytes, network: str, now: datetime) -> list[Series] | None:
    """Return one series in metres for each station in service."""
    rows = documents.parse_list(content)
    if not rows:
        return None
    ranked = []
    for row in rows:
        lon, lat = (documents.parse_number(row.get(name)) for name in ("station_longitude", "station_latitude"))
        at = timestamps.parse_timestamp(str(row.get("timestamp") or ""), timestamps.CENTRAL_EUROPE)
        code = f"{network}:{row.get('station_no') or ''}"
        label = str(row.get("ts_name"))
        if at is None and NETWORKS[network].has_undated_series:
            at = now - RETIRED_AFTER  # in service, but ranked after any series that has a date
        if lon is None or lat is None or at is None or now - at > RETIRED_AFTER or not STATION_CODE.fullmatch(code):
            continue
        # "Fout" is Dutch for "error": such a series is not a water level.
        if row.get("ts_unitsymbol") == "m" and str(row.get("ts_id")).isdecimal() and "fout" not in label.lower():
            name = text.clean_line(str(row.get("station_name") or code))[:120]
            rank = (now - at < timedelta(days=1), label.startswith(PREFERRED_SERIES), at)
            ranked.append((rank, Series(str(row["ts_id"]), code, name, lon, lat)))
    return list({series.station: series for _rank, series in sorted(ranked, key=lambda each: each[0])}.values())


def build_heights_url(root: str, network: str, series_id: str, since: datetime, until: datetime) -> str:
    times = {name: f"{at.astimezone(UTC):%Y-%m-%dT%H:%M:%SZ}" for name, at in (("from", since), ("to", until))}
    options = {"ts_id": series_id, **times, "returnfields": "Timestamp,Value"}
    return _build_url(root, network, "getTimeseriesValues", options)


def parse_heights(content: bytes) -> dict[datetime, int] | None:
    """Return the heights in millimetres, by time. Null values are left out."""
    rows = next((each.get("data") for each in documents.parse_list(content)), None)
    if not isinstance(rows, list):
        return None
    heights = {}
    for row in rows:
        if isinstance(row, list) and len(row) >= 2:
            at = timestamps.parse_timestamp(str(row[0]), timestamps.CENTRAL_EUROPE)
            metres = documents.parse_number(row[1])
            if at is not None and metres is not None and abs(metres * 1000) <= hubeau.MAX_HEIGHT_MM:
                heights[at.astimezone(UTC)] = round(metres * 1000)
    return heights


def _build_url(root: str, network: str, request: str, options: Mapping[str, object]) -> str:
    common = {"service": "kisters", "type": "queryServices", "datasource": NETWORKS[network].datasource}
    return f"{root}?{urlencode({**common, 'format': 'json', 'request': request, **options}, safe=',:')}"
