"""Cut the official flood maps into one zone for each commune and each likelihood."""

import hashlib
import math
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import Any

import shapely
from django.utils.translation import gettext_lazy as _

from boucle.before.town.enums import FindingKind
from boucle.before.town.exposure import engine
from boucle.before.town.findings.engine import Found
from boucle.foundation.core.errors import TranslatableError
from boucle.foundation.core.languages import site_language
from boucle.foundation.files.engine import geojson
from boucle.foundation.territories.addresses.coverage import METRES_PER_DEGREE
from boucle.foundation.territories.models import Territory
from boucle.site.setup.datasets import publishers
from boucle.site.setup.datasets.readers.communes import Communes

FRENCH_LAYERS = ("ms:ALEA_SYNT_01_01FOR_FXX", "ms:ALEA_SYNT_01_02MOY_FXX", "ms:ALEA_SYNT_01_04FAI_FXX")
# Narrowest first: each zone's name, and its publisher.
ZONES = {
    "01for": (_("Flood zone (frequent flood)"), publishers.GEORISQUES),
    "02moy": (_("Flood zone (medium flood)"), publishers.GEORISQUES),
    "03mcc": (_("Flood zone (medium flood, with climate change)"), publishers.GEORISQUES),
    "04fai": (_("Flood zone (extreme flood)"), publishers.GEORISQUES),
    "30": (_("Flood zone (high hazard)"), publishers.WALLONIA),
    "20": (_("Flood zone (medium or high hazard)"), publishers.WALLONIA),
    "01": (_("Flood zone (any hazard)"), publishers.WALLONIA),
    "other": (_("Flood zone"), ""),
}
# Wallonia's classes do not overlap, whereas a zone to evacuate includes those that flood before it.
WALLOON_CLASSES = {"30": ("30", "20", "01"), "20": ("20", "01"), "10": ("01",), "01": ("01",)}
WORLD = shapely.box(-180, -85, 180, 85)


def iter_zones(paths: Sequence[Path], communes: Communes) -> Iterator[tuple[Territory, Found]]:
    parts: defaultdict[tuple[Territory, str], list[Any]] = defaultdict(list)
    for properties, shape in (each for path in paths for each in _iter_shapes(path)):
        for commune in (commune for commune, area in communes.areas.items() if area.intersects(shape)):
            inside = shapely.clip_by_rect(shape, *communes.areas[commune].bounds)
            for key in _list_keys(properties):
                parts[commune, key].append(inside)
    for (commune, key), shapes in sorted(parts.items(), key=lambda each: list(ZONES).index(each[0][1])):
        zone = engine.unite([engine.unite(shapes).intersection(communes.areas[commune])])
        if zone.area:
            yield commune, _describe(key, zone)


def _iter_shapes(path: Path) -> Iterator[tuple[Mapping[str, Any], Any]]:
    for feature in geojson.read_features(path):
        is_withdrawn = bool(feature["properties"].get("datsortie"))
        if is_withdrawn or not feature["geometry"]:
            continue
        if (shape := geojson.parse_shape(feature["geometry"])) is None:
            raise TranslatableError(geojson.NOT_GEOJSON)
        if not (area := engine.unite([shape])).is_empty:
            if not WORLD.contains(area):
                raise TranslatableError(engine.PROJECTED)
            yield feature["properties"], area


def _list_keys(properties: Mapping[str, Any]) -> Sequence[str]:
    scenario = str(properties.get("scenario", "")).lower()
    if scenario in ZONES:
        return (scenario,)
    return WALLOON_CLASSES.get(str(properties.get("CLASSEMENT", "")).removesuffix(".0")[-2:], ("other",))


def _describe(key: str, zone: Any) -> Found:
    name, source = ZONES[key]
    hectares = zone.area * METRES_PER_DEGREE**2 * math.cos(math.radians(zone.centroid.y)) / 10_000
    geometry = engine.format_zone(zone)
    outline = hashlib.sha256(shapely.to_wkb(shapely.geometry.shape(geometry).normalize())).hexdigest()[:16]
    with site_language():
        facts = {"name": str(name), "hectares": max(0.1, round(hectares, 1)), "outline": outline}
        return Found(key, FindingKind.FLOOD_ZONE, facts, source or str(_("Uploaded file")), key, geometry)
