"""Territory levels (widest first), what a commune grants its group, and reference datasets."""

from django.db import models
from django.utils.translation import gettext_lazy as _


class Level(models.TextChoices):
    COUNTRY = "country", _("country")
    REGION = "region", _("region")
    DEPARTMENT = "department", _("department or province")
    EPCI = "epci", _("intermunicipal authority")
    BASIN = "basin", _("basin: communes that share a risk")
    COMMUNE = "commune", _("commune")


class GroupAccess(models.IntegerChoices):
    """What a commune lets the members of the territories around it do. Each level includes those before it."""

    NONE = 0, _("Nothing")  # the commune has left the site
    FIGURES = 1, _("See figures")
    NAMES = 2, _("See names")
    ACT = 3, _("Act for the commune")


class Dataset(models.TextChoices):
    """Public data about a territory, in loading order: borders limit the others, and the slowest come last."""

    BORDERS = "borders", _("Commune borders")
    RISKS = "risks", _("Known risks")
    DISASTERS = "disasters", _("Recognised disasters")
    SERVICES = "services", _("Town hall and emergency services")
    SCHOOLS = "schools", _("Schools")
    ADDRESSES = "addresses", _("Addresses")
    FLOODS = "floods", _("Flood zones")
    PLANS = "ppr", _("Risk prevention plans (PPR)")
    PLACES = "places", _("Nurseries, care homes, halls and networks")
    STREETS = "streets", _("Street map")


class LoadStatus(models.TextChoices):
    QUEUED = "queued", _("waiting to start")
    RUNNING = "running", _("loading")
    DONE = "done", _("loaded")
    EMPTY = "empty", _("nothing found")
    FAILED = "failed", _("loading failed")
