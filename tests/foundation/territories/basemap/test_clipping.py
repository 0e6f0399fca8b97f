"""Clipping polygon rings to a tile."""

import math

import numpy as np
import pytest
import shapely
from hypothesis import given
from hypothesis import strategies as st

from boucle.foundation.territories.basemap import builder, tile_svg

BOX = (np.array([0, 0]), np.array([100, 100]))


@given(x=st.floats(-80, 180), y=st.floats(-80, 180), reaches=st.lists(st.floats(5, 150), min_size=3, max_size=12))
def test_a_clipped_ring_covers_what_the_surface_covers_in_the_box(x: float, y: float, reaches: list[float]) -> None:
    turns = np.linspace(0, 2 * math.pi, len(reaches), endpoint=False)
    points = np.column_stack([x + np.cos(turns) * reaches, y + np.sin(turns) * reaches])
    ring = np.vstack([points, points[:1]])
    cut = tile_svg.clip_ring(ring, *BOX)
    expected = shapely.Polygon(ring).buffer(0).intersection(shapely.box(0, 0, 100, 100)).area
    across, down = (cut - [50, 50]).T if len(cut) else np.zeros((2, 2))
    area = abs(float(np.sum(across[:-1] * down[1:] - across[1:] * down[:-1]))) / 2
    assert area == pytest.approx(expected, abs=1e-3)


def test_a_hole_winds_opposite_to_its_outer_ring() -> None:
    rings = shapely.linearrings([[(0, 0), (9, 0), (9, 9)], [(1, 1), (2, 1), (2, 2)], [(0, 0), (9, 9), (9, 0)]])
    turned = builder.orient_rings(
        shapely.linestrings([shapely.get_coordinates(ring) for ring in rings]), np.array([False, True, False])
    )
    assert shapely.is_ccw(turned).tolist() == [False, True, False]


def test_a_path_is_written_in_short_steps() -> None:
    points = np.array([(10, 10), (10, 10.2), (14, 7), (14, 9), (0, 0), (0, 0.1)])
    line = tile_svg.build_path_data(tile_svg.TileGeometry(points, np.array([4, 2])), is_closed=False)
    assert line == "M10 10l4-3 0 2"
    ring = tile_svg.TileGeometry(np.array([(0, 0), (5, 0), (5, 5), (0, 0)]), np.array([4]))
    assert tile_svg.build_path_data(ring, is_closed=True) == "M0 0l5 0 0 5z"
