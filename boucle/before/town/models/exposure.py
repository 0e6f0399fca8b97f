"""Where a town is exposed, and the disasters that it has known."""

from django.db import models

from boucle.foundation.situations.enums import Hazard
from boucle.foundation.territories.models import Territory


class HazardZone(models.Model):
    town = models.ForeignKey(Territory, models.PROTECT, related_name="+")
    name = models.CharField(max_length=120)
    hazard = models.CharField(max_length=10, choices=Hazard.choices)
    geometry = models.JSONField()  # a GeoJSON MultiPolygon, in WGS 84
    is_public = models.BooleanField(default=False)
    source = models.CharField(max_length=200, blank=True)  # empty if the town drew or uploaded it

    class Meta:
        ordering = ["id"]

    def __str__(self) -> str:
        return self.name


class Disaster(models.Model):
    """An event that a ministerial order recognised as a natural disaster (arrêté CatNat)."""

    town = models.ForeignKey(Territory, models.CASCADE, related_name="+")
    label = models.CharField(max_length=160)
    started_on = models.DateField()
    ended_on = models.DateField()
    published_on = models.DateField(null=True, blank=True)  # in the Journal officiel

    class Meta:
        ordering = ["-started_on", "label", "id"]

    def __str__(self) -> str:
        return self.label
