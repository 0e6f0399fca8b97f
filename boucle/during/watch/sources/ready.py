"""Official alerts that anybody may read, by country."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any

from django.utils.translation import gettext_lazy as _

from boucle.during.watch.models import Source
from boucle.foundation.territories.models import Territory


@dataclass(frozen=True)
class ReadySource:
    name: str
    address: str
    what: Any  # lazy


READY = {
    "FR": [
        ReadySource(
            "Météo-France (MeteoAlarm)",
            "https://feeds.meteoalarm.org/feeds/meteoalarm-legacy-atom-france",
            _("Storms, rain and floods, snow, heat: the official warnings of each département."),
        )
    ],
    "BE": [
        ReadySource(
            "BE-Alert",
            "https://publicalerts.be/CapGateway/feed",
            _("What the crisis centre, governors and mayors tell the public."),
        ),
        ReadySource(
            "IRM (MeteoAlarm)",
            "https://feeds.meteoalarm.org/feeds/meteoalarm-legacy-atom-belgium",
            _("Storms, rain, snow, heat: the official warnings of each province."),
        ),
    ],
}

OFFICIAL_SITES = {
    "FR": [
        ("Vigilance Météo-France", "https://vigilance.meteofrance.fr/"),
        ("Vigicrues", "https://www.vigicrues.gouv.fr/"),
    ],
    "BE": [("IRM", "https://www.meteo.be/"), ("BE-Alert", "https://www.be-alert.be/")],
}


def list_ready_sources(territory: Territory, watched: Sequence[Source]) -> list[ReadySource]:
    """Those that are not watched yet."""
    there = {source.address for source in watched}
    return [each for each in READY.get(territory.country, []) if each.address not in there]
