"""Seed the whole cycle in Villeurbanne: a plan, dominoes, an exercise and its lesson, a flood and a workshop."""

from collections.abc import Callable

from django.db import transaction
from django.utils import translation

from boucle.demo import lessons, seed
from boucle.demo.villeurbanne import context, flood, plan, power_cut
from boucle.foundation.accounts.models import User
from boucle.foundation.territories.addresses import actions as addresses_actions
from boucle.foundation.territories.models import Territory


@transaction.atomic
def seed_cycle(progress: Callable[[str], object] = lambda message: None) -> None:
    """Seed Villeurbanne, unless it is already seeded. The Lyon basin must be seeded first."""
    if User.objects.filter(email=context.MAYOR.email).exists():
        return
    progress("Villeurbanne…")
    basin, town = Territory.objects.get(name=seed.BASIN_NAME), Territory.objects.get(code=context.CODE)
    mayor, dispatcher, facilitator = (seed.create_member(each, basin, {town.code: town}) for each in context.MEMBERS)
    addresses_actions.load_addresses(paths=[context.DATA_DIR / "addresses.csv"])
    with translation.override("fr"):
        scenario = plan.seed_plan(town, mayor)
        power_cut.seed_dominos(town, mayor)
        plan.seed_past_exercise(scenario, mayor)
        lessons.seed_lessons(plan=scenario.plan, users=(mayor, mayor), path=context.DATA_DIR / "learning.json")
        flood.seed_crisis(scenario, mayor, dispatcher)
        flood.seed_open_workshop(basin, facilitator)
