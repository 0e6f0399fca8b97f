"""A fiche as JSON-LD (https://schema.org), for search engines and other programs."""

from typing import Any

from boucle.foundation.core import countries
from boucle.foundation.lifecycle.models import Contribution

LICENCES = {code: licence.url for code, licence in countries.LICENCES.items()}


def build_service(contribution: Contribution, url: str) -> dict[str, Any]:
    initiative = contribution.initiative
    place = {
        "@type": "Place",
        "address": ", ".join(filter(None, [contribution.address, contribution.territory.name])),
        "geo": {"@type": "GeoCoordinates", "latitude": contribution.lat, "longitude": contribution.lon}
        if contribution.lat is not None
        else None,
        # Schema.org cannot express uncertain hours.
        "openingHours": initiative.hours if '"' not in initiative.hours else "",
        "telephone": initiative.public_phone,
    }
    data = {
        "@context": "https://schema.org",
        "@type": "Service",
        "@id": url,
        "name": contribution.title,
        "description": contribution.text,
        "inLanguage": contribution.language,
        "category": contribution.theme.name if contribution.theme else None,
        "provider": {"@type": "Organization", "name": initiative.organisation} if initiative.organisation else None,
        "url": initiative.public_url,
        "email": initiative.public_email,
        "areaServed": contribution.territory.name,
        "availableChannel": {"@type": "ServiceChannel", "serviceLocation": _drop_empty_values(place)},
        "license": LICENCES.get(contribution.licence, contribution.licence),
        "dateModified": contribution.verified_at.isoformat() if contribution.verified_at else None,
    }
    return _drop_empty_values(data)


def _drop_empty_values(data: dict[str, Any]) -> dict[str, Any]:
    return {name: value for name, value in data.items() if value not in (None, "")}
