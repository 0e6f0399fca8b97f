"""Create and publish inventories, and edit their services and dependencies."""

from collections import Counter
from collections.abc import Collection, Sequence
from typing import Any
from uuid import UUID

from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import F
from django.utils.translation import gettext as _

from boucle.before.dominos import queries, rules
from boucle.before.dominos.enums import Confidence, Gate
from boucle.before.dominos.inventory.library import Addition, list_rules, preview_rules
from boucle.before.dominos.models import Challenge, Dependency, Inventory, PowerCut, Provenance, Service
from boucle.before.dominos.models.provenance import Figure
from boucle.before.dominos.queries import FigureSource
from boucle.commons.search.indexing.actions import update
from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock, form_keys, text, tiles
from boucle.foundation.core.columns import fit
from boucle.foundation.core.slugs import build_unique_slug
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.territories import actions as territories_actions
from boucle.foundation.territories.models import Territory

SERVICE_FIELDS = (
    "name", "kind", "network", "place", "lat", "lon", "people", "vulnerability", "tranche", "restart", "is_vital",
    "is_open",
)  # fmt: skip
DEPENDENCY_FIELDS = ("gate", "need", "group", "low", "likely", "high", "failure", "refill")


@transaction.atomic
def create_inventory(
    *, territory: Territory, user: User, name: str, introduction: str = "", form_key: UUID | None = None
) -> Inventory:
    """Create an empty, unpublished inventory, once per `form_key`.

    Raises PermissionDenied for non-coordinators, NotAllowedError without a name.
    """
    accounts_rules.check_coordinate(user, territory.pk)
    if replay := form_keys.find_replay(Inventory, form_key):
        return replay
    return Inventory.objects.create(
        territory=territory,
        slug=build_unique_slug(_clean_name(name), Inventory.objects.values_list("slug", flat=True), default="dominos"),
        name=_clean_name(name),
        introduction=text.clean(introduction),
        form_key=form_key,
        created_at=clock.now(),
        created_by=user,
    )


def _clean_name(name: str) -> str:
    name = fit(Inventory, "name", text.clean_line(name))
    if not name:
        raise NotAllowedError(_("Enter the inventory name."))
    return name


@transaction.atomic
def update_inventory(*, inventory: Inventory, user: User, name: str, introduction: str) -> Inventory:
    rules.check_manage(inventory, user)
    inventory.name = _clean_name(name)
    inventory.introduction = text.clean(introduction)
    inventory.save(update_fields=["name", "introduction"])
    return bump_revision(inventory)


@transaction.atomic
def open_to_public(*, inventory: Inventory, user: User) -> Inventory:
    rules.check_manage(inventory, user)
    if inventory.opened_at is None:
        inventory.opened_at = clock.now()
        inventory.save(update_fields=["opened_at"])
        _index_challenges(inventory)
        bump_revision(inventory)
    return inventory


@transaction.atomic
def close_to_public(*, inventory: Inventory, user: User) -> Inventory:
    rules.check_manage(inventory, user)
    if inventory.opened_at is not None:
        inventory.opened_at = None
        inventory.save(update_fields=["opened_at"])
        _index_challenges(inventory)
        bump_revision(inventory)
    return inventory


def _index_challenges(inventory: Inventory) -> None:
    """Update the search index for challenges (objections to a number). Index one only while that number is public."""
    update.index_contributions(
        ids=list(Challenge.objects.filter(service__inventory=inventory).values_list("pk", flat=True))
    )


def bump_revision(inventory: Inventory) -> Inventory:
    """Invalidate the inventory's computed results and cached pages."""
    Inventory.objects.filter(pk=inventory.pk).update(revision=F("revision") + 1)
    PowerCut.objects.filter(inventory=inventory).update(inventory=None, schedule=None)  # no longer a mere copy
    territories_actions.bump_revision(territory_id=inventory.territory_id)
    inventory.refresh_from_db(fields=["revision"])
    return inventory


@transaction.atomic
def save_service(
    *, inventory: Inventory, user: User, code: str, figure_source: FigureSource | None = None, **fields: Any
) -> Service:
    """Create or update the service with this code, and record the changed numeric values in its history.

    Raises NotAllowedError for invalid values.
    """
    rules.check_manage(inventory, user)
    code = fit(Service, "code", text.clean_line(code))
    service = Service.objects.filter(inventory=inventory, code=code).first() or Service(inventory=inventory, code=code)
    previous = None if service._state.adding else queries.serialize_figures(service)
    for name in SERVICE_FIELDS:
        if name in fields:
            setattr(service, name, fields[name])
    service.tile = (
        tiles.encode(service.lat, service.lon) if service.lat is not None and service.lon is not None else None
    )
    service.by_rule = ""
    validate_row(service)
    service.save()
    record_provenance(service, previous, figure_source or _build_manual_source(), user)
    bump_revision(inventory)
    return service


@transaction.atomic
def save_dependencies(
    *,
    inventory: Inventory,
    user: User,
    service: Service,
    suppliers: Sequence[Service],
    figure_source: FigureSource | None = None,
    **fields: Any,
) -> list[Dependency]:
    """Create or update a service's dependencies on `suppliers`, as one gate (a group that shares a reserve).

    Raises NotAllowedError for a self-dependency, or a gate that needs more suppliers than it has.
    """
    rules.check_manage(inventory, user)
    check_own_services(inventory, service, *suppliers)
    fields["group"] = fit(Dependency, "group", text.clean_line(fields.get("group", "")))
    result = [
        _save_dependency(service, supplier, figure_source or _build_manual_source(), user, fields)
        for supplier in suppliers
    ]
    check_gates(service)
    bump_revision(inventory)
    return result


def _save_dependency(
    service: Service, supplier: Service, figure_source: FigureSource, user: User, fields: dict[str, Any]
) -> Dependency:
    if service == supplier:
        raise NotAllowedError(_("A service cannot depend on itself."))
    dependency = Dependency.objects.filter(service=service, supplier=supplier, group=fields["group"]).first()
    dependency = dependency or Dependency(service=service, supplier=supplier)
    previous = None if dependency._state.adding else queries.serialize_figures(dependency)
    for name in DEPENDENCY_FIELDS:
        if name in fields:
            setattr(dependency, name, fields[name])
    dependency.by_rule = ""
    validate_row(dependency)
    dependency.save()
    record_provenance(dependency, previous, figure_source, user)
    return dependency


def check_own_services(inventory: Inventory, *services: Service) -> None:
    if any(service.inventory_id != inventory.pk for service in services):
        raise NotAllowedError(_("Both services must belong to this inventory."))


def check_gates(service: Service) -> None:
    sizes = Counter(service.needs.values_list("gate", "group"))
    for dependency in service.needs.filter(gate=Gate.SOME):
        if dependency.need > sizes[dependency.gate, dependency.group]:
            values = {"need": dependency.need, "size": sizes[dependency.gate, dependency.group]}
            raise NotAllowedError(_("A gate that needs %(need)s suppliers has %(size)s only.") % values)


def _build_manual_source() -> FigureSource:
    return FigureSource(_("entered manually"), Confidence.ESTIMATED, clock.today())


def validate_row(row: Service | Dependency) -> None:
    """Run model validation, so that constraint errors reach the user as a message."""
    try:
        row.full_clean(exclude=["inventory", "place", "service", "supplier"], validate_unique=False)
    except ValidationError as error:
        raise NotAllowedError(" ".join(error.messages)) from None


def record_provenance(
    row: Service | Dependency, previous: dict[str, str] | None, figure_source: FigureSource, user: User | None
) -> None:
    """Record the source of each new or changed numeric value of a service or dependency.

    `previous` holds the values before the change, or None for a new row. If `figure_source` does not cover a field,
    record that field's value as a default, with the confidence "assumed".
    """
    holder: dict[str, Any] = {"service": row} if isinstance(row, Service) else {"dependency": row}
    default_source = FigureSource(_("default value, no source available"), Confidence.ASSUMED)
    figure_sources = {
        figure: figure_source if figure_source.figures is None or figure in figure_source.figures else default_source
        for figure in Figure
    }
    Provenance.objects.bulk_create(
        Provenance(
            **holder,
            figure=figure,
            value=value,
            source=fit(Provenance, "source", text.clean_line(figure_sources[Figure(figure)].source)),
            confidence=figure_sources[Figure(figure)].confidence,
            dated_on=figure_sources[Figure(figure)].dated_on,
            written_at=clock.now(),
            written_by=user,
        )
        for figure, value in queries.serialize_figures(row).items()
        if previous is None or previous[figure] != value
    )


@transaction.atomic
def delete_service(*, service: Service, user: User) -> None:
    """Delete a service and every dependency that involves it. Raises if somebody has disputed one of its values."""
    inventory = service.inventory
    rules.check_manage(inventory, user)
    if service.challenges.exists():
        raise NotAllowedError(
            _("A figure for this service has been contested: the service is kept so that it can be answered.")
        )
    service.delete()
    bump_revision(inventory)


@transaction.atomic
def delete_dependency(*, dependency: Dependency, user: User) -> None:
    service = dependency.service
    inventory = service.inventory
    rules.check_manage(inventory, user)
    dependency.delete()
    check_gates(service)
    bump_revision(inventory)


@transaction.atomic
def apply_rules(*, inventory: Inventory, user: User, codes: Collection[str]) -> int:
    """Create or update the dependencies that the chosen library rules suggest, and return how many."""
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
    previous = queries.serialize_figures(dependency) if addition.former else None
    for name in ("low", "likely", "high", "failure", "refill"):
        setattr(dependency, name, getattr(rule, name))
    dependency.by_rule = rule.code
    dependency.save()
    record_provenance(dependency, previous, FigureSource(_(rule.source), Confidence.ASSUMED, rule.dated_on), user)
