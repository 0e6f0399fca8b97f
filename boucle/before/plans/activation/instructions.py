"""The public instructions with which a crisis starts."""

import re

from boucle.before.plans.interview import model_text
from boucle.before.plans.models import Scenario
from boucle.foundation.core.text import fold
from boucle.foundation.situations import queries as situations_queries
from boucle.foundation.situations.enums import Hazard
from boucle.foundation.situations.models import Template
from boucle.foundation.territories.models import Territory


def list_first_instructions(*, territory: Territory, template: Template | None, hazard: str, name: str) -> list[str]:
    """Return the template's instructions, or else the model plan's advice for the hazard, one sentence each.

    Without a `hazard`, it is read in the crisis's `name`.
    """
    if instructions := situations_queries.build_template_fields(template, territory)["instructions"]:
        return list(instructions)
    hazards = model_text.load("hazards")
    advice = model_text.load("advice") | {code: each["advice"] for code, each in hazards.items() if "advice" in each}
    named = (code for code, each in hazards.items() if "topic" in each and re.search(each["topic"], fold(name)))
    code = hazard or next(named, "")
    text = advice.get(code, advice[Hazard.OTHER])
    country = territory.country if territory.country in model_text.COUNTRIES else model_text.COUNTRIES[0]
    return re.split(r"(?<=\.) ", model_text.fill(text, model_text.load(country)["terms"]))


def list_scenario_instructions(scenario: Scenario, name: str) -> list[str]:
    territory = scenario.plan.territory
    return list_first_instructions(territory=territory, template=scenario.template, hazard=scenario.hazard, name=name)
