"""Basemap streets under server-rendered maps."""

import re
from collections.abc import Iterator
from pathlib import Path

import numpy as np
import pytest
from django.test import Client
from pytest_django import Settings

from boucle.commons.maps.queries import streets as maps_streets
from boucle.foundation.core import tiles
from boucle.foundation.territories.basemap import loader, tilefile
from boucle.foundation.territories.engine import outlines
from tests.factories import initiatives, streets

HERE = (45.7344, 4.9117)


@pytest.fixture
def loaded(db: None, settings: Settings, tmp_path: Path) -> Iterator[None]:
    settings.DATA = tmp_path
    extract = streets.write_extract(tmp_path / "bron.osm", south=HERE[0] - 0.003, west=HERE[1] - 0.008)
    loader.load_basemap(extract, lambda *output: None)
    yield
    tilefile.clear_basemap_cache()


def test_tiles_are_positioned_at_their_coordinates(loaded: None) -> None:
    view = outlines.fit_viewport(tiles.box_around(*HERE, 140), 300, 170)
    placed = maps_streets.place_tiles(view)
    column, row = tiles.to_column_row(*HERE, 16)
    (middle,) = [tile for tile in placed if tile.address.endswith(f"/16/{column}/{row}-plain.svg")]
    north, west = tiles.tile_corner(column, row, 16)
    [[x, y]] = view.project(np.array([[west, north]])).tolist()
    assert [middle.x, middle.y] == pytest.approx([x, y], abs=0.02)
    assert min(tile.x for tile in placed) <= 0 and max(tile.x + tile.side for tile in placed) >= 300


def test_a_fiche_shows_its_streets_without_a_script(client: Client, loaded: None) -> None:
    row = initiatives.published(initiatives.metropole())
    page = client.get(f"/f/{row.reference}/").content.decode()
    assert page.count('<image href="/territories/streets/') >= 1
    assert "© OpenStreetMap contributors" in page
    assert '<image href="/territories/streets/' in client.get("/t/metropole-de-lyon/list/").text
    # Names are written in the page, with its font, and not in the images.
    assert re.search(r'<text\s+transform="[^"]+">(Rue|Avenue) ', page)
    plain = re.findall(r'<image href="([^"]+)', page)
    assert not any("<text" in client.get(address).text for address in plain)
    assert any("<text" in client.get(address.replace("-plain", "")).text for address in plain)
    tilefile.get_path().unlink()
    tilefile.clear_basemap_cache()
    assert "<image" not in client.get(f"/f/{row.reference}/").content.decode()


def test_the_interactive_map_labels_the_towns_that_no_tile_labels(client: Client, loaded: None) -> None:
    place = initiatives.metropole()
    on_tiles = {town["name"]: town["onTile"] for town in client.get(f"/t/{place.slug}/outline/").json()["towns"]}
    assert (on_tiles["Bron"], on_tiles["Lyon"]) == (True, False)
    tilefile.get_path().unlink()
    tilefile.clear_basemap_cache()
    towns = client.get(f"/t/{place.slug}/outline/?streets=").json()["towns"]
    assert {town["onTile"] for town in towns} == {False}
