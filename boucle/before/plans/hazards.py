"""The pictogram of each hazard, and three things to do. They shorten the advice of the model plan."""

from collections.abc import Iterable
from dataclasses import dataclass
from typing import Any, TypeVar

from django.utils.translation import gettext_lazy as _

from boucle.before.plans.enums import Hazard
from boucle.before.town.models import Risk

R = TypeVar("R", bound=Risk)


@dataclass(frozen=True)
class Advice:
    icon: str
    steps: tuple[Any, ...]  # lazy translations


SHELTER_IN_PLACE = (
    _("Go into the nearest building."),
    _("Close doors and windows, and stop the ventilation."),
    _("Leave your children at school."),
)
GENERAL = Advice(
    "triangle-alert",
    (_("Follow the authorities’ instructions."), _("Listen to the radio."), _("Call 112 only if a life is in danger.")),
)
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
    "smoke": Advice("cloud-fog", SHELTER_IN_PLACE),
    "gas": Advice("flame", (_("Move away from the area."), _("Light no flame, and do not turn back."))),
    "tsunami": Advice("waves-arrow-up", (_("Walk to high ground."), _("Do not turn back."))),
    "nuclear": Advice("radiation", SHELTER_IN_PLACE),
    "dam": Advice("dam", (_("Walk to high ground."), _("Do not turn back."), _("Leave your children at school."))),
    "drought": Advice(
        "droplet-off",
        (
            _("Follow the water restrictions."),
            _("Do not water gardens or fill pools."),
            _("Light no fire outdoors."),
        ),
    ),
    "ground": Advice(
        "mountain", (_("Move away from the area."), _("Do not turn back."), _("Stay out of damaged buildings."))
    ),
    "quake": Advice(
        "activity",
        (
            _("Shelter under sturdy furniture."),
            _("After the tremor, leave by the stairs."),
            _("Keep away from buildings."),
        ),
    ),
    "avalanche": Advice(
        "mountain-snow",
        (
            _("Stay indoors, away from the slope."),
            _("Stay off closed roads and slopes."),
            _("Leave only when told to."),
        ),
    ),
    "coast": Advice(
        "waves-arrow-up",
        (
            _("Keep away from the shore and sea walls."),
            _("Go upstairs, never to the cellar."),
            _("Stay off flooded roads."),
        ),
    ),
    "cyclone": Advice(
        "tornado",
        (
            _("Stay in a solid building."),
            _("Close the shutters, and keep away from windows."),
            _("Stay in during the lull: the wind returns."),
        ),
    ),
    "water": Advice(
        "glass-water",
        (
            _("Drink and cook with bottled water."),
            _("Wait for the all-clear before drinking tap water."),
            _("Call neighbours who live alone."),
        ),
    ),
    "volcano": Advice(
        "cloud-fog",
        (
            _("Leave as soon as you are told to."),
            _("Keep out of valleys and ravines."),
            _("If ash falls, stay in and cover your nose and mouth."),
        ),
    ),
    "erosion": Advice(
        "shell",
        (
            _("Keep away from the top and foot of cliffs and dunes."),
            _("Stay on open paths."),
            _("Report cracks to the town hall."),
        ),
    ),
    "mine": Advice(
        "pickaxe",
        (
            _("Stay out of old mines and off spoil heaps."),
            _("If the ground moves or you suspect gas, get out and call 112."),
            _("Light no flame, and do not turn back."),
        ),
    ),
    "munitions": Advice(
        "bomb",
        (_("Never touch or move the object."), _("Note the spot, then move away."), _("Tell the police, or call 112.")),
    ),
    "clay": Advice(
        "brick-wall",
        (
            _("Keep rainwater and trees away from foundations."),
            _("Photograph and date any cracks."),
            _("Report them to the town hall and your insurer."),
        ),
    ),
    "radon": Advice(
        "house",
        (
            _("Air your home for ten minutes a day."),
            _("Never block the air vents."),
            _("Measure the radon in your home in winter."),
        ),
    ),
    "health": Advice(
        "stethoscope",
        (
            _("Wash your hands, and air your home."),
            _("If you have symptoms, wear a mask."),
            _("If breathing is hard, call 112."),
        ),
    ),
    "cyber": Advice(
        "shield-alert",
        (_("Beware of messages in the town’s name."), _("Never give a password or bank details.")),
    ),
}


def get_advice(hazard: str) -> Advice:
    return ADVICE.get(hazard, GENERAL)


def group_risks(risks: Iterable[R]) -> list[list[R]]:
    """Group the risks that share their advice, such as a flood and its sub-types. Official ones come first."""
    groups: dict[str, list[R]] = {}
    for risk in risks:
        groups.setdefault(risk.label if risk.hazard == Hazard.OTHER else risk.hazard, []).append(risk)
    return sorted(groups.values(), key=lambda group: not is_official(group))


def is_official(group: Iterable[Risk]) -> bool:
    return any(risk.code for risk in group)
