"""The official aerial photos. Staff browsers fetch them from a third party, so an administrator must allow it."""

from typing import NamedTuple
from urllib.parse import urlsplit

from django.conf import settings


class Provider(NamedTuple):
    credit: str
    url: str
    wms_layer: str = ""  # empty if `url` is a template of tiles

    @property
    def host(self) -> str:
        return urlsplit(self.url).netloc


PROVIDERS = {
    "ign": Provider(
        "© IGN",
        "https://data.geopf.fr/wmts?SERVICE=WMTS&VERSION=1.0.0&REQUEST=GetTile&STYLE=normal&TILEMATRIXSET=PM"
        "&TILEMATRIX={z}&TILEROW={y}&TILECOL={x}&LAYER=ORTHOIMAGERY.ORTHOPHOTOS&FORMAT=image/jpeg",
    ),
    "wallonia": Provider(
        "© Service public de Wallonie",
        "https://geoservices.wallonie.be/arcgis/services/IMAGERIE/ORTHO_LAST/MapServer/WMSServer",
        "0",
    ),
}


def get_provider() -> Provider | None:
    return PROVIDERS.get(str(settings.BOUCLE["PHOTOS"]).lower())


def get_host() -> str:
    provider = get_provider()
    return provider.host if provider else ""
