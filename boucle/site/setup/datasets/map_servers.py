"""Download every shape of a map server's layer, as GeoJSON files."""

import filecmp
import re
from collections.abc import Iterator
from pathlib import Path

from boucle.foundation.core import isolation
from boucle.foundation.core.errors import NotAllowedError
from boucle.foundation.files.engine import geojson
from boucle.site.setup.datasets.client import CUT_ANSWER, Client

PAGE_SHAPES = 500  # a server that cannot page, and sends fewer than this, has sent everything
MAX_SHAPE_PAGES = 200
MAP_SECONDS = 240
WFS: dict[str, object] = {"service": "WFS", "version": "2.0.0", "request": "GetFeature"}
HITS = re.compile(rb'numberMatched="(\d+)"')
HITS_BYTES = 10_000


def save_wfs_layer(client: Client, url: str, selection: dict[str, object], output_format: str) -> Iterator[Path]:
    """Count first: Géorisques says "nothing here" with an empty body, which looks like a lost answer."""
    with client.save(url, WFS | selection | {"resultType": "hits"}, seconds=MAP_SECONDS).open("rb") as file:
        hits = HITS.search(file.read(HITS_BYTES))
    if hits is None:
        raise ValueError("The answer has no count.")
    total = int(hits[1])
    if not total:
        return
    # Asked for their exact number, Géorisques leaves one out.
    query = WFS | selection | {"srsName": "EPSG:4326", "outputFormat": output_format, "count": total + 1}
    for path, received in _iter_pages(client, url, query, "startIndex"):
        yield path
        if received >= total:
            return
    raise NotAllowedError(CUT_ANSWER)


def save_arcgis_layer(client: Client, url: str, query: dict[str, object]) -> Iterator[Path]:
    for path, _received in _iter_pages(client, url, query, "resultOffset"):
        yield path


def _iter_pages(client: Client, url: str, query: dict[str, object], offset_name: str) -> Iterator[tuple[Path, int]]:
    """Yield each page and the number of shapes so far. Map servers shorten a page without saying so."""
    offset = 0
    previous = None
    for _page in range(MAX_SHAPE_PAGES):
        position = {offset_name: offset} if offset else {}  # some layers refuse any offset
        path = client.save(url, query | position, seconds=MAP_SECONDS)
        with path.open("rb") as file:
            size = isolation.MAP_DATA.run(geojson.count_features, file)
        is_repeated = previous is not None and filecmp.cmp(path, previous, shallow=False)
        if not size or (is_repeated and size < PAGE_SHAPES):
            return
        if is_repeated:
            break
        offset += size
        yield path, offset
        previous = path
    raise NotAllowedError(CUT_ANSWER)
