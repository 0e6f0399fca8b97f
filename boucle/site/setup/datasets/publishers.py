"""Who publishes each dataset, and at which address."""

from collections.abc import Iterable
from typing import NamedTuple
from urllib.parse import urlsplit

from boucle.foundation.territories.enums import Dataset
from boucle.foundation.territories.models import Territory

CATALOGUE = "api/explore/v2.1/catalog/datasets"  # Opendatasoft's protocol, which the national directories share
URLS = {
    "french borders": "https://geo.api.gouv.fr",
    "belgian borders": f"https://public.opendatasoft.com/{CATALOGUE}/georef-belgium-municipality/exports/geojson",
    "georisques": "https://www.georisques.gouv.fr",
    "services": f"https://api-lannuaire.service-public.gouv.fr/{CATALOGUE}",
    "french schools": f"https://data.education.gouv.fr/{CATALOGUE}/fr-en-annuaire-education",
    "belgian schools": (
        f"https://www.odwb.be/{CATALOGUE}/fwb-age-fichier-signaletique-des-etablissements-d-enseignement-de-la-federation-"
    ),
    "french addresses": "https://adresse.data.gouv.fr/data/ban/adresses/latest/csv",
    "belgian addresses": "https://opendata.bosa.be/download/best",
    "walloon floods": "https://geoservices.wallonie.be/arcgis/rest/services/EAU/ALEA_INOND/MapServer/2/query",
    "prevention plans": "https://data.geopf.fr/wfs/ows",
    "overpass": "https://overpass-api.de/api/interpreter",
}
GEORISQUES, OPENSTREETMAP = "Géorisques", "OpenStreetMap"
PLANNING = "Géoportail de l’urbanisme"
SERVICES, WALLONIA = "Annuaire de l’administration", "Service public de Wallonie"
FRENCH_SCHOOLS, BELGIAN_SCHOOLS = "Annuaire de l’éducation", "Fédération Wallonie-Bruxelles"


class Publisher(NamedTuple):
    dataset: Dataset
    regions: tuple[str, ...]  # see `get_region`
    name: str
    service: str  # a key of URLS

    @property
    def host(self) -> str:
        return str(urlsplit(URLS[self.service]).hostname)


FRANCE = ("FR",)
BELGIUM = ("bru", "vlg", "wal")
PUBLISHERS = (
    Publisher(Dataset.BORDERS, FRANCE, "API Découpage administratif", "french borders"),
    Publisher(Dataset.BORDERS, BELGIUM, "Statbel", "belgian borders"),
    Publisher(Dataset.RISKS, FRANCE, GEORISQUES, "georisques"),
    Publisher(Dataset.DISASTERS, FRANCE, GEORISQUES, "georisques"),
    Publisher(Dataset.SERVICES, FRANCE, SERVICES, "services"),
    Publisher(Dataset.SCHOOLS, FRANCE, FRENCH_SCHOOLS, "french schools"),
    Publisher(Dataset.SCHOOLS, ("bru", "wal"), BELGIAN_SCHOOLS, "belgian schools"),
    Publisher(Dataset.ADDRESSES, FRANCE, "Base Adresse Nationale", "french addresses"),
    Publisher(Dataset.ADDRESSES, BELGIUM, "BeSt (BOSA)", "belgian addresses"),
    Publisher(Dataset.FLOODS, FRANCE, GEORISQUES, "georisques"),
    Publisher(Dataset.FLOODS, ("wal",), WALLONIA, "walloon floods"),
    Publisher(Dataset.PLANS, FRANCE, PLANNING, "prevention plans"),
    Publisher(Dataset.PLACES, FRANCE + BELGIUM, OPENSTREETMAP, "overpass"),
    Publisher(Dataset.STREETS, FRANCE + BELGIUM, OPENSTREETMAP, "overpass"),
)
UPLOAD_FORMATS = {
    Dataset.BORDERS: "GeoJSON",
    Dataset.RISKS: "GASPAR (risq_gaspar.csv)",
    Dataset.DISASTERS: "GASPAR (catnat_gaspar.csv)",
    Dataset.SERVICES: "api-lannuaire-administration (CSV, JSON)",
    Dataset.SCHOOLS: "fr-en-annuaire-education, FASE (CSV, JSON, xlsx)",
    Dataset.ADDRESSES: "adresses-NN.csv.gz, openaddress-be….zip",
    Dataset.FLOODS: "Shapefile (.zip), GeoJSON",
    Dataset.PLANS: "Shapefile (.zip), GeoJSON",
    Dataset.PLACES: ".osm.pbf, .osm, GeoJSON",
    Dataset.STREETS: ".osm.pbf, .osm, GeoJSON",
}


def get_region(commune: Territory) -> str:
    """Return the country, or in Belgium the region, since each region publishes its own data."""
    if commune.country != "BE":
        return commune.country
    nis_code = commune.code.removeprefix("BE-")
    if nis_code.startswith("21"):
        return "bru"
    return "wal" if nis_code.startswith(("25", "5", "6", "8", "9")) else "vlg"


def list_publishers(dataset: Dataset, communes: Iterable[Territory]) -> list[Publisher]:
    regions = set(map(get_region, communes))
    return [each for each in PUBLISHERS if each.dataset == dataset and regions.intersection(each.regions)]
