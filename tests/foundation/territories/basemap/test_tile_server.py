"""Serving tiles over HTTP."""

import gzip
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from django.test import Client

from boucle.foundation.core import tiles
from boucle.foundation.territories.basemap import loader, tile_server, tile_source, tilefile
from tests.factories import streets


@pytest.fixture
def address(db: None, settings: Any, tmp_path: Path) -> Iterator[str]:
    """The URL of a tile with streets."""
    settings.DATA = tmp_path
    loader.load_basemap(streets.write_extract(tmp_path / "bron.osm"), lambda *output: None)
    column, row = tiles.to_column_row(streets.SOUTH + 0.003, streets.WEST + 0.009, 16)
    yield str(tile_source.get_tile_config()["tiles"]).format(z=16, x=column, y=row)
    tilefile.clear_basemap_cache()


def test_a_tile_is_served_as_stored_and_is_cacheable(client: Client, address: str) -> None:
    packed = client.get(address, headers={"accept-encoding": "gzip, br"})
    plain = client.get(address)
    assert gzip.decompress(packed.content) == plain.content
    assert plain.content.startswith(b"<svg")
    assert (packed["Content-Type"], packed["Content-Encoding"]) == ("image/svg+xml", "gzip")
    assert packed["Cache-Control"] == "public, max-age=31536000, immutable"
    again = client.get(address, headers={"if-none-match": packed["ETag"]})
    assert (again.status_code, again.content) == (304, b"")


def test_the_server_gives_the_same_response_without_django(client: Client, address: str) -> None:
    begun: list[Any] = []

    def never(environ: dict[str, Any], start: Any) -> list[bytes]:
        raise AssertionError(environ["PATH_INFO"])

    environ = {"PATH_INFO": address, "REQUEST_METHOD": "GET", "HTTP_ACCEPT_ENCODING": "gzip"}
    body = b"".join(tile_server.TileMiddleware(never)(environ, lambda *output: begun.extend(output)))
    expected = client.get(address, headers={"accept-encoding": "gzip"})
    assert (begun[0], body) == ("200 OK", expected.content)
    assert dict(begun[1])["ETag"] == expected["ETag"]


def test_a_replaced_map_is_not_cached_for_long(client: Client, address: str) -> None:
    version = str(tile_source.get_tile_config()["tiles"]).split("/")[3]
    assert client.get(address.replace(version, "before"))["Cache-Control"] == "public, max-age=60"


def test_a_place_outside_the_extract_is_hatched(client: Client, address: str) -> None:
    version = address.split("/")[3]
    answer = client.get(f"/territories/streets/{version}/16/1/1.svg")
    assert (answer.status_code, b'class="u"' in answer.content) == (200, True)


@pytest.mark.parametrize("rest", ["15/1/1.svg", "99/1/1.svg", "16/99999999999/1.svg"])
def test_an_invalid_tile_returns_404(client: Client, address: str, rest: str) -> None:
    assert client.get(f"/territories/streets/any/{rest}").status_code == 404


def test_without_a_map_there_is_no_tile(client: Client, address: str) -> None:
    tilefile.get_path().write_bytes(b"damaged")
    tilefile.clear_basemap_cache()
    assert client.get(address).status_code == 404
    assert tile_source.get_tile_config() == {"tiles": "", "attribution": "", "zooms": "", "version": ""}
