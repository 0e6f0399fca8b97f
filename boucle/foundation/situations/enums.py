"""Natures, phases and hazards of situations, and the languages of their instructions."""

from typing import Any

from django.db import models
from django.utils.translation import gettext_lazy as _

from boucle.foundation.core.languages import get_country


class Nature(models.TextChoices):
    REAL = "real", _("real")
    EXERCISE = "exercise", _("exercise")
    TEST = "test", _("test")
    PLANNED = "planned", _("planned event")


# Shown to the public and in open data; exercises and tests must never pass for real events.
PUBLIC_NATURES = (Nature.REAL, Nature.PLANNED)


class Phase(models.TextChoices):
    BEFORE = "before", _("before")
    DURING = "during", _("during")
    AFTER = "after", _("after")


class Hazard(models.TextChoices):
    """The one list of hazards: those of risks, plans, articles, crises and orders. Blank means any."""

    SHEDDING = "shedding", _("load shedding, power cut")
    FLOOD = "flood", _("flood")
    STORM = "storm", _("storm")
    COAST = "coast", _("coastal flooding")
    TSUNAMI = "tsunami", _("tsunami")
    CYCLONE = "cyclone", _("tropical cyclone")
    SNOW = "snow", _("snow and ice")
    HEAT = "heat", _("heat wave")
    DROUGHT = "drought", _("drought, water shortage")
    WATER = "water", _("drinking water cut")
    FIRE = "fire", _("forest fire")
    GROUND = "ground", _("ground movement")
    CLAY = "clay", _("clay shrinkage and swelling")
    EROSION = "erosion", _("coastal erosion")
    QUAKE = "quake", _("earthquake")
    AVALANCHE = "avalanche", _("avalanche")
    VOLCANO = "volcano", _("volcanic eruption")
    RADON = "radon", _("radon")
    MINE = "mine", _("former mines")
    MUNITIONS = "munitions", _("unexploded munitions")
    INDUSTRY = "industry", _("industrial accident")
    TRANSPORT = "transport", _("transport of dangerous goods")
    GAS = "gas", _("gas leak")
    SMOKE = "smoke", _("dangerous smoke")
    NUCLEAR = "nuclear", _("nuclear accident")
    DAM = "dam", _("dam failure")
    HEALTH = "health", _("health crisis")
    CYBER = "cyber", _("cyberattack")
    OTHER = "other", _("other")

    @classmethod
    def list_local(cls) -> list[tuple[str, Any]]:
        """Return the choices without the hazards that the page's country lacks. Forms use `HazardSelect`."""
        return [(each.value, each.label) for each in cls if each not in get_country().absent_hazards]


INSTRUCTION_LANGUAGES = {
    "en": "English",
    "nl": "Nederlands",
    "de": "Deutsch",
    "es": "Español",
    "it": "Italiano",
    "pt": "Português",
    "ar": "العربية",
    "uk": "Українська",
}
