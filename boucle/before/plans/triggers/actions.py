"""Add and remove triggers, the weather warnings and river heights at which a scenario is suggested."""

from django.db import transaction

from boucle.before.plans import rules
from boucle.before.plans.activation.actions import activations
from boucle.before.plans.models import Scenario, Trigger
from boucle.foundation.accounts.models import User


@transaction.atomic
def add_warning_trigger(*, scenario: Scenario, user: User, level: int, phenomenon: str = "") -> Trigger:
    rules.check_manage(scenario.plan, user)
    activations.lock_scenario(scenario)  # a form submitted twice waits here
    return scenario.triggers.get_or_create(level=level, phenomenon=phenomenon)[0]


@transaction.atomic
def add_gauge_trigger(*, scenario: Scenario, user: User, station: str, station_name: str, height_mm: int) -> Trigger:
    rules.check_manage(scenario.plan, user)
    activations.lock_scenario(scenario)
    return scenario.triggers.get_or_create(
        station=station, height_mm=height_mm, defaults={"station_name": station_name}
    )[0]


def name_station(*, station: str, name: str) -> None:
    """Set a river gauge's name on the triggers that still use the gauge's code as its name."""
    Trigger.objects.filter(station=station, station_name=station).update(station_name=name)


def remove_trigger(*, trigger: Trigger, user: User) -> None:
    rules.check_manage(trigger.scenario.plan, user)
    trigger.delete()
