"""The state of a home, where its household sleeps, and what the commune asks for and spends."""

from django.db import models
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy


class Damage(models.TextChoices):
    """From the least to the most serious."""

    NONE = "none", _("No damage")
    DAMAGED = "damaged", pgettext_lazy("home", "Damaged")
    UNINHABITABLE = "uninhabitable", pgettext_lazy("home", "Uninhabitable")


STRICKEN = (Damage.DAMAGED, Damage.UNINHABITABLE)


def get_worst(*damages: str) -> str:
    return max(damages, key=["", *Damage.values].index)


class Lodging(models.TextChoices):
    NOWHERE = "nowhere", _("Nowhere to sleep")
    SHELTER = "shelter", _("In an emergency shelter")
    RELATIVES = "relatives", _("With family or friends")
    TEMPORARY = "temporary", _("Hotel or temporary housing")
    HOME = "home", _("In the stricken home")
    RETURNED = "returned", _("Back home, after repairs")
    ELSEWHERE = "elsewhere", _("In another permanent home")


AWAY = (Lodging.NOWHERE, Lodging.SHELTER, Lodging.RELATIVES, Lodging.TEMPORARY)
AT_HOME = (Lodging.HOME, Lodging.RETURNED)
SETTLED = (Lodging.RETURNED, Lodging.ELSEWHERE)
REHOUSED = (Lodging.RELATIVES, Lodging.TEMPORARY, Lodging.HOME, *SETTLED)


class Tenure(models.TextChoices):
    OWNER = "owner", _("Owner, main residence")
    TENANT = "tenant", _("Tenant, main residence")
    OTHER = "other", _("Second home, let property or business")


class Need(models.TextChoices):
    ESSENTIALS = "essentials", _("Food and clothes")
    CLEANING = "cleaning", _("Pumping and cleaning")
    FURNITURE = "furniture", _("Furniture and heating")
    MONEY = "money", _("Emergency financial aid")
    PAPERWORK = "paperwork", _("Help with paperwork")
    SUPPORT = "support", _("Psychological support")


class Phenomenon(models.TextChoices):
    FLOOD = "flood", _("Flood, runoff or mudflow")
    GROUNDWATER = "groundwater", _("Rising groundwater")
    SEA = "sea", _("Waves or flooding by the sea")
    GROUND = "ground", _("Ground movement")
    DROUGHT = "drought", _("Drought on clay soil")
    QUAKE = "quake", pgettext_lazy("phenomenon", "Earthquake")
    AVALANCHE = "avalanche", pgettext_lazy("phenomenon", "Avalanche")
    CYCLONE = "cyclone", _("Cyclonic wind (145 km/h sustained, 215 in gusts)")
    WIND = "wind", pgettext_lazy("phenomenon", "Windstorm")
    HAIL = "hail", pgettext_lazy("phenomenon", "Hail")
    SNOW = "snow", _("Weight of snow")
    LIGHTNING = "lightning", pgettext_lazy("phenomenon", "Lightning")
    FIRE = "fire", pgettext_lazy("phenomenon", "Fire")


class Decision(models.TextChoices):
    GRANTED = "granted", _("Recognition granted")
    REFUSED = "refused", _("Recognition refused")


class CostKind(models.TextChoices):
    EXPENSE = "expense", pgettext_lazy("cost", "Expense")
    DAMAGE = "damage", _("Damage to public property")
    REQUISITION = "requisition", pgettext_lazy("cost", "Requisition")
    VOLUNTEERS = "volunteers", _("Volunteers’ hours")
