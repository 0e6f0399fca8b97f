"""Save the services, dependencies and cuts of imported files."""

from collections import defaultdict
from dataclasses import dataclass, field
from typing import Any

from django.db import transaction
from django.db.models import Model, Q, QuerySet

from boucle.before.dominos import queries, rules
from boucle.before.dominos.files.parsed_rows import ParsedFiles
from boucle.before.dominos.inventory.actions import bump_revision, check_gates, delete_service, record_provenance
from boucle.before.dominos.models import Cut, Dependency, Inventory, Part, Service
from boucle.before.dominos.queries import FigureSource
from boucle.before.dominos.schedules.actions import create_schedule
from boucle.commons.imports import actions as imports_actions
from boucle.foundation.accounts.models import User

SERVICE_FIELDS = (
    "name", "kind", "network", "place", "lat", "lon", "tile", "people", "vulnerability", "tranche", "restart",
    "is_vital", "is_open", "by_rule",
)  # fmt: skip
DEPENDENCY_FIELDS = ("gate", "need", "low", "likely", "high", "failure", "refill", "by_rule")
BATCH_SIZE = 500
UNDONE: dict[str, type[Model]] = {"services": Service, "needs": Dependency, "cuts": Cut}


@dataclass
class Imported:
    created: dict[str, list[int]] = field(default_factory=lambda: defaultdict(list))  # ids by kind
    has_changed_rows: bool = False


@transaction.atomic
def import_files(*, inventory: Inventory, user: User, parsed: ParsedFiles) -> Imported:
    """Save the parsed rows; importing the same files again changes nothing."""
    rules.check_manage(inventory, user)
    imported = Imported()
    _import_services(parsed, user, imported)
    _import_dependencies(inventory, parsed, user, imported)
    _import_cuts(inventory, parsed, user, imported)
    for name, model in UNDONE.items():
        imports_actions.record_additions(model, imported.created.get(name, []))
    if imported.created or imported.has_changed_rows:
        bump_revision(inventory)
    return imported


@transaction.atomic
def remove_created(created: dict[str, list[int]], *, inventory: Inventory, user: User) -> list[Service]:
    """Delete what an import created and nobody has touched since, or nothing if one of its services is contested.

    Return the services that are kept, or whose dependencies or cuts are.
    """
    rules.check_manage(inventory, user)
    split = {name: imports_actions.split_additions(model, created.get(name, [])) for name, model in UNDONE.items()}
    Cut.objects.filter(schedule__inventory=inventory, pk__in=split["cuts"][0]).delete()
    inventory.schedules.filter(pk__in=created.get("schedules", []), cuts=None).delete()
    needs = Dependency.objects.filter(service__inventory=inventory, pk__in=split["needs"][0])
    dependants = set(needs.values_list("service", flat=True))
    needs.delete()
    for service in _select_unused(inventory).filter(pk__in=split["services"][0]):
        delete_service(service=service, user=user)
    for service in inventory.services.filter(pk__in=dependants):
        check_gates(service)
    bump_revision(inventory)
    kept = [*created.get("services", []), *(each.service_id for each in (*split["needs"][1], *split["cuts"][1]))]
    return list(inventory.services.filter(pk__in=list(filter(None, kept))))


def _select_unused(inventory: Inventory) -> QuerySet[Service]:
    """Select the services whose deletion would take no dependency, cut or part of a measure with it."""
    services = inventory.services.filter(needs=None, feeds=None)
    for model, name in ((Cut, "service"), (Part, "service"), (Part, "supplier")):
        services = services.exclude(pk__in=model._default_manager.exclude(**{name: None}).values(name))
    return services


def _import_services(parsed: ParsedFiles, user: User, imported: Imported) -> None:
    new = [service for service in parsed.services if service.pk is None]
    changed = [service for service in parsed.services if service.pk is not None and service.code in parsed.former]
    imports_actions.confirm(Service, [service.pk for service in parsed.services if service.pk])
    Service.objects.bulk_create(new, batch_size=BATCH_SIZE)
    Service.objects.bulk_update(changed, SERVICE_FIELDS, batch_size=BATCH_SIZE)
    imported.has_changed_rows |= bool(changed)
    for service in new:
        imported.created["services"].append(service.pk)
    for service in [*new, *changed]:
        record_provenance(
            service,
            parsed.former.get(service.code),
            parsed.sources.get(service.code) or FigureSource(parsed.source),
            user,
        )


def _import_dependencies(inventory: Inventory, parsed: ParsedFiles, user: User, imported: Imported) -> None:
    ids = dict(inventory.services.values_list("code", "pk"))
    existing = {
        _get_dependency_key(dependency): dependency
        for dependency in Dependency.objects.filter(service__inventory=inventory)
    }
    new: list[tuple[Dependency, FigureSource]] = []
    changed: list[tuple[Dependency, FigureSource, dict[str, str]]] = []
    confirmed: list[int] = []
    for new_dependency in parsed.needs:
        dependency = Dependency(
            service_id=ids[new_dependency.service], supplier_id=ids[new_dependency.supplier], **new_dependency.fields
        )
        former = existing.get(_get_dependency_key(dependency))
        confirmed += [former.pk] if former else []
        if former is None:
            new.append((dependency, new_dependency.source))
        elif any(getattr(former, name) != getattr(dependency, name) for name in DEPENDENCY_FIELDS):
            changed.append((former, new_dependency.source, queries.serialize_figures(former)))
            for name in DEPENDENCY_FIELDS:
                setattr(former, name, getattr(dependency, name))
    imports_actions.confirm(Dependency, confirmed)
    Dependency.objects.bulk_create([dependency for dependency, _source in new], batch_size=BATCH_SIZE)
    Dependency.objects.bulk_update(
        [dependency for dependency, _source, _previous in changed], DEPENDENCY_FIELDS, batch_size=BATCH_SIZE
    )
    imported.has_changed_rows |= bool(changed)
    for dependency, source in new:
        imported.created["needs"].append(dependency.pk)
        record_provenance(dependency, None, source, user)
    for dependency, source, previous in changed:
        record_provenance(dependency, previous, source, user)


def _import_cuts(inventory: Inventory, parsed: ParsedFiles, user: User, imported: Imported) -> None:
    ids = dict(inventory.services.values_list("code", "pk"))
    for new_schedule in parsed.schedules:
        named = (
            Q(pk=new_schedule.pk) if new_schedule.pk else Q(name=new_schedule.name, day=new_schedule.day)
        )  # a concurrent import may have created it
        schedule = inventory.schedules.filter(named).first() or create_schedule(
            inventory=inventory, user=user, name=new_schedule.name, day=new_schedule.day, season=new_schedule.season
        )
        existing = {
            row[1:]: row[0] for row in schedule.cuts.values_list("pk", "tranche", "service__code", "start", "end")
        }
        listed = [((cut.tranche, cut.service or None, cut.start, cut.end), cut) for cut in new_schedule.cuts]
        new = [cut for key, cut in listed if key not in existing]
        imports_actions.confirm(Cut, [existing[key] for key, _cut in listed if key in existing])
        cuts = Cut.objects.bulk_create(
            (Cut(schedule=schedule, tranche=cut.tranche, service_id=ids.get(cut.service), start=cut.start, end=cut.end)
             for cut in new),
            batch_size=BATCH_SIZE,
        )  # fmt: skip
        for each in cuts:
            imported.created["cuts"].append(each.pk)
        if cuts and not new_schedule.pk:
            imported.created["schedules"].append(schedule.pk)


def _get_dependency_key(dependency: Dependency) -> tuple[Any, ...]:
    return (dependency.service_id, dependency.supplier_id, dependency.group)
