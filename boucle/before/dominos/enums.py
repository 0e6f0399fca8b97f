"""Service kinds, gate types, vulnerabilities, measure changes and confidence levels."""

from django.db import models
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy


class Gate(models.TextChoices):
    """The rule for how many suppliers of a group must be up. With fewer, the service runs on its reserve."""

    ALL = "all", _("all of them")
    ANY = "any", _("any one of them")
    SOME = "some", _("at least k of them")
    NETWORK = "network", _("at least one in each network")


class Kind(models.TextChoices):
    FEEDER = "feeder", _("electricity feeder")
    SUBSTATION = "substation", _("substation")
    GENERATOR = "generator", _("generator")
    MAST = "mast", _("telephone mast")
    EXCHANGE = "exchange", _("telephone exchange")
    PUMP = "pump", _("pumping station")
    RESERVOIR = "reservoir", _("water reservoir")
    TREATMENT = "treatment", _("water treatment")
    GAS = "gas", _("gas network station")
    FUEL = "fuel", _("fuel station")
    HEAT = "heat", _("district heating")
    HOSPITAL = "hospital", _("hospital")
    CARE_HOME = "care_home", _("care home")
    DEVICES = "devices", _("people who depend on a device")
    EMERGENCY = "emergency", _("fire and rescue")
    LIFT = "lift", _("lift")
    TRAFFIC_LIGHT = "traffic_light", _("traffic light")
    MILKING = "milking", _("milking parlour")
    SCHOOL = "school", _("school")
    SHOP = "shop", _("food shop")
    PHARMACY = "pharmacy", _("pharmacy")
    HOMES = "homes", _("homes")
    OTHER = "other", pgettext_lazy("kind of service", "other")


# These kinds count as vital unless the imported file says otherwise.
VITAL_KINDS = (
    Kind.MAST, Kind.EXCHANGE, Kind.PUMP, Kind.RESERVOIR, Kind.TREATMENT, Kind.HOSPITAL, Kind.CARE_HOME, Kind.DEVICES,
    Kind.EMERGENCY,
)  # fmt: skip


class Vulnerability(models.TextChoices):
    EVERYBODY = "everybody", _("the general public")
    ELDERLY = "elderly", _("elderly people")
    CHILDREN = "children", _("children")
    PATIENTS = "patients", _("patients")
    DISABLED = "disabled", _("people with a disability")
    DEVICES = "devices", _("people who depend on a device")
    ISOLATED = "isolated", _("people living alone or remotely")


# These kinds are always private: homes, life-support devices, and small groups identified by health or age.
HOME_KINDS = (Kind.HOMES, Kind.DEVICES)
HOME_VULNERABILITIES = (Vulnerability.DEVICES, Vulnerability.ISOLATED)  # for services of kind "other"
FRAIL_VULNERABILITIES = (
    Vulnerability.ELDERLY, Vulnerability.PATIENTS, Vulnerability.DISABLED, Vulnerability.DEVICES,
    Vulnerability.ISOLATED,
)  # fmt: skip
PUBLIC_FACILITY_KINDS = (Kind.HOSPITAL, Kind.CARE_HOME, Kind.EMERGENCY, Kind.SCHOOL, Kind.SHOP, Kind.PHARMACY)
MIN_ANONYMOUS_GROUP = 10  # people; a group this large identifies nobody, provided that it has no location


class Change(models.TextChoices):
    AUTONOMY = "autonomy", _("autonomy, in hours")
    REFILL = "refill", _("hours of supply that give an hour of autonomy back")
    FAILURE = "failure", _("probability that the backup fails")
    RESTART = "restart", _("hours to restart once supply is back")
    SHELTERED = "sheltered", _("never cut by the schedule")


class Confidence(models.TextChoices):
    MEASURED = "measured", _("measured")
    DECLARED = "declared", _("declared by the operator")
    ESTIMATED = "estimated", _("estimated")
    ASSUMED = "assumed", _("assumed")
