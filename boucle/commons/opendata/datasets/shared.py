"""Fields and helpers that several datasets share."""

from typing import Any

from django.conf import settings
from django.db.models import QuerySet
from django.urls import reverse
from django.utils.translation import gettext_lazy as _

from boucle.commons.opendata.datasets.engine import Field
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.situations.enums import PUBLIC_NATURES
from boucle.foundation.territories.models import Territory
from boucle.foundation.territories.queries import match_within

ID = Field("id", _("permanent identifier"))
URL = Field("url", _("URL of its public page"))
PLACE = (
    Field("territory", _("INSEE or NIS code of the commune or territory")),
    Field("territory_name", _("name of the commune or territory")),
    Field("address", _("address or place")),
    Field("lat", _("latitude in degrees, WGS 84"), "number"),
    Field("lon", _("longitude in degrees, WGS 84"), "number"),
)


def serialize_place(territory: Territory, address: str, lat: float | None, lon: float | None) -> dict[str, Any]:
    return {"territory": territory.code, "territory_name": territory.name, "address": address, "lat": lat, "lon": lon}


def build_url(route: str, *args: Any) -> str:
    return str(settings.ORIGIN).rstrip("/") + reverse(route, args=args)


def select_public(kind: str, territory: Territory) -> QuerySet[Contribution]:
    """Select the contributions that are or have been public."""
    rows = Contribution.objects.filter(match_within([territory.pk]), kind=kind, nature__in=PUBLIC_NATURES)
    return rows.exclude(published_at=None).order_by()
