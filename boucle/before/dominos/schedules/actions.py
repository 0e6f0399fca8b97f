"""Create and delete outage schedules, by hand or from a country's rotation."""

from datetime import date, timedelta

from django.db import transaction
from django.utils.translation import gettext as _

from boucle.before.dominos import rules
from boucle.before.dominos.engine import schedule as dominos_schedule
from boucle.before.dominos.inventory import queries
from boucle.before.dominos.inventory.actions import bump_revision
from boucle.before.dominos.models import Cut, Inventory, Schedule, Service
from boucle.foundation.accounts.models import User
from boucle.foundation.core import formatting, text
from boucle.foundation.core.columns import fit
from boucle.foundation.core.slugs import build_unique_slug
from boucle.foundation.lifecycle.rules import NotAllowedError

RESERVED_SLUGS = frozenset({"services", "keep", "whole", "challenge", "ranking", "files", "new"})
MAX_DAYS = 60
DAY_MINUTES = 24 * 60


@transaction.atomic
def create_schedule(*, inventory: Inventory, user: User, name: str, day: date, season: str = "") -> Schedule:
    rules.check_manage(inventory, user)
    name = fit(Schedule, "name", text.clean_line(name))
    if not name:
        raise NotAllowedError(_("Enter the schedule name."))
    taken = [*RESERVED_SLUGS, *inventory.schedules.values_list("slug", flat=True)]
    created = Schedule.objects.create(
        inventory=inventory,
        slug=build_unique_slug(name, taken, default="horaire"),
        name=name,
        day=day,
        season=fit(Schedule, "season", text.clean_line(season)),
    )
    bump_revision(inventory)
    return created


@transaction.atomic
def add_cut(
    *, schedule: Schedule, user: User, start: int, end: int, tranche: str = "", service: Service | None = None
) -> Cut:
    """Add an outage of a load-shedding group (`tranche`) or of a service to a schedule.

    `start` and `end` are minutes since midnight on the schedule's day. Raises NotAllowedError if the tranche or service
    is already cut during that time, or is not in the inventory.
    """
    inventory = schedule.inventory
    rules.check_manage(inventory, user)
    tranche = "" if service is not None else fit(Cut, "tranche", text.clean_line(tranche))
    _check_cut_target(inventory, tranche, service)
    if end <= start:
        raise NotAllowedError(_("A cut ends after it begins."))
    others = schedule.cuts.filter(tranche=tranche, service=service, start__lt=end, end__gt=start)
    if others.exists():
        raise NotAllowedError(_("Another cut of the same item has not ended by then."))
    created = Cut.objects.create(schedule=schedule, tranche=tranche, service=service, start=start, end=end)
    bump_revision(inventory)
    return created


def _check_cut_target(inventory: Inventory, tranche: str, service: Service | None) -> None:
    if service is not None and service.inventory_id != inventory.pk:
        raise NotAllowedError(_("This service is not in this inventory."))
    if service is None and tranche not in queries.list_tranches(inventory):
        raise NotAllowedError(_("No service is in the tranche “%(name)s”.") % {"name": tranche})


@transaction.atomic
def add_rotation(
    *, inventory: Inventory, user: User, country: str, first: date, days: int, season: str
) -> list[Schedule]:
    """Create one schedule per day, following the country's rotation of power cuts."""
    rules.check_manage(inventory, user)
    if not 1 <= days <= MAX_DAYS:
        raise NotAllowedError(_("Between 1 and %(limit)s days.") % {"limit": MAX_DAYS})
    names = queries.list_tranches(inventory)
    if not names:
        raise NotAllowedError(_("No service has a tranche yet."))
    cuts = (
        dominos_schedule.french(names, days)
        if country == "FR"
        else dominos_schedule.belgian(days, _order_belgian_tranches(names))
    )
    by_day: dict[int, list[dominos_schedule.Cut]] = {}
    for cut in cuts:
        by_day.setdefault(cut.start // DAY_MINUTES, []).append(cut)
    created = [
        _create_day_schedule(inventory, user, first + timedelta(days=day), season, found)
        for day, found in by_day.items()
    ]
    bump_revision(inventory)
    return created


def _order_belgian_tranches(names: list[str]) -> list[str]:
    """Return the load-shedding groups from 8 down to 2. Group 1 is reserved for automatic shedding.

    If no group has such a number, return `names` unchanged.
    """
    numbered = [name for name in dominos_schedule.BELGIAN_ORDER if name in names]
    return numbered or names


def _create_day_schedule(
    inventory: Inventory, user: User, day: date, season: str, cuts: list[dominos_schedule.Cut]
) -> Schedule:
    tranches = ", ".join(dict.fromkeys(cut.tranche for cut in cuts))
    name = _("%(day)s, tranche %(names)s") % {"day": formatting.format_date(day), "names": tranches}
    created = create_schedule(inventory=inventory, user=user, name=name, day=day, season=season)
    Cut.objects.bulk_create(
        Cut(
            schedule=created,
            tranche=cut.tranche,
            start=cut.start % DAY_MINUTES,
            end=cut.start % DAY_MINUTES + cut.end - cut.start,
        )
        for cut in cuts
    )
    return created


@transaction.atomic
def remove_schedule(*, schedule: Schedule, user: User) -> None:
    rules.check_manage(schedule.inventory, user)
    schedule.delete()
    bump_revision(schedule.inventory)
