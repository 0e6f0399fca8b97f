"""Sort the areas of a map file into classes, and merge them into hazard zones.

A class is the areas of one layer that have the same values in some columns. It is known by its label.
"""

import io
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from typing import Any, BinaryIO, NamedTuple

import orjson
import shapely

from boucle.foundation.core import isolation, tiles
from boucle.foundation.core.errors import TranslatableError
from boucle.foundation.core.errors import gettext_noop as _
from boucle.foundation.files.engine import layers, projections

Rows = Sequence[Mapping[str, str]]

MAX_POINTS = 20_000
TOLERANCE_DEGREES = 1e-5  # about a metre
COARSE_DEGREES = 8e-5  # rather than grow by more, a zone may keep COARSE_FACTOR times the points
COARSE_FACTOR = 5
MAX_CLASSES = 200
FEW_CLASSES, FEW_COLUMNS = 8, 3
# Of French prevention plans (the COVADIS standard): exposed or not, to what, under which rule, how much.
ZONING_COLUMNS = frozenset({"soumisalea", "nomrisque", "coderisque", "typereg", "nivalea_st"})
NO_AREA = _("No area was found. A zone needs a polygon with at least three corners.")


class Survey(NamedTuple):
    classes: list[str]
    columns: list[str]  # those that make the classes
    offered: list[str]  # those that could
    box: tiles.Box
    is_plain: bool  # there is nothing to choose


def parse_zone(data: bytes) -> dict[str, Any]:
    """Merge all the polygons into one MultiPolygon, simplified if it is very detailed. Raises TranslatableError."""
    return isolation.FILES.run(merge_polygons, io.BytesIO(data))


def merge_polygons(file: BinaryIO) -> dict[str, Any]:
    return format_zone(unite([each.shape for each in layers.iter_areas(file)]))


def merge_if_plain(file: BinaryIO, limit: bytes = b"") -> dict[str, Any] | None:
    """Return None if the file raises questions. Call it under `isolation`. `limit` is as in `cut`."""
    try:
        features = list(layers.iter_areas(file))
    except projections.UnknownProjectionError:
        return None
    if not _survey(features, ()).is_plain:
        return None
    merged = unite([each.shape for each in features])
    inside = cut(merged, limit)
    return format_zone(merged if inside.is_empty else inside)  # the form points out a zone that is elsewhere


def cut(area: Any, limit: bytes) -> Any:
    """Return the part of an area that lies within `limit`, which is WKB. Without one, return it whole."""
    kept = shapely.from_wkb(limit) if limit else area
    return area if area.is_empty or kept.covers(area) else unite([shapely.intersection(area, kept)])


def survey_classes(file: BinaryIO, system: str = "", columns: Sequence[str] = ()) -> Survey:
    """Without `columns`, start from those that make few classes. Call it under `isolation`."""
    return _survey(list(layers.iter_areas(file, system)), columns)


def _survey(features: Sequence[layers.Feature], columns: Sequence[str]) -> Survey:
    if not features:
        raise TranslatableError(NO_AREA)
    tables = defaultdict(list)
    for each in features:
        tables[each.layer].append(each.properties)
    offered = list(dict.fromkeys(name for rows in tables.values() for name in list_class_columns(rows)))
    wanted = set(columns).intersection(offered) or _suggest_columns(features, offered)
    chosen = [name for name in offered if name in wanted]
    classes = sorted(_classify(features, chosen))
    cells = {(name.lower(), value.lower()) for name, value in features[0].properties.items()}
    is_plain = len(classes) == 1 and ("soumisalea", "non") not in cells
    west, south, east, north = shapely.total_bounds([each.shape for each in features]).tolist()
    return Survey(classes, chosen, offered, tiles.Box(south, west, north, east), is_plain)


def list_class_columns(rows: Rows) -> list[str]:
    """Return the columns that may tell classes apart: a zoning's, then those with the fewest values."""
    names = dict.fromkeys(name for row in rows for name in row)
    counts = {name: len({row.get(name, "") for row in rows}) for name in names}
    standard = [name for name in names if name.lower() in ZONING_COLUMNS]
    others = [name for name in names if name not in standard and 1 < counts[name] <= MAX_CLASSES]
    return standard + sorted(others, key=counts.__getitem__)


def _suggest_columns(features: Sequence[layers.Feature], offered: Sequence[str]) -> list[str]:
    chosen = [name for name in offered if name.lower() in ZONING_COLUMNS]
    layer_count = len({each.layer for each in features})
    for name in [each for each in offered if each not in chosen]:
        is_divided = len(_classify(features, chosen)) > layer_count
        if is_divided and len(chosen) >= FEW_COLUMNS:
            break
        if not is_divided or len(_classify(features, [*chosen, name])) <= FEW_CLASSES:
            chosen.append(name)
    return chosen


def _classify(features: Sequence[layers.Feature], columns: Sequence[str]) -> dict[str, list[Any]]:
    has_layers = len({each.layer for each in features}) > 1
    classes = defaultdict(list)
    for each in features:
        cells = [f"{name} = {each.properties[name]}" for name in columns if each.properties.get(name)]
        classes[" · ".join([*cells, each.layer] if has_layers else cells)].append(each.shape)
    return classes


def merge_classes(
    file: BinaryIO,
    system: str,
    columns: Sequence[str],
    groups: Sequence[Sequence[str]],
    max_points: int,
    limit: bytes = b"",
) -> Iterator[dict[str, Any]]:
    """Yield a MultiPolygon for each group of classes. Call it under `isolation`."""
    classes = _classify(list(layers.iter_areas(file, system)), columns)
    for labels in groups:
        merged = unite([shape for label in labels for shape in classes[label]])
        inside = cut(merged, limit)
        yield format_zone(merged if inside.is_empty else inside, max_points)


def unite(shapes: Sequence[Any]) -> Any:
    """Return the union of the shapes' areas, without their lines and points."""
    if not shapes:
        return shapely.Polygon()
    parts = shapely.make_valid(shapely.force_2d(shapes))
    while (shapely.get_type_id(parts) > shapely.GeometryType.POLYGON).any():
        parts = shapely.get_parts(parts)
    return shapely.disjoint_subset_union_all(parts[shapely.area(parts) > 0])


def format_zone(merged: Any, max_points: int = MAX_POINTS) -> dict[str, Any]:
    if merged.is_empty:
        raise TranslatableError(NO_AREA)
    parts = _simplify_outwards(shapely.get_parts(merged), max_points)
    return dict(orjson.loads(shapely.to_geojson(shapely.multipolygons(parts))))


def _simplify_outwards(parts: Any, max_points: int) -> Any:
    """Return polygons that cover these: no exposed house may drop out of a zone."""
    tolerance = TOLERANCE_DEGREES
    limit = max_points
    while shapely.get_num_coordinates(parts).sum() > limit:
        is_coarse = tolerance >= COARSE_DEGREES
        rough = shapely.simplify(parts, tolerance, preserve_topology=False)
        rough[shapely.is_empty(rough)] = shapely.envelope(parts[shapely.is_empty(rough)])
        if is_coarse or shapely.get_num_coordinates(rough).sum() <= limit:
            parts = shapely.get_parts(shapely.disjoint_subset_union_all(_grow_over(rough, parts, tolerance)))
        if is_coarse:
            limit = COARSE_FACTOR * max_points
        tolerance *= 2
    return parts


def _grow_over(rough: Any, parts: Any, tolerance: float) -> list[Any]:
    """A margin makes up for the corners that were cut. Thin arms may have vanished, and are put back."""
    grown = shapely.buffer(rough, 1.1 * tolerance, join_style="mitre", mitre_limit=1.5)
    shapely.prepare(grown)
    is_short = ~shapely.covers(grown, parts)
    shapely.destroy_prepared(grown)
    lost = shapely.get_parts(shapely.difference(parts[is_short], grown[is_short]))
    arms = shapely.buffer(shapely.simplify(lost, tolerance / 2), 1.1 * tolerance, join_style="mitre", mitre_limit=1.5)
    return [*grown, *arms, *lost[~shapely.covers(arms, lost)]]
