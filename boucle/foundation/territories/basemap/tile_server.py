"""Serve stored tiles from WSGI middleware, before the request reaches Django."""

import gzip
import re
import sqlite3
from collections.abc import Callable, Iterable
from functools import cache, lru_cache
from typing import Any, NamedTuple

from django.http import HttpRequest, HttpResponse
from django.views.decorators.http import require_safe

from boucle.foundation.territories.basemap import tile_svg, tilefile
from boucle.foundation.territories.basemap.builder import COVERAGE_ZOOM, compress, render_empty_tile
from boucle.foundation.territories.basemap.kinds import ZOOMS

PREFIX = "/territories/streets/"
TILE_PATH = re.compile(PREFIX + r"(\w{1,20})/(\d{1,2})/(\d{1,7})/(\d{1,7})(-plain)?\.svg")
BASE_HEADERS = (
    ("Content-Type", "image/svg+xml"),
    ("Vary", "Accept-Encoding"),
    ("X-Content-Type-Options", "nosniff"),
    ("Content-Security-Policy", "default-src 'none'; style-src 'unsafe-inline'"),  # for a tile opened directly
)
IMMUTABLE_CACHE = "public, max-age=31536000, immutable"  # the URL contains the basemap's version
SHORT_CACHE = "public, max-age=60"

StartResponse = Callable[..., Any]
Environ = dict[str, Any]


class TileResponse(NamedTuple):
    status: int
    headers: list[tuple[str, str]]
    body: bytes


def _build_tile_response(path: str, accept_encoding: str, if_none_match: str) -> TileResponse | None:
    match = TILE_PATH.fullmatch(path)
    basemap = tilefile.get_basemap()
    if match is None or basemap is None or int(match[2]) not in ZOOMS:
        return None
    try:
        stored = basemap.get_tile(int(match[2]), int(match[3]), int(match[4])) or _get_uncovered_tile(int(match[2]))
    except sqlite3.DatabaseError:
        return None
    if match[5]:
        stored = _remove_labels(stored)
    is_current = match[1] == basemap.metadata["version"]
    headers = [
        *BASE_HEADERS,
        ("Cache-Control", IMMUTABLE_CACHE if is_current else SHORT_CACHE),
        ("ETag", f'"{stored.etag}"'),
    ]
    if f'"{stored.etag}"' in if_none_match:
        return TileResponse(304, headers, b"")
    use_gzip = "gzip" in accept_encoding
    body = stored.gzipped if use_gzip else gzip.decompress(stored.gzipped)
    headers.append(("Content-Length", str(len(body))))
    return TileResponse(200, [*headers, ("Content-Encoding", "gzip")] if use_gzip else headers, body)


@lru_cache(maxsize=256)
def _remove_labels(stored: tilefile.StoredTile) -> tilefile.StoredTile:
    """Return the tile for a page that writes the names itself, because an image cannot use the site's font."""
    plain = tile_svg.remove_labels(gzip.decompress(stored.gzipped).decode())
    return tilefile.StoredTile(f"plain{stored.etag}", compress(plain))


@cache
def _get_uncovered_tile(zoom: int) -> tilefile.StoredTile:
    """Return the tile for an area outside the extract.

    At street zooms the tile is hatched, so that the area is not mistaken for empty land.
    """
    gzipped = compress(tile_svg.render_hatched_svg(zoom)) if zoom >= COVERAGE_ZOOM else render_empty_tile(zoom)
    return tilefile.StoredTile(f"none{zoom}", gzipped)


class TileMiddleware:
    """WSGI middleware that serves tiles, which need neither a session nor a language."""

    def __init__(self, application: Callable[[Environ, StartResponse], Iterable[bytes]]) -> None:
        self.application = application

    def __call__(self, environ: Environ, start: StartResponse) -> Iterable[bytes]:
        path = environ.get("PATH_INFO", "")
        if path.startswith(PREFIX) and environ["REQUEST_METHOD"] == "GET":
            accept_encoding = environ.get("HTTP_ACCEPT_ENCODING", "")
            if_none_match = environ.get("HTTP_IF_NONE_MATCH", "")
            response = _build_tile_response(path, accept_encoding, if_none_match)
            if response is not None:
                start("200 OK" if response.status == 200 else "304 Not Modified", response.headers)
                return (response.body,)
        return self.application(environ, start)


@require_safe
def tile_detail(request: HttpRequest, tile: str) -> HttpResponse:
    """Serve a basemap tile; the fallback when `TileMiddleware` is not installed."""
    response = _build_tile_response(
        request.path, request.headers.get("Accept-Encoding", ""), request.headers.get("If-None-Match", "")
    )
    if response is None:
        return HttpResponse(status=404)
    return HttpResponse(response.body, status=response.status, headers=dict(response.headers))
