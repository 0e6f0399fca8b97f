"""Ask each publisher about the site's communes, page after page. The answers are then read like uploaded files."""

import filecmp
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
from boucle.site.setup.datasets import publishers
from boucle.site.setup.datasets.client import FILE_SECONDS, Client, NotFoundError
from boucle.site.setup.datasets.publishers import URLS
from boucle.site.setup.datasets.readers import directories, floods, openstreetmap
from boucle.site.setup.datasets.readers.rows import Row

PAGE_ROWS, MAX_ROWS = 100, 10_000  # Opendatasoft's limits
PAGE_SHAPES, MAX_SHAPE_PAGES = 500, 200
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
            raise NotAllowedError(_("The service’s answer stops before its end. Try again later, or upload a file."))
        rows += page
        if len(rows) >= total:
            break
    return rows


def _list_gaspar_rows(client: Client, topic: str, commune: Territory) -> list[Row]:
    def read_page(number: int) -> tuple[list[Row], int]:
        query: dict[str, object] = {"code_insee": commune.code, "page": number + 1, "page_size": PAGE_ROWS}
        try:
            answer = _parse(client.save(f"{URLS['georisques']}/api/v1/gaspar/{topic}", query))
        except NotFoundError:
            if number:
                raise
            return [], 0  # this may be how it says "nothing here"
        return answer["data"], int(answer.get("results", len(answer["data"])))

    def is_expected(row: Row) -> bool:
        return codes.resolve_current_code(row.get("code_insee", commune.code)) == commune.code

    return [{"code_insee": commune.code} | row for row in _collect(read_page, is_expected)]


def _save_gaspar(topic: str) -> Callable[[Client, Communes], Iterator[Path]]:
    def save(client: Client, communes: Communes) -> Iterator[Path]:
        _check_size(len(communes), MAX_COMMUNES)
        yield _write_rows(client, [row for each in communes for row in _list_gaspar_rows(client, topic, each)])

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


def _save_shapes(client: Client, url: str, query: dict[str, object], offset_name: str) -> Iterator[Path]:
    """Ask until a page is empty, because map servers shorten a page without saying so."""
    offset = 0
    previous = None
    for _page in range(MAX_SHAPE_PAGES):
        path = client.save(url, query | {offset_name: offset}, seconds=OVERPASS_SECONDS)
        size = sum(1 for _feature in geojson.read_features(path))
        is_repeated = previous is not None and filecmp.cmp(path, previous, shallow=False)
        if not size or (is_repeated and size < PAGE_SHAPES):
            return
        if is_repeated:
            break
        yield path
        offset = offset + size
        previous = path
    raise NotAllowedError(_("The service’s answer stops before its end. Try again later, or upload a file."))


def _save_french_floods(client: Client, communes: Communes) -> Iterator[Path]:
    query: dict[str, object] = {
        "service": "WFS",
        "version": "2.0.0",
        "request": "GetFeature",
        "srsName": "EPSG:4326",
        "outputFormat": "geojson",
        "bbox": f"{_format_degrees(*_get_box(MAX_AREA, communes))},urn:ogc:def:crs:EPSG::4326",  # latitude first
        "count": PAGE_SHAPES,
    }
    for layer in floods.FRENCH_LAYERS:
        yield from _save_shapes(client, f"{URLS['georisques']}/services", query | {"typeNames": layer}, "startIndex")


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
    yield from _save_shapes(client, URLS["walloon floods"], query, "resultOffset")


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
    (Dataset.PLACES, "overpass"): _save_places,
    (Dataset.STREETS, "overpass"): _save_streets,
}
