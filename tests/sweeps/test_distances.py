"""A distance in metres is the same at every bearing and latitude, by the WGS 84 ellipsoid of pyproj."""

import math
from itertools import product
from types import SimpleNamespace
from unittest import mock

import numpy as np
import pyproj
import pytest
import shapely

from boucle.before.town.exposure import queries as exposure_queries
from boucle.commons.search import engine as search_engine
from boucle.during.crisis.geometry import areas, shapes
from boucle.during.crisis.signals.engine import similarity
from boucle.during.crisis.sources.engine import areas as sources_areas
from boucle.during.crisis.sources.engine import hubeau
from boucle.during.mutual_aid.engine import pairing
from boucle.foundation.core import tiles
from boucle.foundation.territories.addresses import coverage
from boucle.foundation.territories.addresses.areas import Area
from boucle.foundation.territories.addresses.values import Address, Precision
from boucle.foundation.territories.data import centres
from boucle.foundation.territories.engine import distances, outlines
from boucle.foundation.territories.models import Outline, Territory
from boucle.site.setup.datasets.readers import floods
from tests.factories import address_towns, orders, rooms
from tests.factories.lesson_pages import client_for
from tests.sweeps import channels, routes, sources
from tests.tiers import sample

pytestmark = pytest.mark.slow

EARTH = pyproj.Geod(ellps="WGS84")
PLACES = {"Anvers": (51.22, 4.40), "Nice": (43.70, 7.27), "Cayenne": (4.93, -52.33), "Saint-Denis": (-20.88, 55.45)}
BEARINGS = range(0, 360, 45)
TOLERANCE = 0.03
MEASURING = (
    r"(METRES|KM)_PER_DEGREE|EARTH_RADIUS|\bMETRE\b|cos\((\w+\.)?radians\("
    r"|\.buffer\(|dwithin\(|\.distance\(shapely|\bgrow\(|draw_disc\("
)
EXCEPTIONS = {
    "it works in the units of a drawing": "maps/engine.py:project_area",
    "it is a tolerance for smoothing an outline, which no page gives in metres": """
        exposure/engine.py:_grow_over geometry/areas.py:_simplify_outward geometry/shapes.py:load_hazard_zone
        geometry/shapes.py:parse_drawing maps/engine.py:_coarsen alerts/poster.py:_draw
    """,
    "its reach is set in degrees, and wide enough either way": """
        actions/levels.py:save_flood_levels engine/hubeau.py:build_stations_url engine/vigicrues.py:list_near
        sources/clients.py:_search_kiwis sources/footprints.py:load_shape
    """,
    "its 10 m are also the rounding of an alert's corners": "geometry/shapes.py:format_alert_polygon",
}


def walk(start, bearing, metres):
    lon, lat, _back = EARTH.fwd(start[1], start[0], bearing, metres)
    return lat, lon


def to_point(place):
    return shapely.Point(place[::-1])


def draw_spot(place):
    return to_point(place).buffer(1e-6)


def judge(centre, point, precision):
    area = Area(Territory(level="commune"), drawing=draw_spot(centre), margin_metres=50)
    return area.contains(Address(precision=precision.value, point=point, street_key="haute"))


def is_in_box(centre, point):
    """The box is read as the ellipse that it frames."""
    box = tiles.box_around(*centre, 500)
    north = (point[0] - centre[0]) / (box.north - centre[0])
    east = (point[1] - centre[1]) / (box.east - centre[1])
    return math.hypot(north, east) < 1


def is_in_limit(centre, point):
    border = shapely.geometry.mapping(draw_spot(centre))
    with mock.patch.object(Outline.objects, "filter") as stored:
        stored().values_list().first.return_value = border
        return exposure_queries.draw_limit(Territory()).contains(to_point(point))


def with_one_house(place):
    row = SimpleNamespace(name="Rue Haute", numbers="1,0,0", lat=place[0], lon=place[1])
    return mock.patch.object(coverage, "list_rows", return_value=[row])


def has_street_near(centre, point):
    with with_one_house(centre):
        return bool(coverage.Houses(None).find_street_near(*point, 200))


def has_house_at(centre, point):
    def list_houses(rows, inside):
        return rows

    with with_one_house(centre), mock.patch.multiple(coverage, select_near=mock.DEFAULT, list_houses=list_houses):
        return coverage.find_house_at(None, point) is not None


def measure_pair(centre, point):
    need, offer = (SimpleNamespace(lat=np.array([lat]), lon=np.array([lon])) for lat, lon in (centre, point))
    return pairing.compute_distances(need, offer, [0], [0])[0] * 1000


def measure_to_border(centre, point):
    return outlines.distance_to_border(shapely.geometry.mapping(draw_spot(centre)), *point)


def measure_hectares(zone):
    return floods._describe("key", "", {}, "", zone).facts["hectares"] * 10_000


def inside(draw):
    return lambda centre, point: draw(centre).contains(to_point(point))


# By function: the metres that it must reach, and whether it reaches a point from a centre.
REACHES = {
    "engine/distances.py:grow": (500, inside(lambda centre: distances.grow(to_point(centre), 500))),
    "engine/distances.py:draw_disc": (500, inside(lambda centre: distances.draw_disc(*centre, 500))),
    "geometry/shapes.py:add_margin": (50, inside(lambda centre: shapes.add_margin(draw_spot(centre)))),
    "geometry/areas.py:draw_circle": (2000, inside(lambda centre: areas.draw_circle(areas.Circle(*centre, 2)))),
    "engine/areas.py:build_circle": (2000, inside(lambda centre: sources_areas.build_circle(*centre[::-1], 2))),
    "addresses/areas.py:outline": (50, lambda *pair: judge(*pair, Precision.HOUSE)),
    "addresses/areas.py:_is_near": (1050, lambda *pair: judge(*pair, Precision.HAMLET) is None),
    "addresses/coverage.py:find_street_near": (200, has_street_near),
    "addresses/coverage.py:find_house_at": (10, has_house_at),
    "core/tiles.py:box_around": (500, is_in_box),
    "exposure/queries.py:draw_limit": (500, is_in_limit),
    "search/engine.py:__init__": (
        5000,
        lambda centre, point: search_engine.Circle(centre, 5000).contains(tiles.encode(*point)),
    ),
}
# By function: the metres between two points.
LENGTHS = {
    "core/tiles.py:distance_metres": lambda centre, point: tiles.distance_metres(*centre, *point),
    "engine/hubeau.py:measure_km": lambda centre, point: hubeau.measure_km(to_point(centre), *point[::-1]) * 1000,
    "engine/outlines.py:distance_to_border": measure_to_border,
    "engine/pairing.py:_project_to_km": measure_pair,
    "engine/similarity.py:_compute_distance": similarity._compute_distance,
}
# By function: the square metres of a shape.
SURFACES = {
    "data/centres.py:compute_centre": lambda zone: math.pi * centres.compute_centre(zone)["radius"] ** 2,
    "readers/floods.py:_describe": measure_hectares,
}


def test_every_function_that_measures_is_swept_or_named():
    assert sources.list_functions(MEASURING) == {*REACHES, *LENGTHS, *SURFACES, *routes.list_named(EXCEPTIONS)}


@pytest.mark.parametrize("function", REACHES)
def test_a_reach_is_as_long_at_every_bearing(function):
    metres, reaches = REACHES[function]
    for (name, centre), bearing in product(PLACES.items(), BEARINGS):
        assert reaches(centre, walk(centre, bearing, metres * (1 - TOLERANCE))), f"short at {name}, {bearing}°"
        assert not reaches(centre, walk(centre, bearing, metres * (1 + TOLERANCE))), f"long at {name}, {bearing}°"


@pytest.mark.parametrize("function", LENGTHS)
def test_a_length_is_the_same_at_every_bearing(function):
    for (name, centre), bearing, metres in product(PLACES.items(), BEARINGS, (50, 5000)):
        measured = LENGTHS[function](centre, walk(centre, bearing, metres))
        assert measured == pytest.approx(metres, rel=TOLERANCE), f"{name}, {bearing}°"


@pytest.mark.parametrize("function", SURFACES)
def test_a_surface_is_the_same_at_every_latitude(function):
    for name, centre in PLACES.items():
        zone = shapely.Polygon([walk(centre, bearing, 1000)[::-1] for bearing in BEARINGS])
        true, _perimeter = EARTH.geometry_area_perimeter(zone)
        assert SURFACES[function](zone) == pytest.approx(abs(true), rel=TOLERANCE), name


@pytest.mark.parametrize("drawing", sample(["polygon", "circle"], ["polygon"]))
def test_the_public_check_gives_a_drawn_order_50_metres_beyond_it_on_every_side(db, drawing):
    """The order reaches 200 m from its centre. Each street has one house, 40 m or 60 m further."""
    centre = (46.155, 5.61)
    streets = product(("Haute", "Basse", "Verte", "Neuve"), ("Rue", "Chemin"))
    sides = product((0, 90, 180, 270), (240, 260))
    houses = {f"{kind} {name}": side for (name, kind), side in zip(streets, sides, strict=True)}
    crew = rooms.crew(place=address_towns.nantua(has_base=False))
    address_towns.load_nantua([(street, "", "", "1", *walk(centre, *side)) for street, side in houses.items()])
    corners = [walk(centre, bearing, 200 * math.sqrt(2)) for bearing in (45, 135, 225, 315)]
    fields = {
        "polygon": {"polygon": " ".join(f"{lat},{lon}" for lat, lon in corners)},
        "circle": {"point": f"{centre[0]}, {centre[1]}", "radius": "0.2"},
    }
    orders.give_order(client_for(crew.mayor), crew.room, to=drawing, **fields[drawing])
    place = crew.room.situation.territory
    told = {side: channels.read_public_check(place, f"1 {street}") for street, side in houses.items()}
    assert told == {(bearing, metres): "leave" if metres < 250 else "none" for bearing, metres in houses.values()}
