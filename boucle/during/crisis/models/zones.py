"""Closed roads, flooded or evacuated zones, and services that are down."""

from django.db import models

from boucle.before.dominos.models import Service
from boucle.during.crisis.enums import ZoneKind
from boucle.during.crisis.models.room import Room
from boucle.during.crisis.models.signals import Notice


class Zone(models.Model):
    """A part of the territory that the crisis affects. `notice` is its public announcement."""

    uid = models.UUIDField(unique=True)  # idempotency key
    room = models.ForeignKey(Room, models.CASCADE, related_name="zones")
    kind = models.CharField(max_length=9, choices=ZoneKind.choices)
    title = models.CharField(max_length=120)
    streets = models.JSONField(default=list)  # as staff named them
    # GeoJSON: the shape that staff drew, or the houses of the named streets.
    geometry = models.JSONField(null=True, blank=True)
    is_drawn = models.BooleanField(default=False)
    service = models.ForeignKey(Service, models.SET_NULL, null=True, blank=True, related_name="+")
    notice = models.OneToOneField(Notice, models.SET_NULL, null=True, blank=True, related_name="zone")
    created_at = models.DateTimeField()
    ended_at = models.DateTimeField(null=True, blank=True)

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return self.title
