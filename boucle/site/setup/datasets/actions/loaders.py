"""Import map data (borders, risks, addresses or streets) from files.

Only the communes that this site serves are imported. A failed import changes nothing.
"""

from collections.abc import Callable, Iterator, Sequence
from pathlib import Path
from typing import Any

from django.db import transaction
from django.utils.translation import gettext as _

from boucle.before.town.importing import risk_import
from boucle.foundation.core import isolation
from boucle.foundation.files.engine import geojson
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.territories import actions as territories_actions
from boucle.foundation.territories.addresses import actions as addresses_actions
from boucle.foundation.territories.addresses.files import AddressFileError
from boucle.foundation.territories.basemap import extract, loader
from boucle.foundation.territories.enums import Dataset
from boucle.foundation.territories.models import KnownRisk
from boucle.site.setup.datasets.queries import UPLOAD_FORMATS, select_communes

MAX_JSON_BYTES = 100_000_000  # JSON files are parsed in memory
OVERPASS_ERROR = b"<remark> runtime error"  # Overpass appends this to an incomplete response, but still returns 200

Progress = Callable[[str], None]


def load(*, dataset: Dataset, paths: Sequence[Path], on_progress: Progress) -> str:
    """Import the files and return a summary for the user. Raise NotAllowedError if they cannot be imported."""
    try:
        return LOADERS[dataset](paths, on_progress)
    except (addresses_actions.NoKnownCommuneError, loader.OutsideTerritoryError) as error:
        raise _build_no_commune_error() from error
    except isolation.IsolationError as error:
        raise NotAllowedError(_(error.message)) from error
    except (AddressFileError, extract.InvalidExtractError, ValueError, KeyError, TypeError, RecursionError) as error:
        message = _("The file is incomplete or in another format. Expected: %(formats)s.")
        raise NotAllowedError(message % {"formats": UPLOAD_FORMATS[dataset]}) from error


def _build_no_commune_error() -> NotAllowedError:
    return NotAllowedError(_("The file has nothing about the communes of this site."))


def _check_json_size(path: Path) -> None:
    if path.stat().st_size > MAX_JSON_BYTES:
        raise NotAllowedError(_("The file is larger than %(size)d MB.") % {"size": MAX_JSON_BYTES // 10**6})


def _load_borders(paths: Sequence[Path], on_progress: Progress) -> str:
    features = [feature for path in paths for feature in _list_features(path)]
    ids = set(select_communes().values_list("pk", flat=True))
    report = territories_actions.import_outlines(features=features, only_ids=ids)
    if not report.drawn:
        raise _build_no_commune_error()
    return _format_coverage(len(report.drawn))


def _list_features(path: Path) -> list[dict[str, Any]]:
    _check_json_size(path)
    features = list(geojson.read_features(path))
    for feature in features:
        properties = feature["properties"]
        if code := properties.get("mun_code"):  # Opendatasoft's NIS code, sometimes in a list
            properties["code_nis"] = code[0] if isinstance(code, list) else code
    return features


def _load_risks(paths: Sequence[Path], on_progress: Progress) -> str:
    ids = dict(select_communes().values_list("code", "pk"))
    risks = {
        (commune, code): KnownRisk(territory_id=ids[commune], code=code[:20], label=label[:160], hazard=hazard)
        for path in paths
        for commune, code, label, hazard in _iter_risks(path)
        if commune in ids and hazard
    }
    if not risks:
        raise _build_no_commune_error()
    commune_ids = {risk.territory_id for risk in risks.values()}
    with transaction.atomic():
        KnownRisk.objects.filter(territory__in=commune_ids).delete()
        KnownRisk.objects.bulk_create(risks.values())
    return _format_coverage(len(commune_ids))


def _iter_risks(path: Path) -> Iterator[tuple[str, str, str, str]]:
    """Yield (INSEE code, risk code, label, hazard) from a response of Géorisques or from its national CSV file."""
    with path.open("rb") as file:
        if not file.peek(1).startswith(b"{"):
            yield from ((row.commune, row.code, row.label, row.hazard) for row in risk_import.parse_gaspar_file(file))
            return
        _check_json_size(path)
        content = isolation.MAP_DATA.run(geojson.load_json, file)
    for commune in content["data"]:
        for risk in commune["risques_detail"]:
            code = str(risk["num_risque"])
            yield commune["code_insee"], code, *risk_import.resolve_risk_code(code, risk["libelle_risque_long"])


def _format_coverage(count: int) -> str:
    return _("Communes covered: %(count)d of %(total)d.") % {"count": count, "total": select_communes().count()}


def _load_addresses(paths: Sequence[Path], on_progress: Progress) -> str:
    report = addresses_actions.load_addresses(
        paths=paths,
        on_progress=lambda count: on_progress(_("%(count)d addresses read…") % {"count": count}),
        only_ids=set(select_communes().values_list("pk", flat=True)),
    )
    summary = _("Addresses: %(addresses)d. Streets: %(streets)d.") % vars(report)
    return f"{summary} {_format_coverage(report.communes)}"


def _load_streets(paths: Sequence[Path], on_progress: Progress) -> str:
    def report(step: str, done: int, whole: int) -> None:
        if step == "read":
            on_progress(_("Reading: %(done)d objects") % {"done": done})
        else:
            on_progress(_("Drawing: %(share)d %%") % {"share": 100 * done // whole})

    with paths[0].open("rb") as file:
        file.seek(max(0, paths[0].stat().st_size - 1000))
        if OVERPASS_ERROR in file.read():
            raise NotAllowedError(_("The publisher is overloaded. Try again later, or upload a file."))
    loader.load_basemap(paths[0], report)
    return _("Maps show streets")


LOADERS = {
    Dataset.BORDERS: _load_borders,
    Dataset.RISKS: _load_risks,
    Dataset.ADDRESSES: _load_addresses,
    Dataset.STREETS: _load_streets,
}
