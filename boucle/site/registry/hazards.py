"""The pictogram of each hazard, and three things to do. They shorten the advice of the model plan."""

from dataclasses import dataclass
from typing import Any

from django.utils.translation import gettext_lazy as _


@dataclass(frozen=True)
class Advice:
    icon: str
    steps: tuple[Any, ...] = ()  # lazy translations


SHELTER_IN_PLACE = (
    _("Go into the nearest building."),
    _("Close doors and windows, and stop the ventilation."),
    _("Leave your children at school."),
)
GENERAL = Advice("triangle-alert")
ADVICE = {
    "flood": Advice(
        "waves-horizontal",
        (_("Go upstairs, never to the cellar."), _("Turn off the gas and electricity."), _("Stay off flooded roads.")),
    ),
    "storm": Advice(
        "wind", (_("Stay in a solid building."), _("Put off your journeys."), _("Never touch a fallen cable."))
    ),
    "heat": Advice(
        "thermometer-sun",
        (_("Drink before you are thirsty."), _("Close the shutters by day."), _("Call neighbours who live alone.")),
    ),
    "snow": Advice(
        "snowflake",
        (_("Put off your journeys."), _("Never block the air vents."), _("Call neighbours who live alone.")),
    ),
    "fire": Advice(
        "flame",
        (_("Call 112 and say where the fire is."), _("Stay in a solid building."), _("Leave only when told to.")),
    ),
    "shedding": Advice(
        "zap-off",
        (
            _("Do not take the lift."),
            _("Never run a generator indoors."),
            _("Tell the town hall if you rely on a medical device."),
        ),
    ),
    "industry": Advice("factory", SHELTER_IN_PLACE),
    "transport": Advice("truck", SHELTER_IN_PLACE),
    "nuclear": Advice("radiation", SHELTER_IN_PLACE),
    "dam": Advice("dam"),
    "drought": Advice("droplet-off"),
    "ground": Advice("mountain"),
    "quake": Advice("activity"),
    "avalanche": Advice("mountain-snow"),
    "health": Advice("stethoscope"),
    "cyber": Advice("shield-alert"),
}
