"""Find places in an OpenStreetMap extract, an Overpass answer or its GeoJSON export."""

from collections.abc import Iterator, Mapping
from pathlib import Path
from statistics import fmean
from typing import Any, NamedTuple

import osmium

from boucle.before.town.enums import FindingKind
from boucle.before.town.findings.engine import SERVICES, Found
from boucle.before.town.models import Finding
from boucle.foundation.core import text
from boucle.foundation.core.columns import fit
from boucle.foundation.files.engine import geojson
from boucle.foundation.territories.basemap import extract
from boucle.foundation.territories.models import Territory
from boucle.site.setup.datasets import publishers
from boucle.site.setup.datasets.readers import rows
from boucle.site.setup.datasets.readers.communes import Communes, build_facts, parse_point

KINDS = {
    ("amenity", "school"): FindingKind.SCHOOL,
    ("amenity", "kindergarten"): FindingKind.NURSERY,
    ("amenity", "childcare"): FindingKind.NURSERY,
    ("amenity", "nursing_home"): FindingKind.CARE,
    ("social_facility", "nursing_home"): FindingKind.CARE,
    ("social_facility", "group_home"): FindingKind.CARE,
    ("social_facility", "assisted_living"): FindingKind.CARE,
    ("amenity", "hospital"): FindingKind.HOSPITAL,
    ("tourism", "camp_site"): FindingKind.CAMP,
    ("tourism", "caravan_site"): FindingKind.CAMP,
    ("leisure", "sports_centre"): FindingKind.HALL,
    ("leisure", "sports_hall"): FindingKind.HALL,
    ("amenity", "community_centre"): FindingKind.HALL,
    ("man_made", "water_tower"): FindingKind.WATER,
    ("man_made", "reservoir_covered"): FindingKind.WATER,
    ("man_made", "pumping_station"): FindingKind.WATER,
    ("man_made", "water_works"): FindingKind.WATER,
    ("man_made", "wastewater_plant"): FindingKind.WATER,
    ("power", "substation"): FindingKind.POWER,
    ("amenity", "townhall"): FindingKind.TOWN_HALL,
    ("amenity", "police"): FindingKind.POLICE,
    ("amenity", "fire_station"): FindingKind.FIRE,
}


class Element(NamedTuple):
    key: str  # such as "way/35539378"
    tags: Mapping[str, Any]
    point: list[float] | None


def iter_places(path: Path, communes: Communes) -> Iterator[tuple[Territory, Found]]:
    for key, tags, point in _iter_elements(path):
        kind = _classify(tags)
        if kind is None or point is None or (commune := communes.find_at(point[0], point[1])) is None:
            continue
        street = _get_tag(tags, "addr:street", "contact:street")
        address = f"{_get_tag(tags, 'addr:housenumber', 'contact:housenumber')} {street}".strip() if street else ""
        phone = _get_tag(tags, "phone", "contact:phone").partition(";")[0]
        facts = build_facts(commune, name=extract.get_name(tags), address=address, phone=phone, point=point)
        if kind not in SERVICES or "phone" in facts:  # a service without a number is of no use in a directory
            yield (
                commune,
                Found(fit(Finding, "key", key), kind, facts, publishers.OPENSTREETMAP, _get_reference(tags)),
            )


def _get_reference(tags: Mapping[str, Any]) -> str:
    """A school group lists the codes of its schools. It then joins the first one."""
    return fit(Finding, "reference", _get_tag(tags, "ref:UAI").partition(";")[0].strip().upper())


def _classify(tags: Mapping[str, Any]) -> FindingKind | None:
    if tags.get("substation") == "minor_distribution":  # a town has hundreds of street transformers
        return None
    return next((kind for (key, value), kind in KINDS.items() if tags.get(key) == value), None)


def _get_tag(tags: Mapping[str, Any], *names: str) -> str:
    return text.clean_line(str(next((tags[name] for name in names if tags.get(name)), "")))


def _iter_elements(path: Path) -> Iterator[Element]:
    if not rows.is_json(path):
        return _iter_extract(path)
    with path.open("rb") as file:
        is_overpass = b'"elements"' in file.read(2000)
    return _iter_overpass(path) if is_overpass else _iter_features(path)


def _iter_overpass(path: Path) -> Iterator[Element]:
    for row in rows.iter_rows(path):
        centre = row.get("center", row)
        yield Element(
            f"{row['type']}/{row['id']}", row.get("tags", {}), parse_point(centre.get("lat"), centre.get("lon"))
        )


def _iter_features(path: Path) -> Iterator[Element]:
    for feature in geojson.read_features(path):
        tags = {name: str(value) for name, value in feature["properties"].items() if value is not None}
        if _classify(tags):
            point = parse_point(*geojson.find_point(feature["geometry"]))
            yield Element(str(tags.get("@id") or feature.get("id") or point), tags, point)


def _iter_extract(path: Path) -> Iterator[Element]:
    wanted = osmium.filter.TagFilter(*KINDS)
    try:
        objects: Any = extract.open_extract(path).with_areas(wanted).with_filter(wanted)
        for each in objects:
            if each.is_node():
                yield Element(f"node/{each.id}", dict(each.tags), _find_centre([each.location]))
            elif each.is_way():
                yield Element(f"way/{each.id}", dict(each.tags), _find_centre([node.location for node in each.nodes]))
            elif each.is_area() and not each.from_way():
                corners = [node.location for ring in each.outer_rings() for node in ring]
                yield Element(f"relation/{each.orig_id()}", dict(each.tags), _find_centre(corners))
    except RuntimeError as error:
        raise extract.InvalidExtractError(str(error)) from error


def _find_centre(locations: list[Any]) -> list[float] | None:
    """Return the middle of the bounding box, as Overpass does."""
    known = [(each.lat, each.lon) for each in locations if each.valid()]
    return [round(fmean((min(axis), max(axis))), 6) for axis in zip(*known, strict=True)] or None
