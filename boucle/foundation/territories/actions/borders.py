"""Import borders from GeoJSON."""

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from django.db import transaction

from boucle.foundation.core import text
from boucle.foundation.territories.actions import administration
from boucle.foundation.territories.engine import names, outlines
from boucle.foundation.territories.enums import Level
from boucle.foundation.territories.models import Outline, PostalName, Territory

# Property names used by public border files.
FRENCH_CODE_KEYS = ("code_insee", "insee_com", "insee", "codgeo", "code", "siren_epci", "siren")
BELGIAN_CODE_KEYS = ("code_nis", "nis", "nis_code", "nsi", "refnis", "cd_munty_refnis")
NAME_KEYS = ("nom", "name", "nom_com", "nom_fr", "libelle")


@dataclass(frozen=True)
class OutlineReport:
    drawn: tuple[str, ...]  # the labels of the features whose border was saved
    repaired: tuple[str, ...]  # the territories in `drawn` whose geometry had to be repaired
    unknown: tuple[str, ...]  # no territory has this code or name
    refused: tuple[str, ...]  # not a polygon in valid coordinates
    doubled: tuple[str, ...]  # duplicates; the first border wins


@transaction.atomic
def import_outlines(*, features: Sequence[Mapping[str, Any]], only_ids: Collection[int] | None = None) -> OutlineReport:
    """Repair, simplify and save the border of each feature that matches a territory."""
    matched = _match_features(features)
    territories = {number: pk for number, pk in matched.items() if only_ids is None or pk in only_ids}
    shapes: dict[int, outlines.Border] = {}
    outcomes: dict[str, list[str]] = {"drawn": [], "repaired": [], "unknown": [], "refused": [], "doubled": []}
    for number, feature in enumerate(features):
        outcome = _collect_border(feature, territories.get(number), shapes)
        outcomes[outcome].append(_format_label(feature, number))
        if outcome == "drawn" and shapes[territories[number]].was_repaired:
            outcomes["repaired"].append(_format_label(feature, number))
    _save_outlines(shapes)
    return OutlineReport(**{outcome: tuple(labels) for outcome, labels in outcomes.items()})


def _collect_border(feature: Mapping[str, Any], territory_id: int | None, shapes: dict[int, outlines.Border]) -> str:
    if territory_id is None:
        return "unknown"
    if territory_id in shapes:
        return "doubled"
    try:
        shapes[territory_id] = outlines.parse_border(feature.get("geometry"))
    except outlines.InvalidGeometryError:
        return "refused"
    return "drawn"


def _save_outlines(shapes: dict[int, outlines.Border]) -> None:
    simplified = outlines.simplify_borders([border.shape for border in shapes.values()])
    rows = [_build_outline(territory_id, shape) for territory_id, shape in zip(shapes, simplified, strict=True)]
    Outline.objects.filter(territory__in=list(shapes)).delete()
    Outline.objects.bulk_create(rows, batch_size=200)
    administration.bump_revisions(territory_ids=list(shapes))


def _build_outline(territory_id: int, shape: Any) -> Outline:
    geometry = outlines.to_geojson(shape)
    return Outline(territory_id=territory_id, geometry=geometry, **outlines.compute_box(geometry)._asdict())


def _match_features(features: Sequence[Mapping[str, Any]]) -> dict[int, int]:
    """Map each feature's index to a territory id. A feature is matched by its code or, if it has none, by name."""
    wanted = {number: _list_candidate_codes(_get_properties(feature)) for number, feature in enumerate(features)}
    known = dict(Territory.objects.values_list("code", "pk").filter(code__in=set().union(*wanted.values())))
    found = {
        number: next(known[code] for code in tried if code in known)
        for number, tried in wanted.items()
        if any(code in known for code in tried)
    }
    nameless = {
        number: names.fold(str(_get_first_value(_get_properties(feature), NAME_KEYS)))
        for number, feature in enumerate(features)
        if number not in found and not wanted[number]
    }
    by_name = _map_unique_names(set(nameless.values()))
    return found | {number: by_name[name] for number, name in nameless.items() if name in by_name}


def _get_properties(feature: Mapping[str, Any]) -> dict[str, Any]:
    props = feature.get("properties")
    return {str(key).lower(): value for key, value in props.items()} if isinstance(props, Mapping) else {}


def _list_candidate_codes(props: Mapping[str, Any]) -> list[str]:
    belgian = _get_first_value(props, BELGIAN_CODE_KEYS)
    french = _get_first_value(props, FRENCH_CODE_KEYS)
    if belgian:
        tried = [f"BE-{belgian}"]
    elif french:
        tried = [french, f"FR-{french}"]
    else:
        tried = []
    return [code for code in tried if code.isascii() and code.isprintable()]


def _get_first_value(props: Mapping[str, Any], keys: Iterable[str]) -> str:
    return next((str(props[key]).strip() for key in keys if props.get(key) not in (None, "")), "")


def _map_unique_names(folded: set[str]) -> dict[str, int]:
    postal_names = PostalName.objects.filter(folded__in=folded - {""}, territory__level=Level.COMMUNE)
    owners: dict[str, set[int]] = {}
    for name, territory_id in postal_names.values_list("folded", "territory_id"):
        owners.setdefault(name, set()).add(territory_id)
    return {name: next(iter(ids)) for name, ids in owners.items() if len(ids) == 1}


def _format_label(feature: Mapping[str, Any], number: int) -> str:
    props = _get_properties(feature)
    joined = " ".join(
        filter(
            None, [_get_first_value(props, (*BELGIAN_CODE_KEYS, *FRENCH_CODE_KEYS)), _get_first_value(props, NAME_KEYS)]
        )
    )
    return text.clean_line(joined.encode("utf-8", "replace").decode())[:80] or f"#{number + 1}"
