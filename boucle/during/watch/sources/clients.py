"""HTTP clients of Vigicrues (floods), Hub'Eau (river gauges) and Ecowatt (power grid).

They write nothing, and call only the URLs in `presets`.
"""

import base64
from datetime import datetime

from boucle.during.watch.sources import footprints, presets
from boucle.during.watch.sources.engine import documents, ecowatt, hubeau, vigicrues
from boucle.during.watch.sources.fetchers import FetchError, fetch_url
from boucle.foundation.core import clock
from boucle.foundation.territories.models import Territory

MAX_STATIONS = 40


def fetch_flood_bulletin() -> vigicrues.Bulletin:
    bulletin = vigicrues.parse_bulletin(fetch_url(presets.VIGICRUES_URL).content)
    if bulletin is None:
        raise FetchError("no data")
    if bulletin.issued_at is not None and bulletin.issued_at + vigicrues.VALIDITY <= clock.now():
        raise FetchError("outdated")
    return bulletin


def search_stations(territory: Territory) -> list[hubeau.Station]:
    shape = footprints.load_shape(territory)
    if shape is None:
        raise FetchError("no position")
    stations = hubeau.parse_stations(fetch_url(hubeau.build_stations_url(presets.HUBEAU_URL, shape)).content, shape)
    if stations is None:
        raise FetchError("no data")
    return stations[:MAX_STATIONS]


def fetch_station_name(station: str) -> str:
    """Return the station's name, or "" if the request fails."""
    try:
        return hubeau.parse_station_name(
            fetch_url(hubeau.build_station_url(presets.HUBEAU_URL, station)).content, station
        )
    except FetchError:
        return ""


def fetch_heights(station: str, since: datetime) -> dict[datetime, int]:
    heights = hubeau.parse_heights(fetch_url(hubeau.build_heights_url(presets.HUBEAU_URL, station, since)).content)
    if heights is None:
        raise FetchError("no data")
    return heights


def fetch_grid_periods() -> list[ecowatt.Period]:
    """Fetch Ecowatt's warning periods. The API is rate-limited: the caller must first reserve its `ServiceQuota`.

    A new access token is requested each time, so that none has to be stored.
    """
    credentials = presets.get_ecowatt_credentials()
    if not credentials:
        raise FetchError("no credentials")
    basic = {
        "Authorization": f"Basic {base64.b64encode(credentials.encode()).decode()}",
        "Content-Type": "application/x-www-form-urlencoded",
    }
    try:
        granted = documents.parse_object(fetch_url(f"{presets.RTE_URL}/token/oauth/", basic, method="POST").content)
        if not granted.get("access_token"):
            raise FetchError("no data")
        bearer = {"Authorization": f"Bearer {granted['access_token']}"}
        periods = ecowatt.parse_periods(fetch_url(f"{presets.RTE_URL}/open_api/ecowatt/v5/signals", bearer).content)
    except FetchError as error:
        if error.code in ("400", "401", "403"):
            raise FetchError("credentials") from error
        raise
    if periods is None:
        raise FetchError("no data")
    if all(period.ends_at <= clock.now() for period in periods):
        raise FetchError("outdated")
    return periods
