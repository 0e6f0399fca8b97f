"""List the dataset rows and street tiles that a static copy needs. Crawling alone would miss them."""

from collections.abc import Iterator
from itertools import product
from typing import Any

from django.urls import reverse

from boucle.commons.moderation.queries.situation import select_archive
from boucle.foundation.core import tiles
from boucle.foundation.lifecycle import registry
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories.basemap import tile_source, tilefile
from boucle.foundation.territories.models import Territory
from boucle.site.catalogue.engine import Selection
from boucle.site.catalogue.queries import datasets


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
    config, basemap, box = tile_source.get_tile_config(), tilefile.get_basemap(), datasets.get_extent(territory)
    if basemap is None or box is None:
        return
    for zoom in map(int, str(config["zooms"]).split()):
        west, north = tiles.to_column_row(box.north, box.west, zoom)
        east, south = tiles.to_column_row(box.south, box.east, zoom)
        for x, y in product(range(west - 1, east + 2), range(north - 1, south + 2)):
            if basemap.get_tile(zoom, x, y) is not None:
                yield str(config["tiles"]).format(z=zoom, x=x, y=y)
