"""List the pages, dataset rows and street tiles that a static copy needs. Crawling alone would miss them."""

import hashlib
from collections.abc import Iterator, Sequence
from itertools import product
from typing import Any

from django.db.models import Q
from django.urls import reverse

from boucle.commons.moderation.queries.situation import select_archive
from boucle.commons.opendata.datasets.engine import Selection
from boucle.during.crisis.alerts import queries as alerts_queries
from boucle.during.crisis.enums import CapStatus
from boucle.during.crisis.instructions.queries import match_recent
from boucle.during.crisis.models import ExternalAlert, PublicAlert, Shelter, Zone
from boucle.during.crisis.shelters.queries import list_public_shelters
from boucle.foundation.core import clock, tiles
from boucle.foundation.lifecycle import registry
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.situations.enums import PUBLIC_NATURES
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories.basemap import tile_source, tilefile
from boucle.foundation.territories.models import Territory
from boucle.site.catalogue.queries import datasets


def compute_alerts_fingerprint() -> str:
    """Return a value that changes with the alerts, orders, shelters, official warnings and crises that residents see.

    A territory's revision would not do: in a crisis it changes every few seconds, and an expiry leaves it alone.
    """
    now = clock.now()
    is_public = Q(room__situation__nature__in=PUBLIC_NATURES)
    alerts = PublicAlert.objects.filter(is_public, status=CapStatus.ACTUAL, sent_at__isnull=False)
    orders = Zone.objects.filter(is_public, match_recent())
    warnings = ExternalAlert.objects.filter(is_here=True, is_over=False, expires_at__gt=now)
    state = [
        alerts.count(),
        list(alerts.filter(expires_at__gt=now).order_by("pk").values_list("pk", "texts")),
        list(orders.order_by("pk").values_list("pk", "streets", "shelter", "ended_at")),
        list(Shelter.objects.filter(closed_at=None).order_by("pk").values_list("pk", "address", "is_declared_full")),
        list(warnings.order_by("pk").values_list("pk", "severity")),
        list(Situation.objects.running().public().order_by("pk").values_list("pk")),
    ]
    return hashlib.sha256(repr(state).encode()).hexdigest()


def list_places(territories: Sequence[Territory]) -> list[Territory]:
    """Return these territories and those inside them, which all have their own pages."""
    inside = Territory.objects.filter(outward__outside__in=territories).order_by("pk")
    return list(dict.fromkeys([*territories, *inside]))


def list_alert_urls(territories: Sequence[Territory]) -> Iterator[str]:
    """Yield where an alert leads. Its messages link to the page of each subscriber's own commune."""
    for place in list_places(territories):
        yield reverse("crisis:public_alerts", args=[place.slug])
        yield reverse("site:territory", args=[place.slug])
    for territory in territories:
        yield from (reverse("crisis:cap", args=[each.uid]) for each in alerts_queries.list_feed_alerts(territory))
        yield from (each.url for each in list_public_shelters(territory) if each.url)


def list_contribution_urls(territories: Sequence[Territory]) -> Iterator[str]:
    """Yield the pages of public contributions, to which emails and printed QR codes link."""
    is_real = Q(situation=None) | Q(situation__nature__in=PUBLIC_NATURES)
    public = Contribution.objects.filter(is_real, state=State.PUBLISHED, territory__in=list_places(territories))
    for kind, reference in public.order_by("pk").values_list("kind", "reference"):
        if route := registry.get_kind(kind).url_name:
            yield reverse(route, args=[reference])


def list_rows(territory: Territory) -> Iterator[dict[str, Any]]:
    """Yield the open data rows that have a page to copy or a position to show on the map."""
    for key in ("shelters", "closures", "initiatives", "resources", "lessons", "library"):
        dataset = datasets.get_datasets()[key]
        yield from ({**row.values, "dataset": dataset.title} for row in dataset.read(territory, Selection()))


def list_archive_rows(situation: Situation) -> Iterator[dict[str, Any]]:
    """Yield the URLs of a closed situation's contributions, if they were ever published.

    The crawler skips the pages that are no longer public.
    """
    archived = Contribution.objects.filter(uid__in=select_archive(situation).values("uid"))
    for each in archived | Contribution.objects.filter(situation=situation).exclude(published_at=None):
        if route := registry.get_kind(each.kind).url_name:
            yield {"url": reverse(route, args=[each.reference])}


def list_tile_urls(territory: Territory) -> Iterator[str]:
    config = tile_source.get_tile_config()
    basemap = tilefile.get_basemap()
    box = datasets.get_extent(territory)
    if basemap is None or box is None:
        return
    for zoom in map(int, str(config["zooms"]).split()):
        west, north = tiles.to_column_row(box.north, box.west, zoom)
        east, south = tiles.to_column_row(box.south, box.east, zoom)
        for x, y in product(range(west - 1, east + 2), range(north - 1, south + 2)):
            if basemap.get_tile(zoom, x, y) is not None:
                yield str(config["tiles"]).format(z=zoom, x=x, y=y)
