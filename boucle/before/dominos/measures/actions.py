"""Save and delete mitigation measures."""

from dataclasses import dataclass

from django.db import transaction
from django.utils.translation import gettext as _

from boucle.before.dominos import rules
from boucle.before.dominos.enums import Change
from boucle.before.dominos.inventory.actions import bump_revision, check_own_services
from boucle.before.dominos.models import Dependency, Inventory, Measure, Part, Service
from boucle.foundation.accounts.models import User
from boucle.foundation.core import text
from boucle.foundation.core.columns import fit
from boucle.foundation.lifecycle.rules import NotAllowedError

MAX_HOURS = 366 * 24


@dataclass(frozen=True)
class MeasureChange:
    """One change to one service; `value` is in hours, or a failure probability."""

    service: Service
    change: str
    value: float = 0
    supplier: Service | None = None
    start: int = 0  # minutes from the schedule's first midnight


@transaction.atomic
def save_measure(
    *,
    inventory: Inventory,
    user: User,
    name: str,
    changes: list[MeasureChange],
    cost: int | None = None,
    delay: str = "",
) -> Measure:
    """Create or update the measure with this name, replacing all of its changes."""
    rules.check_manage(inventory, user)
    name = fit(Measure, "name", text.clean_line(name))
    if not name:
        raise NotAllowedError(_("Enter the measure name."))
    for planned_change in changes:
        _validate_change(inventory, planned_change)
    values = {"cost": cost, "delay": fit(Measure, "delay", text.clean_line(delay))}
    saved, _new = Measure.objects.update_or_create(inventory=inventory, name=name, defaults=values)
    saved.parts.all().delete()
    Part.objects.bulk_create(
        Part(
            measure=saved,
            service=measure_change.service,
            supplier=measure_change.supplier,
            change=measure_change.change,
            value=measure_change.value,
            start=measure_change.start,
        )
        for measure_change in changes
    )
    bump_revision(inventory)
    return saved


def _validate_change(inventory: Inventory, planned_change: MeasureChange) -> None:
    check_own_services(
        inventory, planned_change.service, *([planned_change.supplier] if planned_change.supplier else [])
    )
    max_value = 1 if planned_change.change == Change.FAILURE else MAX_HOURS
    if not 0 <= planned_change.value <= max_value:
        raise NotAllowedError(_("A change must be from the list, with hours or a probability from 0 to 1."))
    if not 0 <= planned_change.start <= 60 * MAX_HOURS:
        raise NotAllowedError(_("A change must start at or after midnight on the day."))
    dependencies = Dependency.objects.filter(service=planned_change.service)
    if planned_change.supplier is not None and not dependencies.filter(supplier=planned_change.supplier).exists():
        message = _("“%(service)s” does not depend on “%(supplier)s”: the measure would change nothing.")
        raise NotAllowedError(
            message % {"service": planned_change.service.name, "supplier": planned_change.supplier.name}
        )


@transaction.atomic
def remove_measure(*, measure: Measure, user: User) -> None:
    rules.check_manage(measure.inventory, user)
    measure.delete()
    bump_revision(measure.inventory)
