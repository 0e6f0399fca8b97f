"""Areas exposed to a hazard."""

from django.db import models

from boucle.before.plans.enums import Hazard
from boucle.before.plans.models.plan import Plan


class HazardZone(models.Model):
    plan = models.ForeignKey(Plan, models.CASCADE, related_name="hazard_zones")
    name = models.CharField(max_length=120)
    hazard = models.CharField(max_length=10, choices=Hazard.choices)
    geometry = models.JSONField()  # a GeoJSON MultiPolygon, in WGS 84
    is_public = models.BooleanField(default=False)

    class Meta:
        ordering = ["id"]

    def __str__(self) -> str:
        return self.name
