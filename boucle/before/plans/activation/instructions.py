"""The public instructions with which a crisis starts."""

import re

from boucle.before.plans.interview import model_text
from boucle.foundation.core.text import fold
from boucle.foundation.situations import queries as situations_queries
from boucle.foundation.situations.models import Template
from boucle.foundation.territories.models import Territory


def list_first_instructions(*, territory: Territory, template: Template | None, hazard: str, name: str) -> list[str]:
    """Return the instructions of the town's risk. Without a hazard or a template, the crisis's `name` says which."""
    hazard = hazard or ("" if template else find_named_hazard(name))
    return situations_queries.list_instructions(template, territory, hazard, name)


def find_named_hazard(name: str) -> str:
    topics = {code: each["topic"] for code, each in model_text.load("hazards").items() if "topic" in each}
    return next((code for code, topic in topics.items() if re.search(topic, fold(name))), "")
