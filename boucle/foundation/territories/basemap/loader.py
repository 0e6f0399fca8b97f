"""Build the basemap file from an extract."""

from collections.abc import Callable, Iterator, Sequence
from pathlib import Path

import numpy as np

from boucle.foundation.core import clock, tiles
from boucle.foundation.territories import queries
from boucle.foundation.territories.basemap import builder, extract, geojson, sharing, tilefile
from boucle.foundation.territories.basemap.traces import Place, Traces, to_world
from boucle.foundation.territories.enums import Level
from boucle.foundation.territories.models import Territory

MARGIN_DEGREES = 0.05  # around a commune without a border: about 5 km
ATTRIBUTION = "© OpenStreetMap contributors"
POPULATION_RANKS = (("city", 100_000), ("town", 10_000), ("village", 0))

ProgressCallback = Callable[[str, int, int], object]  # (step: read or draw, done, total or 0 if unknown)


class OutsideTerritoryError(ValueError):
    """The extract has nothing in the open territories."""


def load_basemap(path: Path, on_progress: ProgressCallback) -> int:
    """Render the open territories' streets and return the number of tiles. A failure keeps the old basemap."""
    area = get_served_area()
    if geojson.is_geojson(path):
        traces = geojson.read_streets(path, area)
        traces.places.extend(() if traces.places else _iter_commune_places(traces))
    else:
        traces = extract.read_extract(path, area, lambda number: on_progress("read", number, 0))
    if not len(traces.kinds):
        raise OutsideTerritoryError
    rendered = builder.render_tiles(traces, lambda done, whole: on_progress("draw", done, whole))
    metadata = {"source": path.name, "attribution": ATTRIBUTION, "made_at": clock.now().isoformat()}
    count = tilefile.write_tiles(rendered, metadata)
    tilefile.clear_basemap_cache()
    sharing.publish()
    return count


def _iter_commune_places(traces: Traces) -> Iterator[Place]:
    """Yield the communes near the streets as places to label, because a file of streets has no town names."""
    communes = Territory.objects.filter(level=Level.COMMUNE, lat__isnull=False).order_by("code")
    known = list(communes.values_list("name", "population", "lat", "lon"))
    if not known or not len(traces.points):
        return
    (left, top) = traces.points.min(axis=0)
    (right, bottom) = traces.points.max(axis=0)
    places = to_world(np.array([(lon, lat) for _, _, lat, lon in known]))
    for (name, population, _, _), (x, y) in zip(known, places.tolist(), strict=True):
        if left <= x <= right and top <= y <= bottom:
            rank = next(rank for rank, min_population in POPULATION_RANKS if (population or 0) >= min_population)
            yield Place(name, rank, x, y)


def get_served_area(only: Sequence[Territory] = ()) -> tiles.Box | None:
    boxes = [queries.get_communes_box(each, MARGIN_DEGREES) for each in only or queries.list_open_territories()]
    known = [box for box in boxes if box is not None]
    if not known:
        return None
    souths, wests, norths, easts = zip(*known, strict=True)
    return tiles.Box(min(souths), min(wests), max(norths), max(easts))
