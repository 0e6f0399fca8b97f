"""`boucle basemap load`: builds tiles from an extract, or fails with one message and changes nothing."""

import gzip
import json
import re
import sqlite3
from collections.abc import Iterator
from io import StringIO
from pathlib import Path
from xml.etree import ElementTree

import pytest
from django.core.management import CommandError, call_command

from boucle.foundation.core import tiles
from boucle.foundation.territories import actions
from boucle.foundation.territories.basemap import builder, tilefile
from tests import conftest
from tests.factories import streets, territories


@pytest.fixture(autouse=True)
def no_basemap_before(settings: object, tmp_path: Path) -> Iterator[None]:
    settings.DATA = tmp_path / "data"  # type: ignore[attr-defined]  # pytest-django's
    (tmp_path / "data").mkdir()
    tilefile.clear_basemap_cache()
    yield
    tilefile.clear_basemap_cache()


def load(path: Path) -> str:
    out = StringIO()
    call_command("basemap", "load", str(path), stdout=out)
    return out.getvalue()


def drawn_at(zoom: int, lat: float, lon: float) -> str:
    """The SVG of the tile of a place, empty when there is none."""
    basemap = tilefile.get_basemap()
    assert basemap is not None
    found = basemap.get_tile(zoom, *tiles.to_column_row(lat, lon, zoom))
    return gzip.decompress(found.gzipped).decode() if found else ""


def texts(svg: str) -> list[str]:
    return sorted(str(text.text) for text in ElementTree.fromstring(svg).iter("{http://www.w3.org/2000/svg}text"))


def test_streets_are_drawn_with_their_names(db: None, tmp_path: Path) -> None:
    output = load(streets.write_extract(tmp_path / "bron.osm"))
    assert re.fullmatch(r"La carte a ses rues\s: \d+ tuiles, 0.\d Mo\.\n", output)
    near = drawn_at(16, streets.SOUTH + 300 / 111_200, streets.WEST + 700 / 77_700)
    assert "Rue des Tilleuls" in texts(near)
    kinds = sorted(int(kind) for kind in re.findall(r'class="k(\d+)"', near))
    assert kinds == [3, 9, 12]  # houses, a street, a main one
    assert "Boulevard jamais construit" not in near
    assert "Bron" in texts(drawn_at(10, streets.SOUTH, streets.WEST))


def test_a_name_goes_on_from_one_tile_to_the_next(db: None, tmp_path: Path) -> None:
    load(streets.write_extract(tmp_path / "bron.osm"))
    lat = streets.SOUTH + 300 / 111_200
    row = [texts(drawn_at(16, lat, streets.WEST + east / 77_700)) for east in range(0, 1500, 425)]
    placed = [len([text for text in names if text == streets.AVENUE]) for names in row]
    assert sum(placed) > len([name for name in placed if name])  # one of them stands on two tiles
    assert "<Franklin>" not in drawn_at(16, lat, streets.WEST + 700 / 77_700)


@pytest.mark.parametrize(
    "content", [b"", b"nom;adresse\nMairie;place\n", b"PK\x03\x04", b"<osm><node", b"\x00\x00\x00\x0d"]
)
def test_a_file_that_is_not_an_extract_is_reported_and_changes_nothing(
    db: None, tmp_path: Path, content: bytes
) -> None:
    load(streets.write_extract(tmp_path / "bron.osm"))
    before = tilefile.get_path().read_bytes()
    wrong = tmp_path / "wrong.osm.pbf"
    wrong.write_bytes(content)
    with pytest.raises(CommandError, match=r"wrong\.osm\.pbf n’est pas un extrait complet d’OpenStreetMap"):
        load(wrong)
    assert tilefile.get_path().read_bytes() == before
    assert [path.name for path in tilefile.get_path().parent.iterdir()] == [tilefile.FILE_NAME]


def test_a_missing_file_is_reported(db: None, tmp_path: Path) -> None:
    with pytest.raises(CommandError, match=r"none\.osm\.pbf est illisible"):
        load(tmp_path / "none.osm.pbf")


def test_an_extract_of_another_country_is_reported(db: None, tmp_path: Path) -> None:
    territories.load()
    actions.open_territory(territory=territories.load()["69029"])
    with pytest.raises(CommandError, match="ne contient aucune rue des territoires ouverts ici"):
        load(streets.write_extract(tmp_path / "malta.osm", south=35.9, west=14.4))
    assert tilefile.get_basemap() is None
    load(streets.write_extract(tmp_path / "bron.osm"))
    assert tilefile.get_basemap() is not None


def test_a_crowded_tile_is_drawn_more_coarsely_and_stays_light(db: None, tmp_path: Path) -> None:
    wall = [(0.0, 0.0), (9.0, 1.3), (8.0, 4.0), (9.5, 9.0), (4.0, 7.7), (0.7, 9.1)]
    houses = [
        ([(x * 10.3 + a, y * 10.7 + b) for a, b in [*wall, wall[0]]], {"building": "yes"})
        for x in range(60)
        for y in range(60)
    ]
    load(streets.write_extract(tmp_path / "crowd.osm", [*streets.WAYS, *houses]))
    with sqlite3.connect(tilefile.get_path()) as file:
        heaviest = file.execute("SELECT max(length(packed)) FROM drawing").fetchone()[0]
    assert 1000 < heaviest <= builder.MAX_TILE_BYTES


def test_streets_of_a_town_hall_are_enough(db: None, tmp_path: Path) -> None:
    lines = {
        "Rue Longue": {"type": "LineString", "coordinates": [[4.9, 45.73], [4.91, 45.73]]},
        "Sans tracé": None,
        "En mètres": {"type": "LineString", "coordinates": [[842000, 6518000], [842100, 6518000]]},
    }
    features = [{"type": "Feature", "properties": {"nom": name}, "geometry": line} for name, line in lines.items()]
    file = tmp_path / "rues.json"
    file.write_bytes(gzip.compress(json.dumps({"type": "FeatureCollection", "features": features}).encode()))
    load(file)
    assert "Rue Longue" in texts(drawn_at(16, 45.73, 4.905))
    file.write_text('{"type": "FeatureCollection"}', encoding="utf-8")
    with pytest.raises(CommandError, match="n’est pas un extrait complet"):
        load(file)


def test_the_map_can_be_removed(db: None, tmp_path: Path) -> None:
    load(streets.write_extract(tmp_path / "bron.osm"))
    call_command("basemap", "remove", stdout=StringIO())
    tilefile.clear_basemap_cache()
    assert tilefile.get_basemap() is None


@pytest.mark.shared
def test_both_formats_of_one_extract_give_the_same_map(db: None) -> None:
    folder = conftest.SHARED / "data" / "rues-bondy-osm"
    versions = []
    for name in ("bondy-nord.osm", "bondy-nord.osm.pbf"):
        load(folder / name)
        basemap = tilefile.get_basemap()
        assert basemap is not None
        versions.append(basemap.metadata["version"])
    assert versions[0] == versions[1]
    assert "Canal de l'Ourcq" in texts(drawn_at(16, 48.9098, 2.4845))
