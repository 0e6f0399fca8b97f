"""Report, for each public dataset, whether it is loaded or being loaded."""

from dataclasses import dataclass
from datetime import timedelta
from typing import Any

from django.db.models import QuerySet

from boucle.before.town.models import Disaster, Finding
from boucle.foundation.core import clock
from boucle.foundation.core.counts import exist_together
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.basemap.tile_source import get_tile_config
from boucle.foundation.territories.enums import Dataset, Level, LoadStatus
from boucle.foundation.territories.models import DatasetLoad, KnownRisk, Outline, Street, Territory
from boucle.site.setup.datasets.publishers import UPLOAD_FORMATS, Publisher, list_publishers

INTERRUPTED_AFTER = timedelta(minutes=10)  # a load that makes no progress for this long counts as interrupted
MAX_REVIEWED_COMMUNES = 60
SUGGESTING = (Dataset.SERVICES, Dataset.SCHOOLS, Dataset.FLOODS, Dataset.PLACES)


@dataclass(frozen=True)
class DatasetState:
    dataset: Dataset
    publishers: list[Publisher]
    is_present: bool
    load: DatasetLoad | None

    @property
    def formats(self) -> str:
        return UPLOAD_FORMATS[self.dataset]

    @property
    def publisher(self) -> str:
        return ", ".join(each.name for each in self.publishers)

    @property
    def is_settled(self) -> bool:
        """A village may have no school, and most have no flood map."""
        is_empty = self.load is not None and self.load.status == LoadStatus.EMPTY and not self.load.upload
        return self.is_present or is_empty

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
    """Return the state of each dataset that somebody publishes for the site's communes."""
    communes = select_communes()
    loads = DatasetLoad.objects.in_bulk()
    tables: dict[Dataset, QuerySet[Any]] = {
        Dataset.BORDERS: Outline.objects.filter(territory__in=communes),
        Dataset.RISKS: KnownRisk.objects.filter(territory__in=communes),
        Dataset.ADDRESSES: Street.objects.filter(territory__in=communes),
        Dataset.DISASTERS: Disaster.objects.all(),
        **{each: Finding.objects.filter(dataset=each) for each in SUGGESTING},
    }
    present = dict(zip(tables, exist_together(list(tables.values())), strict=True))
    present[Dataset.STREETS] = bool(get_tile_config()["tiles"])
    served = list(communes.only("code", "country"))
    states = (DatasetState(each, list_publishers(each, served), present[each], loads.get(each)) for each in Dataset)
    return [state for state in states if state.publishers]


def list_communes_to_review() -> list[Territory]:
    """Return the communes that have findings, or may soon have."""
    is_loading = DatasetLoad.objects.filter(status__in=(LoadStatus.QUEUED, LoadStatus.RUNNING)).exists()
    communes = select_communes() if is_loading else select_communes().filter(pk__in=Finding.objects.values("town"))
    return list(communes[:MAX_REVIEWED_COMMUNES])
