"""The areas that a town plans to evacuate as one."""

from django.db import models

from boucle.before.town.models.exposure import HazardZone
from boucle.before.town.models.records import Refuge
from boucle.foundation.situations.enums import Hazard
from boucle.foundation.territories.addresses.values import Stretch, load_stretch
from boucle.foundation.territories.models import Territory


class Sector(models.Model):
    """Its area is a hazard zone or some streets. It has none left if its zone is deleted."""

    town = models.ForeignKey(Territory, models.PROTECT, related_name="+")
    name = models.CharField(max_length=120)
    hazard = models.CharField(max_length=10, choices=Hazard.choices, blank=True)  # blank: any
    zone = models.ForeignKey(HazardZone, models.SET_NULL, null=True, blank=True, related_name="sectors")
    stretches = models.JSONField(default=list, blank=True)  # see `Stretch`
    assembly_point = models.CharField(max_length=120, blank=True)
    route = models.CharField(max_length=500, blank=True)
    transport = models.CharField(max_length=300, blank=True)  # staff only
    refuge = models.ForeignKey(Refuge, models.SET_NULL, null=True, blank=True, related_name="+")
    form_key = models.UUIDField(null=True, blank=True, unique=True, editable=False)

    class Meta:
        ordering = ["id"]

    def __str__(self) -> str:
        return self.name

    def list_stretches(self) -> list[Stretch]:
        return list(map(load_stretch, self.stretches))

    @property
    def area_name(self) -> str:
        return self.zone.name if self.zone else ", ".join(each.label for each in self.list_stretches())
