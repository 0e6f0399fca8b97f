"""A margin in metres reaches as far east and west as north and south."""

import pyproj
import pytest
import shapely

from boucle.during.crisis.geometry import shapes
from boucle.foundation.territories.addresses.areas import Area
from boucle.foundation.territories.addresses.values import Address, Precision
from boucle.foundation.territories.models import Territory

PLACES = {"Liège": (50.63, 5.57), "Nice": (43.70, 7.27), "Saint-Denis de La Réunion": (-20.88, 55.45)}
pytestmark = [pytest.mark.parametrize("place", PLACES), pytest.mark.parametrize("bearing", range(0, 360, 45))]


def walk(place, bearing, metres):
    lat, lon = PLACES[place]
    lon, lat, _back = pyproj.Geod(ellps="WGS84").fwd(lon, lat, bearing, metres)
    return lat, lon


def draw_spot(place):
    return shapely.Point(PLACES[place][::-1]).buffer(1e-6)


def judge(place, precision, point):
    area = Area(Territory(level="commune"), drawing=draw_spot(place), margin_metres=shapes.MARGIN_METRES)
    return area.contains(Address(precision=precision.value, point=point, street_key="haute"))


def test_a_drawing_holds_the_houses_within_its_margin(place, bearing):
    assert [judge(place, Precision.HOUSE, walk(place, bearing, metres)) for metres in (47, 53)] == [True, False]


def test_a_hamlet_within_a_kilometre_may_be_inside(place, bearing):
    assert [judge(place, Precision.HAMLET, walk(place, bearing, metres)) for metres in (1020, 1080)] == [None, False]


def test_a_preview_counts_with_the_same_margin(place, bearing):
    grown = shapes.add_margin(draw_spot(place))
    assert [grown.contains(shapely.Point(walk(place, bearing, metres)[::-1])) for metres in (47, 53)] == [True, False]
