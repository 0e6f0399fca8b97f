"""Shapefiles and GeoJSON, in their own projections."""

import io
import os
import shutil
import subprocess
import sys

import pyproj
import pytest
import shapely

from boucle.before.town.exposure import engine
from boucle.foundation.core import tiles
from boucle.foundation.core.errors import TranslatableError
from boucle.foundation.files.engine import projections
from boucle.foundation.files.engine.layers import iter_areas
from tests.factories import layers
from tests.factories.layers import X, Y, square

OGR2OGR = shutil.which("ogr2ogr", path=f"{sys.prefix}/bin{os.pathsep}{os.environ['PATH']}")  # see tests/gdal.sh
ROW = {"ALÉA": "Cœur déjà"}
LAYER = layers.members([([square()], ROW), ([square(X + 900)], ROW)], "a")


def read(content):
    return list(iter_areas(io.BytesIO(content)))


@pytest.mark.slow  # only that tier installs GDAL
@pytest.mark.skipif(not OGR2OGR and not os.environ.get("CI"), reason="run tests/gdal.sh first")
@pytest.mark.parametrize("name", ["out.shp.zip", "out.geojson"])
@pytest.mark.parametrize(("epsg", "lon", "lat"), [(2154, 5.6, 46.15), (31370, 5.69, 50.57), (2975, 55.45, -20.9)])
def test_a_layer_written_by_gdal_lands_within_two_metres(tmp_path, name, epsg, lon, lat):
    ring = square(lon, lat, 0.01)
    (tmp_path / "in.geojson").write_bytes(layers.geojson([([ring], {"A": "b"})], None))
    subprocess.run([OGR2OGR, "-t_srs", f"EPSG:{epsg}", name, "in.geojson"], cwd=tmp_path, check=True)
    [[found]] = engine.parse_zone((tmp_path / name).read_bytes())["coordinates"]
    assert max(min(tiles.distance_metres(y, x, *each[::-1]) for each in found) for x, y in ring) < 2


def test_an_esri_prj_gets_its_datum_shift_and_an_unknown_datum_is_asked_for():
    files = layers.members([([square(235_000, 148_000)], ROW)], "a", 31370)
    files["a.prj"] = files["a.prj"].replace(b"150000.013", b"150000.01256")  # as older ArcGIS wrote it
    assert read(layers.pack(files))[0].shape.exterior.coords[0] == pytest.approx((5.570371, 50.636446), abs=1e-5)
    files["a.prj"] = files["a.prj"].replace(b"Belge", b"Local")
    with pytest.raises(projections.UnknownProjectionError):
        read(layers.pack(files))


def test_proj_is_taken_offline():
    pyproj.network.set_network_enabled(True)
    projections.find_transformer.__wrapped__("")
    assert not pyproj.network.is_network_enabled()


def test_the_libraries_load_only_when_a_file_needs_them():
    script = f"""
import io, sys
import boucle.before.town.exposure.engine
from boucle.foundation.files.engine import layers, readers
list(layers.iter_areas(io.BytesIO({layers.geojson([([square(4, 45, 1)], {})], 4326)!r})))
list(readers.parse_table(io.BytesIO(b"nom;x;y\\na;4.9;45.7"), known=["nom"]).rows)
assert not {{"pyproj", "shapefile"}} & set(sys.modules)
"""
    subprocess.run([sys.executable, "-c", script], check=True)


def test_degrees_under_a_stale_crs_stay_as_they_are():
    assert read(layers.geojson([([square(4, 45, 1)], {})]))[0].shape.bounds == (4, 45, 5, 46)


@pytest.mark.parametrize("encoding", ["utf-8", "cp1252"])
def test_accents_capitals_and_stray_files_are_read(encoding):
    files = layers.members([([square()], ROW)], "a", encoding=encoding)
    files = {name.upper(): content for name, content in files.items() if name != "a.shx"}
    assert [each.properties for each in read(layers.pack(files | {"__MACOSX/._A.SHP": "x", "b.dbf": "x"}))] == [ROW]


def test_holes_and_their_islands_are_kept():
    rings = [square(4, 45, 5), square(5, 46, 3)[::-1], square(6, 47, 1), square(20, 45, 2)[::-1], square(1, 45, 0)]
    assert shapely.geometry.shape(engine.parse_zone(layers.zipped([(rings, ROW)], epsg=4326))).area == 25 - 9 + 1 + 4


BROKEN = {
    "bare": LAYER["a.shp"],
    "no table": layers.pack({name: LAYER[name] for name in ("a.shp", "a.prj")}),
    "cut shapes": layers.pack(LAYER | {"a.shp": LAYER["a.shp"][:-40]}),
    "cut table": layers.pack(LAYER | {"a.dbf": LAYER["a.dbf"][:-40]}),
    "cut zip": layers.pack(LAYER)[:-40],
    "mapinfo": layers.pack({"a.tab": "!table"}),
}


@pytest.mark.parametrize("kind", BROKEN)
def test_an_incomplete_shapefile_is_refused(kind):
    with pytest.raises(TranslatableError, match="No complete Shapefile"):
        engine.parse_zone(BROKEN[kind])


def test_a_zip_that_unpacks_to_too_much_is_too_large():
    with pytest.raises(TranslatableError, match="too large"):
        read(layers.pack(LAYER | {"a.dbf": bytes(21_000_000)}))


def test_a_simplified_zone_covers_the_original_with_its_specks_and_ditches():
    ditch = shapely.box(X, Y, X + 3000, Y + 0.2).exterior.coords[:]
    shapes = [[layers.shore(4000), square(side=200)], [square(X - 2000, side=0.3)], [ditch]]
    original = engine.unite([each.shape for each in read(layers.geojson([(rings, {}) for rings in shapes]))])
    zone = shapely.geometry.shape(engine.format_zone(original, 1000))
    assert zone.is_valid
    assert zone.covers(original)
    assert shapely.get_num_coordinates(zone) <= 1000
    assert zone.area < 1.05 * original.area
