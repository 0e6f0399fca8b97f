"""The town's own layers, which any map can show. The packages that own them register their finders."""

from collections.abc import Callable, Iterable
from typing import Any, NamedTuple

from boucle.foundation.territories.models import Territory


class Area(NamedTuple):
    name: str
    kind: str
    geometry: dict[str, Any]  # GeoJSON: polygons, lines or points


Place = tuple[str, str, tuple[float, float]]  # name, kind, (latitude, longitude)

# Each takes a territory and whether the reader is on its staff. For anybody else, it returns only what is public.
ZONE_FINDERS: list[Callable[[Territory, bool], Iterable[Area]]] = []
PLACE_FINDERS: list[Callable[[Territory, bool], Iterable[Place]]] = []
