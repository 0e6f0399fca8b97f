"""Report, for each public dataset, whether it is loaded or being loaded."""

from dataclasses import dataclass
from datetime import timedelta
from functools import cached_property
from typing import Any

from django.db.models import QuerySet

from boucle.before.town.exposure import queries as exposure_queries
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
SUGGESTING = (Dataset.SERVICES, Dataset.SCHOOLS, Dataset.FLOODS, Dataset.PLANS, Dataset.PLACES)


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

    @cached_property
    def zoning_towns(self) -> list[Territory]:
        """Those in whose zone form the uploaded file can be opened, if it was handed over."""
        if self.load is None or not exposure_queries.get_file_path(self.load.upload).exists():
            return []
        communes = list(select_communes(self.load.commune)[: MAX_REVIEWED_COMMUNES + 1])
        if len(communes) > MAX_REVIEWED_COMMUNES:
            return list(territories_queries.list_open_territories())
        return communes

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


def select_communes(only: Territory | None = None) -> QuerySet[Territory]:
    if only:
        return Territory.objects.filter(pk=only.pk)
    opened = list(territories_queries.list_open_territories().values_list("pk", flat=True))
    return Territory.objects.filter(territories_queries.match_within(opened, "pk"), level=Level.COMMUNE)


def list_states(commune: Territory | None = None) -> list[DatasetState]:
    """Return the state of each dataset that somebody publishes for the site's communes, or for one.

    The street map is one file for the whole site, so a commune is not offered it.
    """
    communes = select_communes(commune)
    loads = {each.dataset: each for each in DatasetLoad.objects.filter(commune=commune)}
    served = list(communes.only("code", "country"))
    # What one commune loaded for itself is still missing for the others.
    own = DatasetLoad.objects.filter(status=LoadStatus.DONE).exclude(commune=None).values("commune")
    counted = dict.fromkeys(Dataset, communes)
    done = {name for name, load in loads.items() if load.status == LoadStatus.DONE}
    if len(served) > 1:
        counted |= {each: communes.exclude(pk__in=own.filter(dataset=each)) for each in Dataset if each not in done}
    tables: dict[Dataset, QuerySet[Any]] = {
        Dataset.BORDERS: Outline.objects.filter(territory__in=counted[Dataset.BORDERS]),
        Dataset.RISKS: KnownRisk.objects.filter(territory__in=counted[Dataset.RISKS]),
        Dataset.ADDRESSES: Street.objects.filter(territory__in=counted[Dataset.ADDRESSES]),
        Dataset.DISASTERS: Disaster.objects.filter(town__in=counted[Dataset.DISASTERS]),
        **{each: Finding.objects.filter(dataset=each, town__in=counted[each]) for each in SUGGESTING},
    }
    present = dict(zip(tables, exist_together(list(tables.values())), strict=True))
    present[Dataset.STREETS] = bool(get_tile_config()["tiles"])
    offered = [each for each in Dataset if commune is None or each != Dataset.STREETS]
    states = (DatasetState(each, list_publishers(each, served), present[each], loads.get(each)) for each in offered)
    return [state for state in states if state.publishers]


def list_communes_to_review(only: Territory | None) -> list[Territory]:
    """Return the communes that have findings, or may soon have."""
    is_loading = DatasetLoad.objects.filter(commune=only, status__in=(LoadStatus.QUEUED, LoadStatus.RUNNING)).exists()
    served = select_communes(only)
    communes = served if is_loading else served.filter(pk__in=Finding.objects.values("town"))
    return list(communes[:MAX_REVIEWED_COMMUNES])
