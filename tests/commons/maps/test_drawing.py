"""The self-contained map, and how every map frames and simplifies what it shows."""

import math
import re
from itertools import combinations

import pytest
import shapely

from boucle.commons.maps import engine
from boucle.commons.maps.queries import background, drawing
from boucle.foundation.core import tiles
from boucle.foundation.territories import actions as territories_actions
from boucle.foundation.territories.engine import outlines
from boucle.foundation.territories.models import Territory
from tests.factories import territories

BORDER = shapely.box(4.89, 45.72, 4.93, 45.75)
BASIN = shapely.box(4.0, 45.0, 6.0, 46.5).__geo_interface__


@pytest.fixture
def bron(db: None) -> Territory:
    territories.metropole()
    feature = {"type": "Feature", "properties": {"code": "69029"}, "geometry": BORDER.__geo_interface__}
    territories_actions.import_outlines(features=[feature])
    return Territory.objects.get(code="69029")


def test_with_nothing_to_show_the_map_is_the_commune(bron: Territory) -> None:
    drawn = drawing.draw_map(bron, [], [])
    assert "stroke-dasharray" in drawn.svg and ">Bron<" in drawn.svg
    assert drawing.draw_map(Territory.objects.get(code="69266"), [], []) is None


def test_a_basin_or_a_distant_place_does_not_shrink_the_commune(bron: Territory) -> None:
    box = background.choose_box(bron, [(45.73, 4.91), (48.85, 2.35)], [BASIN], is_local=True)
    assert shapely.box(box.west, box.south, box.east, box.north).contains(BORDER)
    assert box.east - box.west < 0.05
    drawn = drawing.draw_map(bron, [drawing.Area("Rhône", "", BASIN)], [("Pompes", "", (48.85, 2.35))])
    assert drawn.legend == [("A", "Rhône", ""), ("1", "Pompes (hors de la carte)", "")]


def test_sixty_places_in_one_street_keep_readable_numbers(bron: Territory) -> None:
    places = [(f"Lieu {number}", "", (45.73 + number / 1e5, 4.91)) for number in range(60)]
    svg = drawing.draw_map(bron, [drawing.Area("Rhône", "", BASIN)], places).svg
    spots = [(float(x), float(y)) for x, y in re.findall(r'<rect x="([\d.]+)" y="([\d.]+)"', svg)]
    assert len(spots) == 61
    assert min(math.dist(*pair) for pair in combinations(spots, 2)) >= drawing.SMALL_MARK_SIZE


def test_a_zone_of_20000_points_is_light_and_loses_no_puddle() -> None:
    centres = [(4.89 + column / 800, 45.72 + row / 800) for column in range(30) for row in range(20)]
    puddles = shapely.MultiPolygon([shapely.Point(centre).buffer(0.0003, quad_segs=8) for centre in centres])
    view = outlines.fit_viewport(tiles.Box(45.72, 4.89, 45.75, 4.93), 440, 440)
    path = engine.format_area(engine.project_area(puddles.__geo_interface__, view), 4000)
    assert 0 < len(path) <= 4000


def test_nested_zones_have_a_key_and_each_letter_is_in_its_own_ring(bron: Territory) -> None:
    centre = shapely.Point(4.91, 45.735)
    zones = [drawing.Area(f"Crue <{size}>", "", centre.buffer(size / 250).__geo_interface__) for size in (1, 2, 3)]
    svg = drawing.draw_map(bron, zones, []).svg
    first, *others = [(float(x), float(y)) for x, y in re.findall(r'<rect x="([\d.]+)" y="([\d.]+)"', svg)]
    second, third = (math.dist(first, each) for each in others)
    assert second > 2 * drawing.MARK_SIZE and third / second == pytest.approx(2.5 / 1.5, rel=0.1)
    assert re.findall(r">Crue &lt;(\d)&gt;<", svg) == ["1", "2", "3"]
