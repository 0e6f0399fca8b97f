"""The prepared alert of a hazard."""

from boucle.before.plans.interview import model_text
from boucle.foundation.situations.enums import Hazard


def compose_alert(hazard: str, instructions: str) -> str:
    """Return a prepared alert without its sender: the model's, or else the danger and the town's own words."""
    model = model_text.load("hazards").get(hazard, {})
    if not instructions:
        return model_text.localize_alert(model.get("alert", ""))
    sentences = [each if each.endswith(tuple(".!?")) else f"{each}." for each in instructions.splitlines()]
    ending = [] if "112" in instructions else [model_text.load("shared")["alert_ending"]]
    return " ".join([f"{Hazard(hazard).label}.", *sentences, *ending])
