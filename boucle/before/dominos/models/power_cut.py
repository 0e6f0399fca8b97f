"""The answers to a plan's power cut test."""

from django.db import models

from boucle.before.dominos.models.inventory import Inventory
from boucle.before.dominos.models.schedule import Schedule
from boucle.before.plans.models import Plan, Section


class PowerCut(models.Model):
    """A plan's power cut test. `written` holds what it last put in the plan: whatever differs is somebody's edit.

    Earlier releases copied the town's sites to `inventory` and `schedule`. That copy is hidden until somebody edits it.
    """

    plan = models.OneToOneField(Plan, models.CASCADE, related_name="+")
    inventory = models.OneToOneField(Inventory, models.SET_NULL, null=True, blank=True, related_name="power_cut")
    schedule = models.ForeignKey(Schedule, models.SET_NULL, null=True, blank=True, related_name="+")
    section = models.ForeignKey(Section, models.SET_NULL, null=True, blank=True, related_name="+")
    answers = models.JSONField(default=dict)
    written = models.JSONField(default=dict)

    class Meta:
        ordering = ["id"]
