"""The pictogram of each hazard, and the model instructions of a risk whose town has not written its own."""

from dataclasses import dataclass
from typing import Any

from django.utils.translation import gettext_lazy as _


@dataclass(frozen=True)
class Advice:
    icon: str
    steps: tuple[Any, ...]  # lazy translations


RADIO = _("Listen to the radio.")
DANGER = _("If somebody is in danger, call 112.")
SCHOOL = _("Leave your children at school.")
POWER_OFF = _("Turn off the gas and electricity.")
SHELTER_IN_PLACE = (
    _("Go into the nearest building."),
    _("Close doors and windows, and stop the ventilation."),
    SCHOOL,
)
GENERAL = Advice(
    "triangle-alert",
    (_("Follow the authorities’ instructions."), RADIO, _("Call 112 only if a life is in danger.")),
)
ADVICE = {
    "flood": Advice(
        "waves-horizontal", (_("Go upstairs, never to the cellar."), POWER_OFF, _("Stay off flooded roads."), SCHOOL)
    ),
    "storm": Advice(
        "wind",
        (
            _("Stay in a solid building."),
            _("Put off your journeys."),
            _("Never touch a fallen cable."),
            _("Keep away from trees and roofs."),
        ),
    ),
    "heat": Advice(
        "thermometer-sun",
        (
            _("Drink before you are thirsty."),
            _("Close the shutters by day."),
            _("Call neighbours who live alone."),
            _("If somebody feels faint, call 112."),
        ),
    ),
    "snow": Advice(
        "snowflake",
        (
            _("Put off your journeys."),
            _("Never block the air vents."),
            _("Call neighbours who live alone."),
            _("Report anybody who sleeps outdoors."),
        ),
    ),
    "fire": Advice(
        "flame",
        (
            _("Call 112 and say where the fire is."),
            _("Stay in a solid building."),
            _("Leave only when told to."),
            _("Close shutters and air vents."),
        ),
    ),
    "shedding": Advice(
        "zap-off",
        (
            _("Do not take the lift."),
            _("Never run a generator indoors."),
            _("Tell the town hall if you rely on a medical device."),
            _("Keep the fridge closed, and save your phone’s battery."),
        ),
    ),
    "industry": Advice("factory", (*SHELTER_IN_PLACE, _("Light no flame, and listen to the radio."))),
    "transport": Advice("truck", (*SHELTER_IN_PLACE, _("Light no flame, and listen to the radio."))),
    "smoke": Advice("cloud-fog", (*SHELTER_IN_PLACE, RADIO)),
    "gas": Advice(
        "flame",
        (_("Move away from the area."), _("Light no flame, and do not turn back."), _("Call 112 once you are clear.")),
    ),
    "tsunami": Advice(
        "waves-arrow-up",
        (
            _("Walk to high ground."),
            _("Do not turn back."),
            _("Stay there until the alert ends: more waves may follow."),
        ),
    ),
    "nuclear": Advice("radiation", (*SHELTER_IN_PLACE, _("Take iodine only when told to."))),
    "dam": Advice("dam", (_("Walk to high ground."), _("Do not turn back."), SCHOOL, RADIO)),
    "drought": Advice(
        "droplet-off",
        (_("Follow the water restrictions."), _("Do not water gardens or fill pools."), _("Light no fire outdoors.")),
    ),
    "ground": Advice(
        "mountain", (_("Move away from the area."), _("Do not turn back."), _("Stay out of damaged buildings."), DANGER)
    ),
    "quake": Advice(
        "activity",
        (
            _("Shelter under sturdy furniture."),
            _("After the tremor, leave by the stairs."),
            _("Keep away from buildings."),
            POWER_OFF,
        ),
    ),
    "avalanche": Advice(
        "mountain-snow",
        (
            _("Stay indoors, away from the slope."),
            _("Stay off closed roads and slopes."),
            _("Leave only when told to."),
            DANGER,
        ),
    ),
    "coast": Advice(
        "waves-arrow-up",
        (
            _("Keep away from the shore and sea walls."),
            _("Go upstairs, never to the cellar."),
            _("Stay off flooded roads."),
            POWER_OFF,
        ),
    ),
    "cyclone": Advice(
        "tornado",
        (
            _("Stay in a solid building."),
            _("Close the shutters, and keep away from windows."),
            _("Stay in during the lull: the wind returns."),
            RADIO,
        ),
    ),
    "water": Advice(
        "glass-water",
        (
            _("Drink and cook with bottled water."),
            _("Wait for the all-clear before drinking tap water."),
            _("Call neighbours who live alone."),
            _("Boiling does not remove chemical pollution."),
        ),
    ),
    "volcano": Advice(
        "cloud-fog",
        (
            _("Leave as soon as you are told to."),
            _("Keep out of valleys and ravines."),
            _("If ash falls, stay in and cover your nose and mouth."),
            RADIO,
        ),
    ),
    "erosion": Advice(
        "shell",
        (
            _("Keep away from the top and foot of cliffs and dunes."),
            _("Stay on open paths."),
            _("Report cracks to the town hall."),
            DANGER,
        ),
    ),
    "mine": Advice(
        "pickaxe",
        (
            _("Stay out of old mines and off spoil heaps."),
            _("If the ground moves or you suspect gas, get out and call 112."),
            _("Light no flame, and do not turn back."),
            _("Do not drink from local wells or springs."),
        ),
    ),
    "munitions": Advice(
        "bomb",
        (
            _("Never touch or move the object."),
            _("Note the spot, then move away."),
            _("Tell the police, or call 112."),
            _("Light no fire nearby."),
        ),
    ),
    "clay": Advice(
        "brick-wall",
        (
            _("Keep rainwater and trees away from foundations."),
            _("Photograph and date any cracks."),
            _("Report them to the town hall and your insurer."),
            _("If a wall may fall, get out and call 112."),
        ),
    ),
    "radon": Advice(
        "house",
        (
            _("Air your home for ten minutes a day."),
            _("Never block the air vents."),
            _("Measure the radon in your home in winter."),
            _("Above 300 Bq/m³, have the floor sealed and the ventilation improved."),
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
        (_("Beware of messages in the town’s name."), _("Never give a password or bank details."), DANGER),
    ),
}


def get_advice(hazard: str) -> Advice:
    return ADVICE.get(hazard, GENERAL)
