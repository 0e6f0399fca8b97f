"""Seed Villeurbanne's year: load shedding in January, a Delphi survey, a plan, an exercise, then today's flood."""

from collections.abc import Callable

from boucle.demo import directory, lessons, research, seed, workshops
from boucle.demo.consultations.context import SeedContext
from boucle.demo.villeurbanne import context, outage, plan, shedding
from boucle.foundation.core import clock
from boucle.foundation.territories import actions as territories_actions
from boucle.foundation.territories.addresses import actions as addresses_actions


def open_town() -> None:
    with clock.freeze(shedding.get_start()):
        town = territories_actions.open_territory(territory=context.get_town())
        for member in context.MEMBERS:
            seed.create_member(member, town)
    territories_actions.import_outlines(features=context.load_outline()["features"])
    addresses_actions.load_addresses(paths=[context.DATA_DIR / "addresses.csv"])


def seed_preparation() -> None:
    town = context.get_town()
    mayor = context.MAYOR.get_user()
    scenario = plan.seed_plan(town, mayor)
    outage.seed_power_cut(scenario.plan, mayor)
    outage.seed_dominos(town, mayor)
    exercise = plan.seed_past_exercise(scenario, mayor)
    lessons.seed_lessons(context.load_data("learning"), event=exercise, plan=scenario.plan, users=(mayor, mayor))


def seed_consultation(seed_method: Callable[[SeedContext], None]) -> None:
    seed_method(SeedContext(context.get_town(), context.COORDINATOR.get_user(), context.FACILITATOR.get_user()))


def seed_workshops() -> None:
    workshops.seed_workshops(territory=context.get_town(), user=context.COORDINATOR.get_user())


def seed_tables() -> None:
    workshops.seed_tables(territory=context.get_town(), user=context.COORDINATOR.get_user())


def seed_actors() -> None:
    coordinator = context.COORDINATOR.get_user()
    directory.seed_actors(context.load_data("actors"), user=coordinator)
    research.seed_research(context.load_data("research"), territory=context.get_town(), user=coordinator)
