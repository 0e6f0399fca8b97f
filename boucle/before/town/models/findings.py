"""What public sources say about a town, and what the town answered."""

from django.db import models

from boucle.before.town.enums import FindingKind
from boucle.before.town.models.exposure import HazardZone
from boucle.before.town.models.records import Refuge, Role, Site
from boucle.foundation.territories.models import Territory


class Finding(models.Model):
    """One thing, as one source last described it. It changes no record until somebody accepts it."""

    town = models.ForeignKey(Territory, models.CASCADE, related_name="+")
    dataset = models.CharField(max_length=9)  # a value of `territories.enums.Dataset`
    key = models.CharField(max_length=80)  # its id at the source
    source = models.CharField(max_length=80)  # the publisher, credited on the record
    kind = models.CharField(max_length=10, choices=FindingKind.choices)
    reference = models.CharField(max_length=40, blank=True)  # an official id that sources share, such as a UAI
    facts = models.JSONField()  # see `findings.engine.Facts`
    geometry = models.JSONField(null=True, blank=True)  # of a zone
    is_gone = models.BooleanField(default=False)  # the source no longer lists it
    answered = models.JSONField(null=True, blank=True)  # the facts that the town accepted or set aside
    # What it became. An answered finding with none of these was set aside, or its record was deleted since.
    stake = models.ForeignKey(Site, models.SET_NULL, null=True, blank=True, related_name="+")
    refuge = models.ForeignKey(Refuge, models.SET_NULL, null=True, blank=True, related_name="+")
    person = models.ForeignKey(Role, models.SET_NULL, null=True, blank=True, related_name="+")
    zone = models.ForeignKey(HazardZone, models.SET_NULL, null=True, blank=True, related_name="+")

    class Meta:
        ordering = ["id"]
        constraints = [models.UniqueConstraint(fields=["town", "dataset", "key"], name="finding_once")]
