"""The link between a plan and the inventory that was drafted from it."""

from django.db import models

from boucle.before.dominos.models.inventory import Inventory
from boucle.before.dominos.models.schedule import Schedule
from boucle.before.plans.models import Plan, Section


class PowerCut(models.Model):
    """A plan's power cut test. `written` holds what the test last saved: whatever differs is somebody's edit."""

    plan = models.OneToOneField(Plan, models.CASCADE, related_name="+")
    inventory = models.OneToOneField(Inventory, models.CASCADE, related_name="power_cut")
    schedule = models.ForeignKey(Schedule, models.SET_NULL, null=True, blank=True, related_name="+")
    section = models.ForeignKey(Section, models.SET_NULL, null=True, blank=True, related_name="+")
    answers = models.JSONField(default=dict)
    written = models.JSONField(default=dict)

    class Meta:
        ordering = ["id"]

    def __str__(self) -> str:
        return str(self.plan_id)
