"""Ask each publisher about the site's communes, page after page. The answers are then read like uploaded files."""

import json
from collections.abc import Callable, Iterable, Iterator, Sequence
from itertools import count
from pathlib import Path
from typing import Any

from django.utils.translation import gettext as _

from boucle.foundation.core import isolation, tiles
from boucle.foundation.core.errors import NotAllowedError
from boucle.foundation.files.engine import geojson
from boucle.foundation.territories.basemap import kinds, loader
from boucle.foundation.territories.engine import codes
from boucle.foundation.territories.enums import Dataset
from boucle.foundation.territories.models import Territory
from boucle.site.setup.datasets import map_servers, publishers
from boucle.site.setup.datasets.client import CUT_ANSWER, FILE_SECONDS, Client
from boucle.site.setup.datasets.publishers import URLS
from boucle.site.setup.datasets.readers import directories, floods, openstreetmap
from boucle.site.setup.datasets.readers.rows import Row

PAGE_ROWS, MAX_ROWS = 100, 10_000  # Opendatasoft's limits
GASPAR_CODES = 20  # in one request
MAX_COMMUNES, MAX_DEPARTMENTS = 600, 15
# In square degrees; 0.01 is about 80 km². Overpass is a shared service, meant for small areas.
MAX_AREA, MAX_STREET_AREA, MAX_BUILDING_AREA = 1.0, 0.2, 0.01
OVERPASS_SECONDS = 240
OVERPASS_ERRORS = (b"<remark> runtime error", b'"remark": "runtime error')  # they end a cut answer, sent with 200

Communes = Sequence[Territory]


def download(dataset: Dataset, client: Client, communes: Communes) -> list[Path]:
    paths: list[Path] = []
    for publisher in publishers.list_publishers(dataset, communes):
        covered = [each for each in communes if publishers.get_region(each) in publisher.regions]
        paths += DOWNLOADERS[dataset, publisher.service](client, covered)
    return paths


def _check_size(size: float, limit: float) -> None:
    if size > limit:
        raise NotAllowedError(_("This territory is too large for a download: upload a file."))


def _get_box(max_area: float, communes: Communes = ()) -> tiles.Box:
    box = loader.get_served_area(communes if len(communes) == 1 else ())
    if box is None:
        raise NotAllowedError(_("The position of this territory is not known: load its border."))
    _check_size(_get_area(box), max_area)
    return box


def _get_area(box: tiles.Box) -> float:
    return (box.north - box.south) * (box.east - box.west)


def _format_degrees(*degrees: float) -> str:
    return ",".join(f"{each:.4f}" for each in degrees)


def _list_departments(communes: Communes) -> list[str]:
    departments = {each.code[: 3 if each.code.startswith(("97", "98")) else 2] for each in communes}
    _check_size(len(departments), MAX_DEPARTMENTS)
    return sorted(departments)


def _save_french_borders(client: Client, communes: Communes) -> Iterator[Path]:
    query: dict[str, object] = {"format": "geojson", "geometry": "contour"}
    for department in _list_departments(communes):
        yield client.save(f"{URLS['french borders']}/departements/{department}/communes", query, seconds=FILE_SECONDS)


def _save_belgian_borders(client: Client, communes: Communes) -> Iterator[Path]:
    yield client.save(URLS["belgian borders"], seconds=FILE_SECONDS)


def _save_french_addresses(client: Client, communes: Communes) -> Iterator[Path]:
    for department in _list_departments(communes):
        yield client.save(f"{URLS['french addresses']}/adresses-{department}.csv.gz", seconds=FILE_SECONDS)


def _save_belgian_addresses(client: Client, communes: Communes) -> Iterator[Path]:
    for region in sorted(set(map(publishers.get_region, communes))):
        yield client.save(f"{URLS['belgian addresses']}/openaddress-be{region}.zip", seconds=FILE_SECONDS)


def _save_belgian_schools(client: Client, communes: Communes) -> Iterator[Path]:
    """The register has no commune code to ask by, so it is fetched whole."""
    yield client.save(f"{URLS['belgian schools']}/exports/json", seconds=FILE_SECONDS)


def _parse(path: Path) -> Any:
    with path.open("rb") as file:
        return isolation.FILES.run(geojson.load_json, file)


def _write_rows(client: Client, rows: Iterable[Row]) -> Path:
    path = client.build_path()
    path.write_text(json.dumps(list(rows)))
    return path


def _collect(read_page: Callable[[int], tuple[list[Row], int]], is_expected: Callable[[Row], bool]) -> list[Row]:
    """Read pages of (rows, total) to the end. A service that ignores a filter answers for the whole country."""
    rows: list[Row] = []
    for number in count():
        page, total = read_page(number)
        if total > MAX_ROWS or not all(map(is_expected, page)):
            raise NotAllowedError(_("The service answered about other communes. Try again later, or upload a file."))
        is_stuck = not page or page == rows[-len(page) :]
        if is_stuck and len(rows) < total:
            raise NotAllowedError(CUT_ANSWER)
        rows += page
        if len(rows) >= total:
            break
    return rows


def _list_gaspar_rows(client: Client, topic: str, asked: Sequence[str]) -> list[Row]:
    def read_page(number: int) -> tuple[list[Row], int]:
        query: dict[str, object] = {"code_insee": ",".join(asked), "page": number + 1, "page_size": PAGE_ROWS}
        answer = _parse(client.save(f"{URLS['georisques']}/api/v1/gaspar/{topic}", query))
        return answer["data"], int(answer["results"])

    return _collect(read_page, lambda row: codes.resolve_current_code(row["code_insee"]) in asked)


def _save_gaspar(topic: str) -> Callable[[Client, Communes], Iterator[Path]]:
    def save(client: Client, communes: Communes) -> Iterator[Path]:
        _check_size(len(communes), MAX_COMMUNES)
        for start in range(0, len(communes), GASPAR_CODES):
            asked = [each.code for each in communes[start : start + GASPAR_CODES]]
            yield _write_rows(client, _list_gaspar_rows(client, topic, asked))

    return save


def _list_records(client: Client, url: str, field: str, values: Sequence[str], condition: str = "") -> list[Row]:
    """Ask a national directory for the rows whose `field` has one of these values."""
    where = "(" + " or ".join(f"{field}={json.dumps(value)}" for value in values) + ")" + condition

    def read_page(number: int) -> tuple[list[Row], int]:
        answer = _parse(
            client.save(f"{url}/records", {"where": where, "limit": PAGE_ROWS, "offset": number * PAGE_ROWS})
        )
        return answer["results"], int(answer["total_count"])

    return _collect(read_page, lambda row: row[field] in values)


def _list_codes(commune: Territory) -> list[str]:
    """Paris, Lyon and Marseille are listed by district."""
    return [commune.code, *map(str, codes.DISTRICTS.get(commune.code, ()))]


def _save_french_schools(client: Client, communes: Communes) -> Iterator[Path]:
    _check_size(len(communes), MAX_COMMUNES)
    for commune in communes:
        yield _write_rows(client, _list_records(client, URLS["french schools"], "code_commune", _list_codes(commune)))


def _save_services(client: Client, communes: Communes) -> Iterator[Path]:
    """Fetch the town halls in each commune, then the offices that serve it from elsewhere."""
    _check_size(len(communes), MAX_COMMUNES)
    directory = f"{URLS['services']}/api-lannuaire-administration"
    competence = f"{directory}-locale-competence-geographique"
    wanted = " or ".join(f'code_type_service_local="{each}"' for each in directories.SERVING_KINDS)
    for commune in communes:
        rows = _list_records(client, directory, "code_insee_commune", [commune.code], ' and pivot like "mairie"')
        serving = _list_records(client, competence, "code_insee_commune", [commune.code], f" and ({wanted})")
        ids = sorted({each for row in serving for each in directories.parse_list(row["id_service_local"])})
        rows += _list_records(client, directory, "id", ids) if ids else []
        yield _write_rows(client, [row | {directories.SERVED: commune.code} for row in rows])


def _save_french_floods(client: Client, communes: Communes) -> Iterator[Path]:
    box = f"{_format_degrees(*_get_box(MAX_AREA, communes))},urn:ogc:def:crs:EPSG::4326"  # latitude first
    for layer in floods.FRENCH_LAYERS:
        selection: dict[str, object] = {"typeNames": layer, "bbox": box}
        yield from map_servers.save_wfs_layer(client, f"{URLS['georisques']}/services", selection, "geojson")


def _save_prevention_plans(client: Client, communes: Communes) -> Iterator[Path]:
    """Their envelopes are planning easements of the category PM1: natural and mining risks."""
    box = _get_box(MAX_AREA, communes)
    corners = _format_degrees(box.west, box.south, box.east, box.north)
    selection: dict[str, object] = {
        "typeNames": "wfs_sup:assiette_sup_s",
        "cql_filter": f"suptype='pm1' AND BBOX(the_geom,{corners},'EPSG:4326')",
    }
    yield from map_servers.save_wfs_layer(client, URLS["prevention plans"], selection, "application/json")


def _save_walloon_floods(client: Client, communes: Communes) -> Iterator[Path]:
    box = _get_box(MAX_AREA, communes)
    query: dict[str, object] = {
        "geometry": _format_degrees(box.west, box.south, box.east, box.north),
        "geometryType": "esriGeometryEnvelope",
        "inSR": 4326,
        "outSR": 4326,
        "outFields": "*",
        "f": "geojson",
    }
    yield from map_servers.save_arcgis_layer(client, URLS["walloon floods"], query)


def _ask_overpass(client: Client, box: tiles.Box, request: str, output: str) -> Path:
    query = f"[out:{output}][timeout:{OVERPASS_SECONDS}][bbox:{_format_degrees(*box)}];{request}"
    suffix = ".osm" if output == "xml" else ".json"
    path = client.save(URLS["overpass"], {"data": query}, suffix=suffix, seconds=3 * OVERPASS_SECONDS)
    with path.open("rb") as file:
        file.seek(max(0, path.stat().st_size - 1000))
        end = file.read()
    if any(error in end for error in OVERPASS_ERRORS):
        raise NotAllowedError(_("The publisher is overloaded. Try again later, or upload a file."))
    return path


def _save_places(client: Client, communes: Communes) -> Iterator[Path]:
    wanted = "".join(f'nwr["{key}"="{value}"];' for key, value in openstreetmap.KINDS)
    yield _ask_overpass(client, _get_box(MAX_AREA, communes), f"({wanted});out center tags;", "json")


def _save_streets(client: Client, communes: Communes) -> Iterator[Path]:
    box = _get_box(MAX_STREET_AREA)
    keys = {*kinds.LINE_KEYS, *kinds.LAND_KEYS, *(["building"] if _get_area(box) <= MAX_BUILDING_AREA else [])}
    ways = "".join(f'way["{key}"];' for key in sorted(keys))
    yield _ask_overpass(client, box, f'({ways}relation["natural"="water"];node["place"];);(._;>;);out;', "xml")


DOWNLOADERS: dict[tuple[Dataset, str], Callable[[Client, Communes], Iterator[Path]]] = {
    (Dataset.BORDERS, "french borders"): _save_french_borders,
    (Dataset.BORDERS, "belgian borders"): _save_belgian_borders,
    (Dataset.RISKS, "georisques"): _save_gaspar("risques"),
    (Dataset.DISASTERS, "georisques"): _save_gaspar("catnat"),
    (Dataset.SERVICES, "services"): _save_services,
    (Dataset.SCHOOLS, "french schools"): _save_french_schools,
    (Dataset.SCHOOLS, "belgian schools"): _save_belgian_schools,
    (Dataset.ADDRESSES, "french addresses"): _save_french_addresses,
    (Dataset.ADDRESSES, "belgian addresses"): _save_belgian_addresses,
    (Dataset.FLOODS, "georisques"): _save_french_floods,
    (Dataset.FLOODS, "walloon floods"): _save_walloon_floods,
    (Dataset.PLANS, "prevention plans"): _save_prevention_plans,
    (Dataset.PLACES, "overpass"): _save_places,
    (Dataset.STREETS, "overpass"): _save_streets,
}
