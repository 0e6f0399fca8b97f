"""Data classes for datasets and their rows, and helpers that filter rows by area and time."""

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Any, NamedTuple

import shapely

from boucle.foundation.core.languages import get_country
from boucle.foundation.core.tiles import Box
from boucle.foundation.territories.models import Territory

BATCH_SIZE = 500

Period = tuple[datetime | None, datetime | None]  # None: no limit on that side
Position = tuple[int, ...]  # a row's sort key in its dataset, used as a pagination cursor


@dataclass(frozen=True)
class Field:
    name: str
    description: Any  # lazy translation
    type: str = "string"  # a Table Schema type


class Row(NamedTuple):
    position: Position
    values: dict[str, Any]  # by field name. A located row has `lat` and `lon`.
    period: Period = (None, None)
    shape: Any = None  # a Shapely geometry, if the row is more than a point


@dataclass(frozen=True)
class Selection:
    """Which rows to read from a dataset.

    - `after`: start after the row at this position. Every dataset must apply this.
    - `id`: read only the row with this id. Every dataset must apply this too.
    - `box` and `size`: hints that let a large dataset use its indexes. A small dataset may ignore them.
    """

    after: Position = ()
    id: str = ""
    box: Box | None = None
    size: int = BATCH_SIZE  # how many rows the caller expects to read


@dataclass(frozen=True)
class Summary:
    count: int | None  # None: not known without building the rows
    first_at: datetime | None = None
    changed_at: datetime | None = None
    licences: frozenset[str] = frozenset()

    @property
    def is_open_licence(self) -> bool:
        return self.licences <= {get_country().licence.code}


@dataclass(frozen=True)
class Layer:
    """A map layer, served as an OGC collection. It has one geometry type, because QGIS shows only one per layer."""

    key: str
    title: Any
    dimension: int = 0  # 0: points, 1: lines, 2: areas


@dataclass(frozen=True)
class Dataset:
    key: str  # part of URLs and of the catalogue's identifiers, so it never changes
    title: Any
    description: Any
    keywords: Any  # separated by commas
    route: str  # URL name of the public page that shows the same rows; it takes the territory's slug
    fields: Sequence[Field]
    read: Callable[[Territory, Selection], Iterator[Row]]
    summarize: Callable[[Territory], Summary]
    is_live: bool = False  # it changes by the minute in a crisis
    layers: Sequence[Layer] = ()


def filter_rows(rows: Iterable[Row], selection: Selection) -> Iterator[Row]:
    """Apply a selection to the rows of a small dataset, which must be in ascending order of position."""
    return (row for row in rows if row.position > selection.after and selection.id in ("", row.values["id"]))


def get_geometry(row: Row, dimension: int | None = None) -> Mapping[str, Any] | None:
    """Return the row's GeoJSON geometry, or None if it has none.

    With `dimension`, return only one part: 0 for the row's point, 1 for its lines, 2 for its areas. Without it, return
    the row's whole shape, or its point if it has no shape.
    """
    if dimension == 0 or (dimension is None and row.shape is None):
        lat, lon = row.values.get("lat"), row.values.get("lon")
        return None if lat is None else {"type": "Point", "coordinates": [lon, lat]}
    shape = row.shape if dimension is None else _extract_parts(row.shape, dimension)
    # RFC 7946 wants outer rings counterclockwise.
    return None if shape is None else dict(shapely.geometry.mapping(shapely.orient_polygons(shape)))


def _extract_parts(shape: Any, dimension: int) -> Any:
    parts = [part for part in shapely.get_parts(shapely.get_parts(shape)) if shapely.get_dimensions(part) == dimension]
    return (shapely.MultiLineString if dimension == 1 else shapely.MultiPolygon)(parts) if parts else None


def is_in_box(geometry: Mapping[str, Any] | None, box: Box) -> bool:
    """Return whether a geometry intersects a box, which may cross the antimeridian.

    A missing geometry matches every box, as OGC API - Features requires.
    """
    if geometry is None:
        return True
    spans = [(box.west, box.east)] if box.west <= box.east else [(box.west, 180.0), (-180.0, box.east)]
    if geometry["type"] == "Point":
        lon, lat = geometry["coordinates"]
        return box.south <= lat <= box.north and any(west <= lon <= east for west, east in spans)
    shape = shapely.geometry.shape(geometry)
    corners = (shapely.MultiPoint([(west, box.south), (east, box.north)]) for west, east in spans)
    return any(shape.intersects(each.envelope) for each in corners)


def periods_overlap(one: Period, other: Period) -> bool:
    return all(start is None or end is None or start <= end for start, end in ((one[0], other[1]), (other[0], one[1])))
