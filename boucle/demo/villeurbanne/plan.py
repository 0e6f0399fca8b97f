"""Seed Villeurbanne's plan from answers to the plan questionnaire, and the exercise that tested the plan."""

from datetime import datetime, timedelta

from boucle.before.plans.activation.actions import activations
from boucle.before.plans.enums import Hazard
from boucle.before.plans.models import Message, Scenario
from boucle.before.plans.sections import actions as sections_actions
from boucle.before.town.models import HazardZone, Refuge, Risk
from boucle.before.town.records import types
from boucle.before.town.records.actions import editing
from boucle.before.town.records.sets import TownEntries
from boucle.before.town.sectors import actions as sectors_actions
from boucle.commons.moderation.actions import close
from boucle.demo import questionnaire, town_records
from boucle.demo.plans.context import days_ago
from boucle.demo.seed import localize
from boucle.demo.villeurbanne import public_data
from boucle.demo.villeurbanne.context import CODE, MAYOR, get_town, load_data
from boucle.during.crisis.workspace.actions.start import start_scenario
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.situations.enums import Nature
from boucle.foundation.situations.models import Situation
from boucle.foundation.tasks import actions as tasks_actions
from boucle.foundation.tasks.models import Task
from boucle.foundation.territories.addresses import street_lines
from boucle.foundation.territories.models import Territory

ADOPTED_DAYS_AGO, EXERCISE_DAYS_AGO = 90, 45
HOUSE_NUMBERS = range(10, 90, 10)
EXERCISE_NAME = "Orage sur les Buers"
EXERCISE_DURATION = timedelta(hours=3)


def seed_plan(town: Territory, mayor: User) -> Scenario:
    """Create and publish the plan and its DICRIM (the risk leaflet for residents). Return the flood scenario."""
    with clock.freeze(days_ago(ADOPTED_DAYS_AGO)):
        public_data.seed_known_facts(town, mayor)
        records = load_data("town")["records"]
        plan = questionnaire.adopt_plan(town, mayor, load_data("interview"), records, lambda: _plan_flood(town, mayor))
        seed_subscribers("warned")
        sections_actions.open_plan_with_sections(plan=plan, user=mayor, sections=list(plan.sections.order_by("pk")))
    public_data.seed_news(town)
    return get_flood_scenario()


def _plan_flood(town: Territory, mayor: User) -> None:
    """Give the flood the town's own words, thresholds and sectors."""
    content = load_data("town")
    fields = {name: each if isinstance(each, str) else "\n".join(each) for name, each in content["flood_risk"].items()}
    risks = TownEntries(town, types.BY_MODEL[Risk])
    editing.update_entry(
        entry_set=risks, entry=risks.select().filter(hazard=Hazard.FLOOD)[0], user=mayor, fields=fields
    )
    refuge = Refuge.objects.filter(town=town).earliest("pk")
    for sector in map(dict, content["sectors"]):
        stretches = [each.serialize() for each in street_lines.read_stretches(sector.pop("streets", ()), town)]
        zone = None if stretches else HazardZone.objects.filter(town=town, hazard=Hazard.FLOOD).earliest("pk")
        sectors_actions.add_sector(
            town=town, user=mayor, hazard=Hazard.FLOOD, refuge=refuge, **sector, zone=zone, stretches=stretches
        )
    Message.objects.filter(section__plan__territory=town).update(needs_review=False)  # the mayor has read them


def get_flood_scenario() -> Scenario:
    scenarios = Scenario.objects.select_related("plan__territory", "template")
    return scenarios.get(plan__territory__code=CODE, hazard=Hazard.FLOOD)


def seed_past_exercise(scenario: Scenario, mayor: User) -> Situation:
    start = days_ago(EXERCISE_DAYS_AGO)
    with clock.freeze(start):
        activation = start_scenario(
            scenario=scenario,
            user=mayor,
            nature=Nature.EXERCISE,
            name=localize(EXERCISE_NAME),
            end_review_on=clock.today() + timedelta(days=1),
        )
    end = start + EXERCISE_DURATION
    tasks = Task.objects.open().filter(situation=activation.situation)
    finish_tasks_due(activation.situation, mayor, before=end)
    with clock.freeze(end):
        dropped = list(tasks.values_list("pk", flat=True))
        activations.end_activation(
            activation=activation, user=mayor, dropped=dropped, reason=localize("Fin de l’exercice.")
        )
        return close.close_situation(situation=activation.situation, by=mayor)


def finish_tasks_due(situation: Situation, user: User, *, before: datetime) -> None:
    for task in Task.objects.open().filter(situation=situation, due_at__lt=before).order_by("due_at", "pk"):
        assert task.due_at is not None
        with clock.freeze(task.due_at):
            tasks_actions.finish_task(task=task, by=user)


def seed_subscribers(group: str) -> None:
    content = load_data("town")["subscribers"][group]
    homes = [("", f"{number} {street}") for street in content["streets"] for number in HOUSE_NUMBERS]
    town_records.seed_subscribers(get_town(), MAYOR.get_user(), range(*content["numbers"]), homes)
