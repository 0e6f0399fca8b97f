"""Load a dataset from files, downloaded or uploaded.

Only the communes that this site serves are loaded. A failed load changes nothing, and an empty one removes nothing.
"""

from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import Any
from zipfile import BadZipFile

import shapely
from django.db import transaction
from django.utils.translation import gettext as _

from boucle.before.town.exposure import actions as exposure_actions
from boucle.before.town.findings import actions as findings_actions
from boucle.before.town.findings.engine import Found
from boucle.foundation import files
from boucle.foundation.core import formatting, isolation
from boucle.foundation.core.errors import NotAllowedError, TranslatableError
from boucle.foundation.files.engine import geojson, layers
from boucle.foundation.territories import actions as territories_actions
from boucle.foundation.territories.addresses import actions as addresses_actions
from boucle.foundation.territories.addresses.files import AddressFileError
from boucle.foundation.territories.basemap import loader
from boucle.foundation.territories.enums import Dataset
from boucle.foundation.territories.models import KnownRisk, Outline, Territory
from boucle.site.setup.datasets import publishers, queries
from boucle.site.setup.datasets.readers import directories, floods, gaspar, openstreetmap, rows
from boucle.site.setup.datasets.readers.communes import Communes

FORMAT_ERRORS = (
    AddressFileError,
    AttributeError,
    BadZipFile,
    KeyError,
    RecursionError,
    TranslatableError,
    TypeError,
    ValueError,
    files.UnreadableFileError,
)


class NothingFoundError(Exception):
    """The files are sound, but say nothing of the site's communes."""


@dataclass(frozen=True)
class Delivery:
    dataset: Dataset
    paths: Sequence[Path]
    communes: Communes
    is_download: bool
    on_progress: Callable[[str], None]

    @property
    def commune_ids(self) -> set[int]:
        return {each.pk for each in self.communes.all}

    def iter_rows(self, member: str = "") -> Iterator[rows.Row]:
        return (row for path in self.paths for row in rows.iter_rows(path, member))


@contextmanager
def explain_errors(dataset: Dataset, *, is_download: bool) -> Iterator[None]:
    """Turn what a reader raises into NothingFoundError, or into NotAllowedError with a message for the user."""
    try:
        yield
    except NotAllowedError:
        raise
    except (addresses_actions.NoKnownCommuneError, loader.OutsideTerritoryError) as error:
        raise NothingFoundError from error
    except addresses_actions.LostStreetsError as error:
        raise NotAllowedError(str(error)) from error
    except FORMAT_ERRORS as error:
        raise NotAllowedError(_describe_error(error, dataset, is_download=is_download)) from error


def _describe_error(error: Exception, dataset: Dataset, *, is_download: bool) -> str:
    if isinstance(error, isolation.IsolationError) and error.code != "failed":
        return _(error.message)
    if isinstance(error, files.UnreadableFileError) and error.code in ("heavy", "memory", "long"):
        return _(isolation.ERROR_MESSAGES["limit"])
    if is_download:
        return _("The service’s answer is incomplete, or its format has changed. Try again later, or upload a file.")
    if isinstance(error, TranslatableError) and error.message == layers.NOT_SHAPEFILE:
        return _(error.message)
    message = _("The file is incomplete or in another format. Expected: %(formats)s.")
    return message % {"formats": publishers.UPLOAD_FORMATS[dataset]}


def load(delivery: Delivery) -> str:
    """Return a summary for the user. Call it under `explain_errors`."""
    if delivery.dataset in (Dataset.FLOODS, Dataset.PLANS) and not delivery.is_download:
        floods.check_upload(delivery.paths[0], delivery.dataset)
    return LOADERS[delivery.dataset](delivery)


def _add_coverage(summary: str, count: int, delivery: Delivery) -> str:
    if not count:
        raise NothingFoundError
    total = len(delivery.communes.all)
    coverage = _("Communes covered: %(count)d of %(total)d.") % {"count": count, "total": total}
    return f"{summary} {coverage}".strip() if total > 1 else summary


def _summarize(commune_ids: Sequence[int], delivery: Delivery) -> str:
    """`commune_ids` has one item for each thing found."""
    summary = _("Found: %(count)s.") % formatting.format_integers(count=len(commune_ids))
    return _add_coverage(summary, len(set(commune_ids)), delivery)


def _load_borders(delivery: Delivery) -> str:
    features = [feature for path in delivery.paths for feature in _iter_borders(path)]
    with transaction.atomic():
        report = territories_actions.import_outlines(features=features, only_ids=delivery.commune_ids)
        if report.drawn and not delivery.is_download:
            _check_neighbours(delivery.commune_ids)
    return _add_coverage("", len(report.drawn), delivery)


def _check_neighbours(commune_ids: set[int]) -> None:
    """A border decides which commune receives a report, so a commune's own file must not take in another."""
    others = queries.select_communes().exclude(pk__in=commune_ids).exclude(lat=None).values_list("name", "lon", "lat")
    for outline in Outline.objects.filter(territory__in=commune_ids) if others else ():
        border = shapely.geometry.shape(outline.geometry)
        if names := [name for name, *centre in others if border.contains(shapely.Point(centre))]:
            raise NotAllowedError(_("This border takes in another commune: %(name)s.") % {"name": names[0]})


def _iter_borders(path: Path) -> Iterator[dict[str, Any]]:
    if path.stat().st_size > geojson.MAX_JSON_BYTES:
        raise isolation.IsolationError("limit")
    for feature in geojson.read_features(path):
        properties = feature["properties"]
        if code := properties.get("mun_code"):  # Opendatasoft's NIS code, sometimes in a list
            properties["code_nis"] = code[0] if isinstance(code, list) else code
        yield feature


def _load_risks(delivery: Delivery) -> str:
    found = gaspar.iter_risks(delivery.iter_rows("risq_gaspar"), delivery.communes)
    risks = list({(each.territory_id, each.code): each for each in found}.values())
    commune_ids = [each.territory_id for each in risks]
    with transaction.atomic():
        KnownRisk.objects.filter(territory__in=set(commune_ids)).delete()
        KnownRisk.objects.bulk_create(risks)
    return _summarize(commune_ids, delivery)


def _load_disasters(delivery: Delivery) -> str:
    found = gaspar.iter_disasters(delivery.iter_rows("catnat"), delivery.communes)
    return _summarize([each.town_id for each in exposure_actions.add_disasters(found)], delivery)


def _store(found: Iterable[tuple[Territory, Found]], delivery: Delivery) -> str:
    by_town: defaultdict[Territory, dict[str, Found]] = defaultdict(dict)
    for town, each in found:
        is_part_of_zone = each.geometry and not delivery.is_download
        by_town[town].setdefault(each.key, floods.add_earlier_area(town, each) if is_part_of_zone else each)
    with transaction.atomic():
        for town, own in by_town.items():
            findings_actions.store_findings(
                town=town, dataset=delivery.dataset, found=list(own.values()), is_complete=delivery.is_download
            )
    return _summarize([town.pk for town, own in by_town.items() for _key in own], delivery)


def _load_services(delivery: Delivery) -> str:
    return _store(directories.iter_services(delivery.iter_rows(), delivery.communes), delivery)


def _load_schools(delivery: Delivery) -> str:
    return _store(directories.iter_schools(delivery.iter_rows(), delivery.communes), delivery)


def _load_floods(delivery: Delivery) -> str:
    return _store(floods.iter_zones(delivery.paths, delivery.communes), delivery)


def _load_plans(delivery: Delivery) -> str:
    return _store(floods.iter_plans(delivery.paths, delivery.communes), delivery)


def _load_places(delivery: Delivery) -> str:
    return _store(openstreetmap.iter_places(delivery.paths[0], delivery.communes), delivery)


def _load_addresses(delivery: Delivery) -> str:
    report = addresses_actions.load_addresses(
        paths=delivery.paths,
        on_progress=lambda count: delivery.on_progress(_("%(count)d addresses read…") % {"count": count}),
        only_ids=delivery.commune_ids,
        on_refresh=delivery.on_progress,
    )
    summary = _("Addresses: %(addresses)d. Streets: %(streets)d.") % vars(report)
    return f"{_add_coverage(summary, report.communes, delivery)} {report.describe_lost()}".strip()


def _load_streets(delivery: Delivery) -> str:
    def report(step: str, done: int, whole: int) -> None:
        if step == "read":
            delivery.on_progress(_("Reading: %(done)d objects") % {"done": done})
        else:
            delivery.on_progress(_("Drawing: %(share)d %%") % {"share": 100 * done // whole})

    loader.load_basemap(delivery.paths[0], report)
    return _("Maps show streets")


LOADERS = {
    Dataset.BORDERS: _load_borders,
    Dataset.RISKS: _load_risks,
    Dataset.DISASTERS: _load_disasters,
    Dataset.SERVICES: _load_services,
    Dataset.SCHOOLS: _load_schools,
    Dataset.ADDRESSES: _load_addresses,
    Dataset.FLOODS: _load_floods,
    Dataset.PLANS: _load_plans,
    Dataset.PLACES: _load_places,
    Dataset.STREETS: _load_streets,
}
