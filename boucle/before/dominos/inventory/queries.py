"""Queries on an inventory's services, dependencies and sources, and its cached model for the engine."""

from collections import Counter, OrderedDict
from collections.abc import Sequence
from dataclasses import dataclass
from threading import Lock
from typing import Any

import numpy as np
from django.db.models import Count, Max, Q, QuerySet

from boucle.before.dominos.engine import model
from boucle.before.dominos.engine.model import Column, Dependencies, Model, Services
from boucle.before.dominos.enums import Confidence, Kind
from boucle.before.dominos.models import Challenge, Dependency, Inventory, Provenance, Schedule, Service
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.territories.enums import GroupAccess
from boucle.foundation.territories.models import Territory
from boucle.foundation.territories.queries import select_granting_ids

# Challenges whose inventory, service or supplier is not public.
CLOSED_CHALLENGES = (
    Q(challenge__service__inventory__opened_at=None)
    | Q(challenge__service__is_open=False)
    | Q(challenge__dependency__supplier__is_open=False)
)
MAX_CACHED_TOWNS = 16


def list_inventories(territory: Territory, *, drafts: bool = False) -> QuerySet[Inventory]:
    near = Q(territory__outward__outside=territory) | Q(territory__inward__inside=territory)
    inventories = Inventory.objects.filter(near, power_cut=None).select_related("territory")
    is_granted = Q(territory__in=select_granting_ids([territory.pk], GroupAccess.NAMES) if drafts else [])
    inventories = inventories.filter(Q(opened_at__isnull=False) | is_granted)
    return inventories.order_by("name", "id").distinct()


def list_schedules(inventory: Inventory) -> QuerySet[Schedule]:
    return inventory.schedules.prefetch_related("cuts__service")


def list_services(inventory: Inventory, *, is_whole: bool) -> QuerySet[Service]:
    services = inventory.services.select_related("place")
    return services if is_whole else services.filter(is_open=True)


def find_service(inventory: Inventory, code: str, *, is_whole: bool) -> Service | None:
    return list_services(inventory, is_whole=is_whole).filter(code=code).first()


def list_tranches(inventory: Inventory) -> list[str]:
    services = inventory.services.exclude(tranche="").values_list("tranche", flat=True).distinct().order_by("tranche")
    return sorted(set(services), key=lambda name: (not name.isdigit(), int(name) if name.isdigit() else 0, name))


@dataclass(frozen=True)
class Town:
    """An inventory compiled for the engine, with its Service and Dependency objects in the engine's row order."""

    model: Model
    services: list[Service]
    needs: list[Dependency]
    rows: dict[int, int]  # service primary key → row
    is_whole: bool


town_cache: OrderedDict[tuple[Any, ...], Town] = OrderedDict()
town_cache_lock = Lock()


def get_town(inventory: Inventory, *, is_whole: bool) -> Town:
    """Return the inventory compiled for the engine, from an LRU cache. `is_whole` includes private services.

    The cache key includes the inventory's revision. It also includes the creation time, in case a primary key is
    reused.
    """
    key = (inventory.pk, inventory.created_at, inventory.revision, is_whole)
    with town_cache_lock:
        if key in town_cache:
            town_cache.move_to_end(key)
            return town_cache[key]
    town = _compile_town(inventory, is_whole)
    with town_cache_lock:
        town_cache[key] = town
        while len(town_cache) > MAX_CACHED_TOWNS:
            town_cache.popitem(last=False)
    return town


def _compile_town(inventory: Inventory, is_whole: bool) -> Town:
    services = list(list_services(inventory, is_whole=is_whole).order_by("code"))
    needs = _list_dependencies(inventory, {service.pk for service in services})
    return build_town(services, needs, is_whole=is_whole)


def build_town(services: list[Service], dependency_rows: list[Dependency], *, is_whole: bool) -> Town:
    rows = {service.pk: row for row, service in enumerate(services)}
    return Town(
        model.compile(build_service_arrays(services), _build_dependency_arrays(dependency_rows, rows)),
        services,
        dependency_rows,
        rows,
        is_whole,
    )


def _list_dependencies(inventory: Inventory, ids: set[int]) -> list[Dependency]:
    """List the dependencies between the services with these ids.

    Leaving out private services may leave an "at least k" group with fewer than k suppliers. Its k (`need`) is then
    lowered to the number that remain.
    """
    dependencies = Dependency.objects.filter(service__inventory=inventory).order_by("service__code", "pk")
    remaining = [
        dependency for dependency in dependencies if dependency.service_id in ids and dependency.supplier_id in ids
    ]
    sizes = Counter(map(_get_gate_key, remaining))
    for dependency in remaining:
        dependency.need = min(dependency.need, sizes[_get_gate_key(dependency)])
    return remaining


def _get_gate_key(dependency: Dependency) -> tuple[int, str, str]:
    return (dependency.service_id, dependency.gate, dependency.group)


def build_service_arrays(services: Sequence[Service]) -> Services:
    return Services(
        ids=[service.code for service in services],
        names=[service.name for service in services],
        people=np.array([service.people for service in services], np.int64),
        restart=np.array([service.restart for service in services], np.int32),
        is_vital=np.array([service.is_vital for service in services], bool),
        kind=_encode_column([service.kind for service in services]),
        network=_encode_column([service.network for service in services]),
        place=_encode_column([service.place.name if service.place else "" for service in services]),
        vulnerability=_encode_column([service.vulnerability for service in services]),
        tranche=_encode_column([service.tranche for service in services]),
    )


def _encode_column(labels: Sequence[str]) -> Column:
    names = sorted(set(labels))
    places = {name: index for index, name in enumerate(names)}
    return Column(names, np.array([places[label] for label in labels], np.int32))


def _build_dependency_arrays(dependency_rows: Sequence[Dependency], rows: dict[int, int]) -> Dependencies:
    groups = {
        name: index for index, name in enumerate(sorted({dependency.group for dependency in dependency_rows} - {""}))
    }

    def ints(name: str) -> Any:
        return np.array([getattr(dependency, name) for dependency in dependency_rows], np.int32)

    return Dependencies(
        service=np.array([rows[dependency.service_id] for dependency in dependency_rows], np.int32),
        supplier=np.array([rows[dependency.supplier_id] for dependency in dependency_rows], np.int32),
        gate=np.array([model.GATES.index(dependency.gate) for dependency in dependency_rows], np.int8),
        need=ints("need"),
        group=np.array([groups.get(dependency.group, -1) for dependency in dependency_rows], np.int32),
        low=ints("low"),
        likely=ints("likely"),
        high=ints("high"),
        failure=np.array([dependency.failure for dependency in dependency_rows], np.float64),
        refill=ints("refill"),
    )


def count_services_by_kind(town: Town) -> list[tuple[str, int]]:
    found = Counter(service.kind for service in town.services)
    return [(str(Kind(kind).label), count) for kind, count in sorted(found.items(), key=lambda one: (-one[1], one[0]))]


def count_figures_by_confidence(inventory: Inventory, *, is_whole: bool) -> list[tuple[str, int]]:
    services = list_services(inventory, is_whole=is_whole)
    is_shown = Q(service__in=services) | Q(dependency__service__in=services, dependency__supplier__in=services)
    last = Provenance.objects.filter(is_shown).values("service", "dependency", "figure")
    ids = last.annotate(last=Max("pk")).values("last")
    counted = Provenance.objects.filter(pk__in=ids).order_by().values("confidence").annotate(count=Count("pk"))
    by_code = {item["confidence"]: item["count"] for item in counted}
    return [(str(confidence.label), by_code[confidence]) for confidence in Confidence if confidence in by_code]


def list_challenges(inventory: Inventory) -> list[Challenge]:
    challenges = Challenge.objects.filter(
        service__inventory=inventory, service__is_open=True, contribution__state=State.PUBLISHED
    )
    hidden = Q(dependency__supplier__is_open=False)
    return list(challenges.exclude(hidden).select_related("contribution", "service"))


def group_sources_by_dependency(dependency_rows: list[Dependency]) -> dict[int, list[Provenance]]:
    provenances: dict[int, list[Provenance]] = {dependency.pk: [] for dependency in dependency_rows}
    for provenance in Provenance.objects.filter(dependency__in=list(provenances)).order_by("pk"):
        if provenance.dependency_id is not None:
            provenances[provenance.dependency_id].append(provenance)
    return provenances
