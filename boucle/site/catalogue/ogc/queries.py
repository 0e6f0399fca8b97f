"""Look up OGC collections and their features. A collection is one map layer of one territory."""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from typing import Any

from boucle.commons.opendata.datasets import engine
from boucle.commons.opendata.datasets.engine import Dataset, Layer, Period, Row, Selection
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.models import Territory
from boucle.site.catalogue.queries import datasets


@dataclass(frozen=True)
class Collection:
    territory: Territory
    dataset: Dataset
    layer: Layer

    @property
    def id(self) -> str:
        return f"{self.territory.slug}.{self.layer.key}"


def list_collections(territory: Territory) -> list[Collection]:
    return [Collection(territory, each, layer) for each in datasets.get_datasets().values() for layer in each.layers]


def find_collection(identifier: str) -> Collection | None:
    territory = territories_queries.find_by_slug(identifier.partition(".")[0])
    candidates = list_collections(territory) if territory and territory.is_open else []
    return next((each for each in candidates if each.id == identifier), None)


def iter_features(
    collection: Collection, selection: Selection, period: Period = (None, None)
) -> Iterator[tuple[Row, Mapping[str, Any] | None]]:
    """Yield the matching rows with their geometry. Point layers also include the rows that have no location."""
    dimension = collection.layer.dimension
    for row in collection.dataset.read(collection.territory, selection):
        geometry = engine.get_geometry(row, dimension)
        is_in_layer = geometry is not None or dimension == 0
        is_in_box = selection.box is None or engine.is_in_box(geometry, selection.box)
        if is_in_layer and is_in_box and (period == (None, None) or engine.periods_overlap(row.period, period)):
            yield row, geometry
