"""Spatial search: nearest first, circles, boxes, and a map consistent with the list."""

import math
import random
from typing import Any

import pytest

from boucle.commons.search import engine
from boucle.commons.search.lists import clusters, pagination
from boucle.foundation.core import tiles
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.territories.models import Territory
from tests import scenes
from tests.factories import accounts, contributions, search

pytestmark = pytest.mark.django_db
HERE = (45.733, 4.913)


@scenes.scene
def place() -> Territory:
    return contributions.commune()


@scenes.scene
def spread() -> dict[str, tuple[float, float]]:
    """Sixty fiches around Bron, thick in the middle, thin far away."""
    chance = random.Random(3)
    place = contributions.commune()
    referent = accounts.coordinator(place)
    points = {}
    for index in range(60):
        reach = 0.0005 * 1.12**index
        angle = chance.random() * 2 * math.pi
        points[f"Fiche {index}"] = (HERE[0] + reach * math.sin(angle), HERE[1] + reach * math.cos(angle))
    for title, (lat, lon) in points.items():
        contributions.contribution(State.PUBLISHED, decider=referent, title=title, lat=lat, lon=lon)
    search.work()
    return points


def metres(point: tuple[float, float]) -> float:
    return tiles.distance_metres(*HERE, *point)


def is_nearest_first(titles: list[str], points: dict[str, tuple[float, float]]) -> bool:
    """Each once, none missing before the last, in order to the two metres of a tile."""
    found = [metres(points[title]) for title in titles]
    expected = sorted(metres(point) for point in points.values())[: len(titles)]
    return len(set(titles)) == len(titles) and found == pytest.approx(expected, abs=3)


def test_the_nearest_comes_first_page_after_page_and_back(
    place: Territory, spread: dict[str, tuple[float, float]]
) -> None:
    first = pagination.get_page(search.build_filter(place, lat=HERE[0], lon=HERE[1]))
    pages = search.walk(first)
    assert is_nearest_first([title for titles in pages for title in titles], spread)
    assert [row.distance_m for row in first.rows] == [round(metres(spread[row.title])) for row in first.rows]
    third = search.follow(place, search.follow(place, first.next).next)
    assert [row.title for row in search.follow(place, third.previous).rows] == pages[1]


def test_a_circle_holds_what_is_in_it_in_every_order(place: Territory, spread: dict[str, tuple[float, float]]) -> None:
    for distance in (1, 5, 15, 50):
        expected = {title for title, point in spread.items() if metres(point) <= distance * 1000}
        for order in ("distance", "fraicheur"):
            asked = search.build_filter(place, lat=HERE[0], lon=HERE[1], distance=distance, tri=order)
            assert {row.title for row in pagination.iter_all_rows(asked)} == expected
            assert pagination.get_page(asked).total == len(expected)


def test_a_box_returns_its_contents_whether_scanned_or_sorted(
    spread: dict[str, tuple[float, float]], monkeypatch: pytest.MonkeyPatch
) -> None:
    from boucle.commons.search.lists import sorting

    west, south, east, north = 4.90, 45.72, 4.93, 45.75
    expected = {title for title, (lat, lon) in spread.items() if south <= lat <= north and west <= lon <= east}
    asked = search.build_filter(contributions.commune(), zone=f"{west},{south},{east},{north}")
    sorted_ = [row.title for row in pagination.iter_all_rows(asked)]
    monkeypatch.setattr(sorting, "MAX_SORTED_ROWS", 2)
    walked = [row.title for row in pagination.iter_all_rows(asked)]
    assert (set(sorted_), walked) == (expected, sorted_)
    assert pagination.get_page(asked).total == len(expected) > 20


def test_a_fiche_with_only_a_commune_is_near_its_centre_but_on_no_map() -> None:
    place = contributions.metropole()
    search.published(title="Sans adresse")
    search.published(title="Loin", lat=45.75, lon=4.90)
    search.published(title="Partout", territory=place)
    assert search.titles(place, lat=HERE[0], lon=HERE[1]) == ["Sans adresse", "Loin", "Partout"]
    assert search.titles(place, lat=HERE[0], lon=HERE[1], distance=1) == ["Sans adresse", "Partout"]
    [row] = [
        row for row in pagination.get_page(search.build_filter(place, ou="Bron")).rows if row.title == "Sans adresse"
    ]
    assert row.distance_m is None
    assert [cluster.count for cluster in clusters.list_clusters(search.build_filter(place))] == [1]


def test_the_map_counts_what_the_list_counts(place: Territory, spread: dict[str, tuple[float, float]]) -> None:
    around = {"lat": HERE[0], "lon": HERE[1]}
    circles = ({**around, "distance": 1}, {**around, "distance": 2}, {**around, "distance": 5, "q": "fiche"})
    for entered in ({}, {"theme": "manger"}, {"q": "fiche"}, {"depuis": 7}, {"cote": "need"}, *circles):
        asked = search.build_filter(place, **entered, zone="4.6,45.4,5.3,46.0")
        total = pagination.get_page(asked).total
        for zoom in (None, 6, 12, 18):
            found = clusters.list_clusters(asked, zoom)
            assert sum(cluster.count for cluster in found) == total
            assert len(found) <= 256
            for cluster in found:
                assert cluster.box.south <= cluster.lat <= cluster.box.north
                assert cluster.box.west <= cluster.lon <= cluster.box.east
                assert (cluster.row is not None) == (cluster.count == 1)


def test_a_lone_fiche_on_the_map_shows_its_name() -> None:
    row = search.published(title="Seule", lat=HERE[0], lon=HERE[1])
    [cluster] = clusters.list_clusters(search.build_filter(contributions.commune()))
    assert cluster.row is not None
    assert (cluster.row.reference, cluster.count, cluster.is_more) == (row.reference, 1, False)
    assert tiles.distance_metres(cluster.lat, cluster.lon, *HERE) < 5


def test_a_crowded_place_is_read_in_bounded_steps(
    spread: dict[str, tuple[float, float]], monkeypatch: pytest.MonkeyPatch
) -> None:
    from boucle.commons.search.lists import sorting

    monkeypatch.setattr(sorting, "MAX_CIRCLE_ROWS", 30)
    asked = search.build_filter(contributions.commune(), lat=HERE[0], lon=HERE[1])
    assert is_nearest_first([row.title for row in pagination.get_page(asked).rows], spread)


def test_an_empty_territory_has_an_empty_map() -> None:
    assert clusters.list_clusters(search.build_filter(contributions.commune())) == []


@pytest.mark.parametrize("seed", range(20))
def test_masked_tiles_compare_like_columns_and_rows(seed: int) -> None:
    chance = random.Random(seed)
    lats, lons = sorted(chance.uniform(-80, 80) for _ in "ab"), sorted(chance.uniform(-179, 179) for _ in "ab")
    left, right, top, bottom = engine.compute_box_masks(tiles.Box(lats[0], lons[0], lats[1], lons[1]))
    for _ in range(200):
        lat, lon = chance.uniform(-85, 85), chance.uniform(-180, 180)
        tile = tiles.encode(lat, lon)
        is_inside = left <= tile & engine.COLUMN_MASK <= right and top <= tile & engine.ROW_MASK <= bottom
        expected: Any = lats[0] <= lat <= lats[1] and lons[0] <= lon <= lons[1]
        assert is_inside == expected
