"""Library of typical services and dependency rules: preview what its rules would add, then apply them."""

import functools
import json
from collections.abc import Collection, Sequence
from dataclasses import dataclass
from datetime import date
from pathlib import Path
from typing import Any

from django.contrib import messages
from django.db import transaction
from django.http import HttpRequest, HttpResponseBase
from django.utils.translation import gettext as _
from django.utils.translation import ngettext
from django.views.decorators.http import require_http_methods

from boucle.before.dominos import rules
from boucle.before.dominos.enums import Confidence
from boucle.before.dominos.inventory import access
from boucle.before.dominos.inventory.actions import bump_revision, record_provenance
from boucle.before.dominos.models import Dependency, Inventory, Service
from boucle.before.dominos.queries import figures, formatting
from boucle.before.dominos.queries.figures import FigureSource
from boucle.foundation.accounts.models import User
from boucle.foundation.core import tiles

DATA_FILE = Path(__file__).resolve().parent.parent / "data" / "library.json"
MAX_SUPPLIER_DISTANCE_M = 20_000  # no street is fed from further away
MAX_ADDITIONS_SHOWN = 200


@dataclass(frozen=True)
class Rule:
    code: str
    service: str  # a kind, like `supplier`
    supplier: str
    low: int
    likely: int
    high: int
    failure: float
    refill: int
    sentence: str  # English; translated when shown
    source: str
    dated_on: date
    country: str = ""


@dataclass(frozen=True)
class Addition:
    """A dependency that a rule would create or, if `former` is set, update."""

    rule: Rule
    service: Service
    supplier: Service
    metres: float | None  # None unless both are located
    former: Dependency | None = None


@functools.cache
def _load_library() -> dict[str, Any]:
    library: dict[str, Any] = json.loads(DATA_FILE.read_text(encoding="utf-8"))
    return library


def list_rules() -> list[Rule]:
    return [_parse_rule(rule) for rule in _load_library()["rules"]]


def _parse_rule(data: dict[str, Any]) -> Rule:
    fields = {name: data[name] for name in Rule.__dataclass_fields__ if name in data}
    return Rule(**fields, dated_on=date.fromisoformat(data["date"]))


def get_typical_values(kind: str) -> dict[str, Any]:
    """Return a kind's restart time, vulnerability and source, or {} if unknown."""
    typical: dict[str, Any] = _load_library()["kinds"].get(kind, {})
    return typical


def preview_rules(inventory: Inventory, chosen: Sequence[Rule]) -> list[Addition]:
    """Return what these rules would add, in order.

    A service that already has a supplier of that kind is skipped, unless this rule created the dependency and has since
    changed.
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


def _list_updates(dependencies: Sequence[Dependency], chosen: Sequence[Rule]) -> list[Addition]:
    """Return the untouched rule-made dependencies whose rule now has other figures."""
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
    """Prefer the same tranche, then the nearest located supplier, then the commune's only one."""
    others = [supplier for supplier in suppliers if supplier.pk != service.pk]
    same = [other for other in others if service.tranche and other.tranche == service.tranche]
    placed = [
        (found, candidate)
        for candidate in same or others
        if (found := _measure_distance(service, candidate)) is not None
    ]
    near = [(found, candidate) for found, candidate in placed if found <= MAX_SUPPLIER_DISTANCE_M]
    if near:
        return min(near, key=lambda pair: (pair[0], pair[1].code))[1]
    if len(same) == 1:
        return same[0]
    here = [other for other in others if other.place_id is not None and other.place_id == service.place_id]
    return here[0] if len(here) == 1 and not placed else None


def _measure_distance(service: Service, other: Service) -> float | None:
    if service.lat is None or service.lon is None or other.lat is None or other.lon is None:
        return None
    return tiles.distance_metres(service.lat, service.lon, other.lat, other.lon)


@transaction.atomic
def apply_rules(*, inventory: Inventory, user: User, codes: Collection[str]) -> int:
    """Save what these rules would add and return the row count; idempotent."""
    rules.check_manage(inventory, user)
    chosen = [rule for rule in list_rules() if rule.code in codes]
    additions = preview_rules(inventory, chosen)
    for addition in additions:
        _save_addition(addition, user)
    if additions:
        bump_revision(inventory)
    return len(additions)


def _save_addition(addition: Addition, user: User) -> None:
    rule = addition.rule
    dependency = addition.former or Dependency(service=addition.service, supplier=addition.supplier)
    previous = figures.serialize_figures(dependency) if addition.former else None
    for name in ("low", "likely", "high", "failure", "refill"):
        setattr(dependency, name, getattr(rule, name))
    dependency.by_rule = rule.code
    dependency.save()
    record_provenance(dependency, previous, FigureSource(_(rule.source), Confidence.ASSUMED, rule.dated_on), user)


@require_http_methods(["GET", "HEAD", "POST"])
@access.require_sign_in
def library_rules(request: HttpRequest, slug: str) -> HttpResponseBase:
    """Preview (GET) or apply (POST) the library rules selected by `rule`."""
    inventory, user = access.get_managed_inventory(request, slug)
    rules = list_rules()
    parameters = request.POST if request.method == "POST" else request.GET
    codes = [code for code in parameters.getlist("rule") if code in {rule.code for rule in rules}]
    if request.method == "POST":
        count = apply_rules(inventory=inventory, user=user, codes=codes)
        message = ngettext("%(count)s dependency is written.", "%(count)s dependencies are written.", count)
        messages.success(request, message % {"count": formatting.format_number(count)})
        return access.redirect_to("library", inventory)
    additions = preview_rules(inventory, [rule for rule in rules if rule.code in codes])
    kinds = set(inventory.services.values_list("kind", flat=True))
    context = {
        "rules": [
            (rule, formatting.format_autonomy(rule.low, rule.likely, rule.high), rule.service in kinds)
            for rule in rules
        ],
        "codes": codes,
        "additions": additions[:MAX_ADDITIONS_SHOWN],
        "count": len(additions),
        "more": max(0, len(additions) - MAX_ADDITIONS_SHOWN),
    }
    return access.render_manage_page(request, inventory, "library", context)
