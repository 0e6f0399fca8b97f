"""The library of typical services and dependency rules. Also previews what the rules would add."""

import functools
import json
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date
from pathlib import Path
from typing import Any

from django.utils.translation import gettext as _

from boucle.before.dominos.enums import Kind
from boucle.before.dominos.models import Dependency, Inventory, Service
from boucle.foundation.core import tiles

DATA_FILE = Path(__file__).resolve().parent.parent / "data" / "library.json"
MAX_SUPPLIER_DISTANCE_M = 20_000  # no street is fed from further away


@dataclass(frozen=True)
class Rule:
    code: str
    service: str  # `service` and `supplier` are service kinds
    supplier: str
    low: int
    likely: int
    high: int
    failure: float
    refill: int
    sentence: str  # in English; translated when shown
    source: str
    dated_on: date
    country: str = ""


@dataclass(frozen=True)
class Addition:
    """A dependency suggested by a library rule. `former` is the stored dependency that it would update, if any."""

    rule: Rule
    service: Service
    supplier: Service
    metres: float | None  # None unless the service and its supplier both have a position
    former: Dependency | None = None


@functools.cache
def _load_library() -> dict[str, Any]:
    library: dict[str, Any] = json.loads(DATA_FILE.read_text(encoding="utf-8"))
    return library


def list_rules(country: str = "") -> list[Rule]:
    """Return every rule, or those that suit a country: its own replace the general ones on the same kinds."""
    rules = [_parse_rule(rule) for rule in _load_library()["rules"]]
    own = {(rule.service, rule.supplier): country for rule in rules if rule.country == country}
    return [rule for rule in rules if not country or rule.country == own.get((rule.service, rule.supplier), "")]


def _parse_rule(data: dict[str, Any]) -> Rule:
    fields = {name: data[name] for name in Rule.__dataclass_fields__ if name in data}
    return Rule(**fields, dated_on=date.fromisoformat(data["date"]))


def get_typical_values(kind: str) -> dict[str, Any]:
    typical: dict[str, Any] = _load_library()["kinds"].get(kind, {})
    return typical


def preview_rules(inventory: Inventory, chosen: Sequence[Rule]) -> list[Addition]:
    """Return the dependencies that the chosen library rules would create or update, without saving them.

    A service that already has a supplier of the rule's kind gets no new dependency. A dependency that an older version
    of the rule added is updated.
    """
    services = list(inventory.services.select_related("place"))
    by_kind: dict[str, list[Service]] = {}
    for candidate in services:
        by_kind.setdefault(candidate.kind, []).append(candidate)
    kinds = {service.pk: service.kind for service in services}
    dependencies = list(Dependency.objects.filter(service__inventory=inventory).select_related("supplier", "service"))
    additions: list[Addition] = []
    fed = {(dependency.service_id, kinds[dependency.supplier_id]) for dependency in dependencies}
    for rule in chosen:
        for service in by_kind.get(rule.service, []):
            if (service.pk, rule.supplier) in fed:
                continue
            supplier = _pick_supplier(service, by_kind.get(rule.supplier, []))
            if supplier is not None:
                additions.append(Addition(rule, service, supplier, _measure_distance(service, supplier)))
                fed.add((service.pk, rule.supplier))
    return additions + _list_updates(dependencies, chosen)


def list_unsupplied(
    inventory: Inventory, chosen: Sequence[Rule], additions: Sequence[Addition] = ()
) -> list[tuple[Service, str]]:
    """Return the services that the rules leave without a supplier after `additions`, each with the reason."""
    fed = set(Dependency.objects.filter(service__inventory=inventory).values_list("service", "supplier__kind"))
    fed |= {(each.service.pk, each.supplier.kind) for each in additions}
    services = list(inventory.services.all())
    found = []
    for kind, supplier_kind in dict.fromkeys((rule.service, rule.supplier) for rule in chosen):
        suppliers = [each for each in services if each.kind == supplier_kind]
        found += [
            (service, _explain_no_supplier(service, suppliers) % {"kind": Kind(supplier_kind).label})
            for service in services
            if service.kind == kind and (service.pk, supplier_kind) not in fed
        ]
    return found


def _explain_no_supplier(service: Service, suppliers: Sequence[Service]) -> str:
    if not suppliers:
        return _("The inventory has no service of the type “%(kind)s”: add one.")
    if service.lat is None or any(each.lat is None for each in suppliers):
        return _("Positions are missing to find the nearest “%(kind)s”: choose the supplier.")
    return _("No suitable “%(kind)s” is within 20 km: choose the supplier.")


def _list_updates(dependencies: Sequence[Dependency], chosen: Sequence[Rule]) -> list[Addition]:
    by_code = {rule.code: rule for rule in chosen}
    return [
        Addition(
            rule,
            dependency.service,
            dependency.supplier,
            _measure_distance(dependency.service, dependency.supplier),
            dependency,
        )
        for dependency in dependencies
        if (rule := by_code.get(dependency.by_rule)) is not None and _is_outdated(dependency, rule)
    ]


def _is_outdated(dependency: Dependency, rule: Rule) -> bool:
    return any(
        getattr(dependency, name) != getattr(rule, name) for name in ("low", "likely", "high", "failure", "refill")
    )


def _pick_supplier(service: Service, suppliers: Sequence[Service]) -> Service | None:
    """Pick a service's likeliest supplier.

    A supplier in the same load-shedding group is preferred. Next comes the nearest supplier, then the only one in the
    commune, or the only one at all if it is not known to be elsewhere.
    """
    others = [supplier for supplier in suppliers if supplier.pk != service.pk]
    same = [other for other in others if service.tranche and other.tranche == service.tranche]
    located = [
        (found, candidate)
        for candidate in same or others
        if (found := _measure_distance(service, candidate)) is not None
    ]
    near = [(found, candidate) for found, candidate in located if found <= MAX_SUPPLIER_DISTANCE_M]
    if near:
        return min(near, key=lambda pair: (pair[0], pair[1].code))[1]
    if len(same) == 1:
        return same[0]
    here = [other for other in others if other.place_id is not None and other.place_id == service.place_id]
    if len(others) == 1 and None in (others[0].place_id, service.place_id):
        here = others
    return here[0] if len(here) == 1 and not located else None


def _measure_distance(service: Service, other: Service) -> float | None:
    if service.lat is None or service.lon is None or other.lat is None or other.lon is None:
        return None
    return tiles.distance_metres(service.lat, service.lon, other.lat, other.lon)
