"""Convert GeoJSON features to rows: their properties, plus latitude and longitude columns."""

from collections.abc import Iterable, Iterator
from typing import Any

from shapely.geometry import shape

from boucle.foundation.files.engine.table import Row

LAT, LON = "lat", "lon"


def parse_feature(feature: dict[str, Any]) -> dict[str, str]:
    """Return a feature's cells; a line or polygon gives a representative point."""
    properties = feature.get("properties")
    cells = (
        {str(name): format_value(value) for name, value in properties.items()} if isinstance(properties, dict) else {}
    )
    if feature.get("id") is not None:
        cells.setdefault("id", str(feature["id"]))
    lat, lon = find_point(feature.get("geometry"))
    return {name: value for name, value in {**cells, LAT: lat, LON: lon}.items() if value}


def format_value(value: Any) -> str:
    if value is None:
        return ""
    if isinstance(value, bool):
        return "true" if value else "false"
    if isinstance(value, list):
        return ", ".join(filter(None, map(format_value, value)))
    return str(value).strip()


def find_point(geometry: Any) -> tuple[str, str]:
    try:
        place = shape(geometry).representative_point()
        return repr(place.y), repr(place.x)
    except Exception:  # shapely raises many exception types for invalid geometry
        return "", ""


def list_columns(records: Iterable[dict[str, str]]) -> list[str]:
    return list(dict.fromkeys(name for record in records for name in record))


def build_rows(records: Iterable[dict[str, str]]) -> Iterator[Row]:
    return (Row(place, cells, "" if cells else "empty") for place, cells in enumerate(records, start=1))
