"""Cut the official maps into zones for each commune: by kind and likelihood of flood, or by prevention plan."""

import hashlib
import math
from collections import defaultdict
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import replace
from pathlib import Path
from typing import Any

import shapely
from django.utils.translation import gettext_lazy as _

from boucle.before.town.enums import FindingKind
from boucle.before.town.exposure import engine
from boucle.before.town.findings.engine import Facts, Found
from boucle.before.town.models import Finding, HazardZone
from boucle.foundation.core import isolation, text
from boucle.foundation.core.columns import fit
from boucle.foundation.core.languages import site_language
from boucle.foundation.files.engine import layers, projections
from boucle.foundation.situations.enums import Hazard
from boucle.foundation.territories.engine.distances import METRES_PER_DEGREE
from boucle.foundation.territories.enums import Dataset
from boucle.foundation.territories.models import Territory
from boucle.site.setup.datasets import publishers
from boucle.site.setup.datasets.readers.communes import Communes
from boucle.site.setup.datasets.readers.rows import repair_accents

RIVER, RUNOFF, SEA = "01", "02", "03"  # the values of `typ_inond`
FRENCH_LAYERS = (
    *(
        f"ms:ALEA_SYNT_{cause}_{scenario}_FXX"
        for cause in (RIVER, RUNOFF, SEA)
        for scenario in ("01FOR", "02MOY", "04FAI")
    ),
    f"ms:ALEA_SYNT_{SEA}_03MCC_FXX",
)
# Narrowest first: each zone's name, and its publisher.
ZONES = {
    "01for": (_("Flood zone (frequent flood)"), publishers.GEORISQUES),
    "02moy": (_("Flood zone (medium flood)"), publishers.GEORISQUES),
    "03mcc": (_("Flood zone (medium flood, with climate change)"), publishers.GEORISQUES),
    "04fai": (_("Flood zone (extreme flood)"), publishers.GEORISQUES),
    f"{RUNOFF} 01for": (_("Runoff (frequent event)"), publishers.GEORISQUES),
    f"{RUNOFF} 02moy": (_("Runoff (medium event)"), publishers.GEORISQUES),
    f"{RUNOFF} 04fai": (_("Runoff (extreme event)"), publishers.GEORISQUES),
    f"{SEA} 01for": (_("Coastal flooding (frequent event)"), publishers.GEORISQUES),
    f"{SEA} 02moy": (_("Coastal flooding (medium event)"), publishers.GEORISQUES),
    f"{SEA} 03mcc": (_("Coastal flooding (medium event, with climate change)"), publishers.GEORISQUES),
    f"{SEA} 04fai": (_("Coastal flooding (extreme event)"), publishers.GEORISQUES),
    "30": (_("Flood zone (high hazard)"), publishers.WALLONIA),
    "20": (_("Flood zone (medium or high hazard)"), publishers.WALLONIA),
    "01": (_("Flood zone (any hazard)"), publishers.WALLONIA),
    "other": (_("Flood zone"), ""),
}
# Wallonia's classes do not overlap, whereas a zone to evacuate includes those that flood before it.
WALLOON_CLASSES = {"30": ("30", "20", "01"), "20": ("20", "01"), "10": ("01",), "01": ("01",)}


class ZoningError(Exception):
    """An uploaded map raises questions, which the town's zone form asks."""


def check_upload(path: Path, dataset: Dataset) -> None:
    """Raise ZoningError unless the file is one layer, in the publisher's classes or, for floods, without classes."""
    try:
        found = [(each.layer, each.properties) for each in _iter_features(path)]
    except projections.UnknownProjectionError as error:
        raise ZoningError from error
    rows = [row for _layer, row in found]
    if dataset == Dataset.PLANS:
        is_known = all("suptype" in row for row in rows)
    else:
        is_known = all("other" not in _list_keys(row) for row in rows) or not engine.list_class_columns(rows)
    is_zoning = any(engine.ZONING_COLUMNS.intersection(row) for row in rows)
    if is_zoning or not is_known or len({layer for layer, _row in found}) > 1:
        raise ZoningError


def iter_zones(paths: Sequence[Path], communes: Communes) -> Iterator[tuple[Territory, Found]]:
    for commune, key, zone in sorted(_cut(paths, communes, _list_keys), key=lambda each: list(ZONES).index(each[1])):
        name, source = ZONES[key]
        with site_language():
            facts = {"name": str(name)}
            source = source or str(_("Uploaded file"))
        if key.startswith(f"{SEA} "):
            facts["hazard"] = Hazard.COAST
        yield commune, _describe(key, FindingKind.FLOOD_ZONE, facts, source, zone)


def iter_plans(paths: Sequence[Path], communes: Communes) -> Iterator[tuple[Territory, Found]]:
    """The layer does not give a plan's hazard, so staff are asked for it."""
    for commune, name, zone in _cut(paths, communes, _list_plan_names):
        key = hashlib.sha256(name.encode()).hexdigest()[:16]
        facts = {"name": fit(HazardZone, "name", name)}
        yield commune, _describe(key, FindingKind.PLAN, facts, publishers.PLANNING, zone)


def add_earlier_area(commune: Territory, found: Found) -> Found:
    """A file may be an extract, so it only adds to a zone that the town has accepted."""
    accepted = Finding.objects.filter(town=commune, kind=found.kind, key=found.key).exclude(zone=None).first()
    if accepted is None or accepted.geometry is None or found.geometry is None:
        return found
    earlier = shapely.geometry.shape(accepted.geometry)
    whole = engine.unite([earlier, shapely.geometry.shape(found.geometry)])
    if math.isclose(whole.area, earlier.area, rel_tol=1e-6):
        return replace(found, facts=accepted.facts, geometry=accepted.geometry)
    return _describe(found.key, FindingKind(found.kind), found.facts, found.source, whole)


def _cut(
    paths: Sequence[Path], communes: Communes, list_keys: Callable[[Mapping[str, Any]], Sequence[str]]
) -> Iterator[tuple[Territory, str, Any]]:
    """Unite, within each commune, the shapes that share a key."""
    parts: defaultdict[tuple[Territory, str], list[Any]] = defaultdict(list)
    for _layer, properties, outline in (each for path in paths for each in _iter_features(path)):
        shape = outline if outline.is_valid else engine.unite([outline])
        for commune in (commune for commune, area in communes.areas.items() if area.intersects(shape)):
            inside = shapely.clip_by_rect(shape, *communes.areas[commune].bounds)
            for key in list_keys(properties):
                parts[commune, key].append(inside)
    for (commune, key), shapes in parts.items():
        zone = engine.unite([engine.unite(shapes).intersection(communes.areas[commune])])
        if zone.area:
            yield commune, key, zone


def _list_plan_names(properties: Mapping[str, Any]) -> Sequence[str]:
    """A file may hold other easements, such as listed monuments."""
    if str(properties["suptype"]).lower() != "pm1":
        return ()
    name = properties.get("nomsuplitt") or properties.get("nomass") or properties.get("idass") or "PPR"
    return (text.clean_line(repair_accents(str(name))),)


def _iter_features(path: Path) -> Iterator[layers.Feature]:
    """Skip the withdrawn ones. A Shapefile's columns are often in capitals."""
    with path.open("rb") as file:
        for feature in isolation.MAP_DATA.stream(layers.iter_areas, file):
            properties = {name.lower(): value for name, value in feature.properties.items()}
            if not properties.get("datsortie"):
                yield feature._replace(properties=properties)


def _list_keys(properties: Mapping[str, Any]) -> Sequence[str]:
    scenario = str(properties.get("scenario", "")).lower()
    with_cause = f"{properties.get('typ_inond')!s:0>2} {scenario}"
    if with_cause in ZONES:
        return (with_cause,)
    if scenario in ZONES:
        return (scenario,)
    return WALLOON_CLASSES.get(str(properties.get("classement", "")).removesuffix(".0")[-2:], ("other",))


def _describe(key: str, kind: FindingKind, facts: Facts, source: str, zone: Any) -> Found:
    hectares = zone.area * METRES_PER_DEGREE**2 * math.cos(math.radians(zone.centroid.y)) / 10_000
    geometry = engine.format_zone(zone)
    outline = hashlib.sha256(shapely.to_wkb(shapely.geometry.shape(geometry).normalize())).hexdigest()[:16]
    size = {"hectares": max(0.1, round(hectares, 1)), "outline": outline}
    return Found(key, kind, facts | size, source, key, geometry)
