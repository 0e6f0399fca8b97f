"""Preset public feeds of official alerts, by country."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any

from django.utils.translation import gettext_lazy as _

from boucle.during.watch.models import Source
from boucle.foundation.territories.models import Territory


@dataclass(frozen=True)
class SourcePreset:
    name: str
    address: str
    what: Any  # lazy


PRESETS = {
    "FR": [
        SourcePreset(
            "Météo-France (MeteoAlarm)",
            "https://feeds.meteoalarm.org/feeds/meteoalarm-legacy-atom-france",
            _("Storms, rain and floods, snow, heat: the official warnings of each département."),
        )
    ],
    "BE": [
        SourcePreset(
            "BE-Alert",
            "https://publicalerts.be/CapGateway/feed",
            _("What the crisis centre, governors and mayors tell the public."),
        ),
        SourcePreset(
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


def list_unused_presets(territory: Territory, watched: Sequence[Source]) -> list[SourcePreset]:
    watched_urls = {source.address for source in watched}
    return [each for each in PRESETS.get(territory.country, []) if each.address not in watched_urls]
