"""Report, for each map dataset (borders, risks, addresses, streets), whether it is loaded or being loaded."""

from dataclasses import dataclass
from datetime import timedelta

from django.db.models import QuerySet

from boucle.foundation.core import clock
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.basemap.tile_source import get_tile_config
from boucle.foundation.territories.enums import Dataset, Level, LoadStatus
from boucle.foundation.territories.models import DatasetLoad, KnownRisk, Outline, Street, Territory
from boucle.site.setup.datasets import publishers

INTERRUPTED_AFTER = timedelta(minutes=10)  # a load that makes no progress for this long counts as interrupted
UPLOAD_FORMATS = {
    Dataset.BORDERS: "GeoJSON",
    Dataset.RISKS: "GASPAR (risq_gaspar.csv)",
    Dataset.ADDRESSES: "adresses-NN.csv.gz, openaddress-be….zip",
    Dataset.STREETS: ".osm.pbf, .osm, GeoJSON",
}


@dataclass(frozen=True)
class DatasetState:
    dataset: Dataset
    publisher: str
    is_present: bool
    load: DatasetLoad | None

    @property
    def formats(self) -> str:
        return UPLOAD_FORMATS[self.dataset]

    @property
    def is_interrupted(self) -> bool:
        return self.load is not None and is_interrupted(self.load)

    @property
    def is_busy(self) -> bool:
        return self.load is not None and is_busy(self.load)


def is_interrupted(load: DatasetLoad) -> bool:
    return load.status == LoadStatus.RUNNING and clock.now() - load.updated_at > INTERRUPTED_AFTER


def is_busy(load: DatasetLoad) -> bool:
    return load.status in (LoadStatus.QUEUED, LoadStatus.RUNNING) and not is_interrupted(load)


def select_communes() -> QuerySet[Territory]:
    opened = list(territories_queries.list_open_territories().values_list("pk", flat=True))
    return Territory.objects.filter(territories_queries.match_within(opened, "pk"), level=Level.COMMUNE)


def list_states() -> list[DatasetState]:
    """Return the loading state of each dataset that is available for the countries of the open territories."""
    communes, loads = select_communes(), DatasetLoad.objects.in_bulk()
    countries = set(communes.order_by().values_list("country", flat=True).distinct())
    tables = {Dataset.BORDERS: Outline, Dataset.RISKS: KnownRisk, Dataset.ADDRESSES: Street}
    states = []
    for dataset in UPLOAD_FORMATS:
        names = {name for (each, country), name in publishers.NAMES.items() if each == dataset and country in countries}
        if dataset in tables:
            is_present = tables[dataset]._default_manager.filter(territory__in=communes).exists()
        else:
            is_present = bool(get_tile_config()["tiles"])
        if names:
            states.append(DatasetState(dataset, ", ".join(sorted(names)), is_present, loads.get(dataset)))
    return states
