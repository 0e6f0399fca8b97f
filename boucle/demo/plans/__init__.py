"""Demo plan: a winter of rolling power cuts in Trooz.

Seeded by calling the real actions in date order under a simulated clock.
"""

from boucle.before.plans.models import Plan
from boucle.demo.plans import approaches, exercise, notes, sections
from boucle.demo.plans import plan as plans_plan
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.territories.models import Territory

SEED_MODULES = (sections, approaches, notes, exercise)


def seed_demo(*, territory: Territory, basin: Territory, users: tuple[User, User]) -> Plan:
    """Create the demo plan.

    The plan belongs to the commune `territory` and is shared with `basin`, the group of communes around it. `users` is
    (coordinator, section owner).
    """
    context = plans_plan.seed_plan(territory, basin, *users)
    steps = [step for module in SEED_MODULES for step in module.list_steps(context)]
    for step in sorted(steps, key=lambda one: one.at):
        with clock.freeze(step.at):
            step.act()
    return Plan.objects.get(pk=context.plan.pk)
