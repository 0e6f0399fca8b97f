"""The publishers of the map datasets, and their download URLs."""

from collections.abc import Sequence
from urllib.parse import urlencode

from boucle.foundation.core import tiles
from boucle.foundation.territories.basemap import kinds
from boucle.foundation.territories.enums import Dataset
from boucle.foundation.territories.models import Territory

FRENCH_BORDERS_URL = "https://geo.api.gouv.fr/departements/{}/communes?format=geojson&geometry=contour"
BELGIAN_BORDERS_URL = (
    "https://public.opendatasoft.com/api/explore/v2.1/catalog/datasets/georef-belgium-municipality/exports/geojson"
)
RISKS_URL = "https://www.georisques.gouv.fr/api/v1/gaspar/risques?code_insee={}"
BAN_URL = "https://adresse.data.gouv.fr/data/ban/adresses/latest/csv/adresses-{}.csv.gz"
BEST_URL = "https://opendata.bosa.be/download/best/openaddress-be{}.zip"
OVERPASS_URL = "https://overpass-api.de/api/interpreter"

NAMES = {
    (Dataset.BORDERS, "FR"): "geo.api.gouv.fr",
    (Dataset.BORDERS, "BE"): "Statbel (Opendatasoft)",
    (Dataset.RISKS, "FR"): "Géorisques",
    (Dataset.ADDRESSES, "FR"): "Base Adresse Nationale",
    (Dataset.ADDRESSES, "BE"): "BeSt (BOSA)",
    (Dataset.STREETS, "FR"): "OpenStreetMap (Overpass)",
    (Dataset.STREETS, "BE"): "OpenStreetMap (Overpass)",
}
# In square degrees; 0.01 is about 80 km². Overpass is a shared service, meant for small areas.
MAX_STREET_AREA, MAX_BUILDING_AREA = 0.2, 0.01
MAX_REQUESTS = {Dataset.BORDERS: 15, Dataset.RISKS: 600, Dataset.ADDRESSES: 15, Dataset.STREETS: 1}


def list_urls(dataset: Dataset, communes: Sequence[Territory], box: tiles.Box | None) -> list[str]:
    """Return the URLs to download; none if the territory is too large for its publisher."""
    french = [each.code for each in communes if each.country == "FR"]
    belgian = [each.code.removeprefix("BE-") for each in communes if each.country == "BE"]
    departments = {code[:3] if code.startswith(("97", "98")) else code[:2] for code in french}
    if dataset == Dataset.BORDERS:
        urls = [*map(FRENCH_BORDERS_URL.format, departments), *([BELGIAN_BORDERS_URL] if belgian else [])]
    elif dataset == Dataset.RISKS:
        urls = [*map(RISKS_URL.format, french)]
    elif dataset == Dataset.ADDRESSES:
        urls = [*map(BAN_URL.format, departments), *map(BEST_URL.format, set(map(_get_belgian_region, belgian)))]
    else:
        urls = [_build_overpass_url(box)] if box and _get_area(box) <= MAX_STREET_AREA else []
    return sorted(urls) if len(urls) <= MAX_REQUESTS[dataset] else []


def _get_belgian_region(nis_code: str) -> str:
    if nis_code.startswith("21"):
        return "bru"
    return "wal" if nis_code.startswith(("25", "5", "6", "8", "9")) else "vlg"


def _get_area(box: tiles.Box) -> float:
    south, west, north, east = box
    return (north - south) * (east - west)


def _build_overpass_url(box: tiles.Box) -> str:
    keys = {*kinds.LINE_KEYS, *kinds.LAND_KEYS, *(["building"] if _get_area(box) <= MAX_BUILDING_AREA else [])}
    ways = "".join(f'way["{key}"];' for key in sorted(keys))
    bounds = ",".join(f"{degrees:.4f}" for degrees in box)
    query = f'[timeout:240][bbox:{bounds}];({ways}relation["natural"="water"];node["place"];);(._;>;);out;'
    return f"{OVERPASS_URL}?{urlencode({'data': query})}"
