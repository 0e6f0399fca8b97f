"""The official sources that are offered to a territory, and the URLs of their services."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any

from django.conf import settings
from django.utils.translation import gettext_lazy as _

from boucle.during.crisis.enums import SourceType
from boucle.during.crisis.models import Source
from boucle.foundation.core import countries
from boucle.foundation.territories.models import Territory

METEOALARM_URL = "https://feeds.meteoalarm.org/feeds/meteoalarm-legacy-atom"
BE_ALERT_URL = "https://publicalerts.be/CapGateway/feed?outdated=false"
VIGICRUES_URL = "https://www.vigicrues.gouv.fr/services/1/InfoVigiCru.geojson"
HUBEAU_URL = "https://hubeau.eaufrance.fr/api/v2/hydrometrie"
VIGILANCE_URL = "https://public-api.meteofrance.fr/public/DPVigilance/v1/cartevigilance/encours"
KIWIS_URLS = {
    "SPW": "https://hydrometrie.wallonie.be/services/KiWIS/KiWIS",
    "VMM": "https://download.waterinfo.be/tsmdownload/KiWIS/KiWIS",
    "HIC": "https://hicws.vlaanderen.be/KiWIS/KiWIS",
}
KIWIS_AUTH_URLS = {
    "VMM": "https://download.waterinfo.be/kiwis-auth/token",
    "HIC": "https://hicwsauth.vlaanderen.be/auth",
}
RTE_URL = "https://digital.iservices.rte-france.com"
PUBLIC_URLS = {
    SourceType.WEATHER: "https://vigilance.meteofrance.fr/",
    SourceType.FLOODS: "https://www.vigicrues.gouv.fr/",
    SourceType.GAUGE: "https://hubeau.eaufrance.fr/page/api-hydrometrie",
    SourceType.ECOWATT: "https://www.monecowatt.fr/",
}


@dataclass(frozen=True)
class SourcePreset:
    key: str
    name: str
    type: SourceType
    address: str
    what: Any  # lazy

    @property
    def lacks_credentials(self) -> bool:
        return self.type == SourceType.ECOWATT and not get_ecowatt_credentials()

    @property
    def needs_key(self) -> bool:
        return self.type == SourceType.WEATHER


def get_ecowatt_credentials() -> str:
    """Return `id:secret`, or "" unless both are set."""
    pair = settings.BOUCLE["ECOWATT_CLIENT_ID"], settings.BOUCLE["ECOWATT_CLIENT_SECRET"]
    return ":".join(map(str, pair)) if all(pair) else ""


def list_presets(territory: Territory) -> list[SourcePreset]:
    if territory.national is countries.FRANCE and _is_overseas(territory):
        return []
    known = {each.name: each for each in _list_all_presets()}
    return [known[name] for name in territory.national.warning_sources]


def _list_all_presets() -> list[SourcePreset]:
    civil = _("What the crisis centre, governors and mayors tell the public.")
    provinces = _("Storms, rain, snow, heat: the official warnings of each province.")
    weather = _("Storms, rain and floods, snow, heat: the official warnings of each department.")
    direct = _("The same warnings as MeteoAlarm, straight from Météo-France. With both on, each is shown twice.")
    floods = _("The flood warning level of the monitored rivers near the territory.")
    power = _("Strain on the national power grid and the risk of cuts, up to three days ahead.")
    return [
        SourcePreset("be-alert", "BE-Alert", SourceType.ALERTS, BE_ALERT_URL, civil),
        SourcePreset("meteoalarm", "IRM (MeteoAlarm)", SourceType.ALERTS, f"{METEOALARM_URL}-belgium", provinces),
        SourcePreset("meteoalarm", "Météo-France (MeteoAlarm)", SourceType.ALERTS, f"{METEOALARM_URL}-france", weather),
        SourcePreset("vigilance", "Vigilance Météo-France", SourceType.WEATHER, VIGILANCE_URL, direct),
        SourcePreset("vigicrues", "Vigicrues", SourceType.FLOODS, VIGICRUES_URL, floods),
        SourcePreset("ecowatt", "Ecowatt (RTE)", SourceType.ECOWATT, RTE_URL, power),
    ]


def _is_overseas(territory: Territory) -> bool:
    """Return whether a territory is overseas.

    The official services do not cover such a territory, and their silence would be mistaken for "no warning".
    """
    if territory.lat is not None and territory.lon is not None:
        return not (41 < territory.lat < 52 and -6 < territory.lon < 10)
    return territory.code.startswith(("97", "98", "FR-97", "FR-98", "FR-R0"))


def list_unused_presets(territory: Territory, watched: Sequence[Source]) -> list[SourcePreset]:
    """Return the presets that are not followed yet, and those whose key was refused and must be replaced."""
    watched_urls = {source.address.partition("?")[0] for source in watched if source.error_type != "key"}
    return [each for each in list_presets(territory) if each.address.partition("?")[0] not in watched_urls]


def has_gauges(territory: Territory) -> bool:
    return bool(territory.national.gauge_networks)


def name_gauge_networks(territory: Territory) -> str:
    return territory.national.gauge_networks
