"""Map a lesson's stage to a tone, and to its rank among the steps."""

from django import template

from boucle.after.lessons.enums import Stage

register = template.Library()

TONES = {
    Stage.OBSERVED: "info",
    Stage.ANALYSED: "info",
    Stage.DECIDED: "warning",
    Stage.UNDER_WAY: "info",
    Stage.DONE: "info",
    Stage.VERIFIED: "success",
    Stage.REFUSED: "",
}
STEPS = (Stage.OBSERVED, Stage.ANALYSED, Stage.DECIDED, Stage.UNDER_WAY, Stage.DONE, Stage.VERIFIED)


@register.filter
def stage_tone(stage: str) -> str:
    return TONES[Stage(stage)]


@register.filter
def stage_step(stage: str) -> int:
    """Count from 1. A refused lesson stopped at its decision."""
    return STEPS.index(Stage.DECIDED if stage == Stage.REFUSED else Stage(stage)) + 1
