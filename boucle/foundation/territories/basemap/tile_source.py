"""Choose the tiles of the interactive map. They come from this server, or from the one named in the settings."""

from urllib.parse import urlsplit

from django.conf import settings

from boucle.foundation.core import tiles
from boucle.foundation.territories.basemap import tilefile
from boucle.foundation.territories.basemap.kinds import ZOOMS

PROBE_ZOOM = 14  # tiles at this zoom exist only where streets are loaded


def get_external_tile_host() -> str:
    return urlsplit(str(settings.BOUCLE["TILES_URL"]).replace("{s}.", "")).hostname or ""


def get_tile_config() -> dict[str, object]:
    external_url = settings.BOUCLE["TILES_URL"]
    attribution = settings.BOUCLE["TILES_ATTRIBUTION"]
    basemap = None if external_url else tilefile.get_basemap()
    if basemap is None:
        return {"tiles": external_url, "attribution": attribution if external_url else "", "zooms": "", "version": ""}
    version = basemap.metadata["version"]
    return {
        "tiles": f"/territories/streets/{version}/{{z}}/{{x}}/{{y}}.svg",
        "attribution": basemap.metadata["attribution"],
        "zooms": " ".join(map(str, ZOOMS)),
        "version": version,
    }


def has_tile_label(lat: float, lon: float) -> bool:
    """Return whether the map tiles already show the town's name here.

    Local tiles do so only where streets are loaded.
    """
    basemap = None if settings.BOUCLE["TILES_URL"] else tilefile.get_basemap()
    if basemap is None:
        return bool(settings.BOUCLE["TILES_URL"])
    column, row = tiles.to_column_row(lat, lon, PROBE_ZOOM)
    return basemap.get_tile(PROBE_ZOOM, column, row) is not None
