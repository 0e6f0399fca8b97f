"""Demo plan: a winter of rolling power cuts in Trooz.

Seeded atomically, once per territory, by calling the real actions in date order under a simulated clock.
"""

from collections.abc import Callable

from django.db import transaction
from django.utils import translation

from boucle.before.plans.models import Plan
from boucle.demo.plans import approaches, exercise, notes, sections
from boucle.demo.plans import plan as plans_plan
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.territories.models import Territory

SEED_MODULES = (sections, approaches, notes, exercise)

__all__ = ["find_demo_plan", "is_seeded", "seed_demo"]


def find_demo_plan(territory: Territory) -> Plan | None:
    return Plan.objects.filter(territory=territory, name=plans_plan.get_plan_name()).first()


def is_seeded(territory: Territory) -> bool:
    return find_demo_plan(territory) is not None


@transaction.atomic
def seed_demo(
    *,
    territory: Territory,
    basin: Territory,
    users: tuple[User, User],
    report: Callable[[str], object] = lambda message: None,
) -> Plan:
    """Create the demo plan, or return it if it exists.

    The plan belongs to the commune `territory` and is shared with `basin`, the group of communes around it. `users` is
    (coordinator, section owner). `report` receives progress messages.
    """
    existing = find_demo_plan(territory)
    if existing is not None:
        return existing
    report(plans_plan.get_plan_name())
    with translation.override("fr"):
        context = plans_plan.seed_plan(territory, basin, *users)
        steps = [step for module in SEED_MODULES for step in module.list_steps(context)]
        for step in sorted(steps, key=lambda one: one.at):
            with clock.freeze(step.at):
                step.act()
    return Plan.objects.get(pk=context.plan.pk)
