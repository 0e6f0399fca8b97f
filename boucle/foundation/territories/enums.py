"""Territory levels (widest first), reference datasets and their loading statuses."""

from django.db import models
from django.utils.translation import gettext_lazy as _


class Level(models.TextChoices):
    COUNTRY = "country", _("country")
    REGION = "region", _("region")
    DEPARTMENT = "department", _("department or province")
    EPCI = "epci", _("intermunicipal authority")
    BASIN = "basin", _("basin: communes that share a risk")
    COMMUNE = "commune", _("commune")


class Dataset(models.TextChoices):
    """Reference data about a territory, in loading order. Borders come first, because they limit the street map."""

    BORDERS = "borders", _("Commune borders")
    RISKS = "risks", _("Known risks")
    ADDRESSES = "addresses", _("Addresses")
    STREETS = "streets", _("Street map")
    DISASTERS = "disasters", _("Recognised disasters")
    FLOODS = "floods", _("Flood zones")
    SERVICES = "services", _("Town hall and emergency services")
    SCHOOLS = "schools", _("Schools")
    PLACES = "places", _("Nurseries, care homes, halls and networks")


class LoadStatus(models.TextChoices):
    QUEUED = "queued", _("waiting to start")
    RUNNING = "running", _("loading")
    DONE = "done", _("loaded")
    EMPTY = "empty", _("nothing found")
    FAILED = "failed", _("loading failed")
