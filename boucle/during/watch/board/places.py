"""A room's located items, for the dashboard map and the list beside it, in the same order."""

from dataclasses import dataclass
from typing import Any

from django.db.models import Case, Exists, F, OuterRef, Q, When
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.commons.maps.queries import background
from boucle.commons.maps.queries.background import Background, Point
from boucle.during.exchange.board import queries as board_queries
from boucle.during.watch.enums import MessageCategory, Topic, VerificationLevel
from boucle.during.watch.models import Notice, Room
from boucle.during.watch.signals import queue
from boucle.foundation.lifecycle import registry
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.tasks.models import Task
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.engine import outlines
from boucle.foundation.territories.models import Territory

WIDTH, HEIGHT = 480, 400
MAX_SIGNALS, MAX_HELP_POINTS = 40, 300
MARKER_SPACING = 24  # in map units


@dataclass(frozen=True)
class Place:
    """A located item. `shape` is road, signal, task or need; each has its own symbol in the legend."""

    shape: str
    what: Any
    title: str
    address: str
    lat: float
    lon: float


@dataclass(frozen=True)
class Marker:
    number: int
    x: float
    y: float
    place: Place


@dataclass(frozen=True)
class Map:
    width: int
    height: int
    ground: Background
    marks: list[Marker]
    help: list[Point]


def list_places(room: Room, needs: list[board_queries.Shortage]) -> list[Place]:
    return [*_list_signal_places(room), *_list_task_places(room), *_list_need_places(room, needs)]


def _list_signal_places(room: Room) -> list[Place]:
    closed = Q(topic=Topic.ROAD, rung=VerificationLevel.CONFIRMED)
    is_published = Exists(Notice.objects.published().filter(signal=OuterRef("pk")))
    # A confirmed road signal stays on the map while its notice is public, even if its signal has ended.
    waiting = room.signals.filter(Q(ended_at=None) | (closed & is_published), merged_into=None, lat__isnull=False)
    shown = waiting.exclude(Q(rung=VerificationLevel.DENIED) | Q(reading=MessageCategory.NOISE, is_sorted=True))
    shown = shown.order_by(Case(When(closed, then=0), default=1), *queue.ORDER)
    places = []
    for signal in shown[:MAX_SIGNALS]:
        assert signal.lat is not None and signal.lon is not None
        is_road = signal.topic == Topic.ROAD and signal.rung == VerificationLevel.CONFIRMED
        shape, what = ("road", signal.get_topic_display()) if is_road else ("signal", signal.get_rung_display())
        url = reverse("watch:signal", args=[room.pk, signal.pk])
        places.append(Place(shape, what, signal.title, url, signal.lat, signal.lon))
    return places


def _list_task_places(room: Room) -> list[Place]:
    placed = Task.objects.open().filter(situation=room.situation, signals__merged_into=None, signals__lat__isnull=False)
    rows = placed.values_list("uid", "title", "signals__lat", "signals__lon")[:MAX_SIGNALS]
    return [
        Place("task", _("open task"), title, reverse("tasks:task", args=[uid]), lat, lon)
        for uid, title, lat, lon in rows
        if lat is not None and lon is not None
    ]


def _list_need_places(room: Room, shortages: list[board_queries.Shortage]) -> list[Place]:
    """Return the waiting needs by commune: exact locations must not appear on a wall display."""
    names = {shortage.commune for shortage in shortages}
    commune_by_name = {
        each.name: each for each in Territory.objects.filter(name__in=names, outward__outside=room.situation.territory)
    }
    places = []
    for shortage in shortages:
        commune = commune_by_name.get(shortage.commune)
        if commune is not None and commune.lat is not None and commune.lon is not None:
            title = f"{shortage.theme}, {shortage.commune} ({shortage.needs})"
            places.append(Place("need", _("needs"), title, shortage.address, commune.lat, commune.lon))
    return places


def list_published_coordinates(room: Room) -> list[Point]:
    rows = Contribution.objects.filter(situation=room.situation, state=State.PUBLISHED, lat__isnull=False)
    open_rows = rows.exclude(registry.match_hidden()).exclude(kind="notice").order_by(F("verified_at").desc(), "-pk")
    points = open_rows.values_list("lat", "lon")[:MAX_HELP_POINTS]
    return [(lat, lon) for lat, lon in points if lat is not None and lon is not None]


def build_map(territory: Territory, places: list[Place], help_points: list[Point]) -> Map | None:
    """Build the map, shifting overlapping markers apart; None if there is nothing to draw.

    `help_points` are drawn small, under the markers.
    """
    communes = background.list_largest_communes(territory)
    box = territories_queries.get_outlines_box(communes)
    points = [(place.lat, place.lon) for place in places]
    centres = [(each.lat, each.lon) for each in communes if each.lat is not None and each.lon is not None]
    if box is None and not points:
        return None
    box = box or background.compute_padded_box([*points, *centres])
    view = outlines.fit_viewport(box, WIDTH, HEIGHT)
    markers: list[Marker] = []
    for number, (place, (x, y)) in enumerate(zip(places, background.project_points(view, points), strict=True), 1):
        if not (0 <= x <= WIDTH and 0 <= y <= HEIGHT):
            continue
        x, y = min(max(x, MARKER_SPACING), WIDTH - MARKER_SPACING), min(max(y, MARKER_SPACING), HEIGHT - MARKER_SPACING)
        while any(abs(x - other.x) < MARKER_SPACING and abs(y - other.y) < MARKER_SPACING for other in markers):
            x, y = (
                (x + MARKER_SPACING, y)
                if x + MARKER_SPACING < WIDTH - MARKER_SPACING
                else (float(MARKER_SPACING), y - MARKER_SPACING)
            )
        markers.append(Marker(number, round(x, 1), round(y, 1), place))
    return Map(
        WIDTH,
        HEIGHT,
        background.build_background(territory, box, WIDTH, HEIGHT),
        markers,
        background.project_points(view, help_points),
    )
