"""Equipment and teams, and their commitments during a crisis."""

from django.db import models
from django.db.models import Q

from boucle.before.town.models import Equipment, Reserve
from boucle.during.crisis.models.room import Room
from boucle.foundation.tasks.models import Task


class Resource(models.Model):
    """A piece of equipment or a team that a crisis can use.

    - If the resource is listed in a plan, this row is created on first use. The `means` field points to the plan's
      equipment, or the `reserve` field to the plan's team. All real crises share the row, so `room` is null.
    - If the resource is used in an exercise or added by hand, the row belongs to one room.
    """

    room = models.ForeignKey(Room, models.CASCADE, null=True, blank=True, related_name="resources")
    means = models.ForeignKey(Equipment, models.SET_NULL, null=True, blank=True, related_name="+")
    reserve = models.ForeignKey(Reserve, models.SET_NULL, null=True, blank=True, related_name="+")
    name = models.CharField(max_length=160)
    quantity = models.PositiveIntegerField(null=True, blank=True)  # None: unknown
    is_team = models.BooleanField(default=False)
    form_key = models.UUIDField(null=True, blank=True, unique=True)  # idempotency key

    class Meta:
        ordering = ["id"]


class Commitment(models.Model):
    """Units of a resource that are committed or out of service, until they are released."""

    resource = models.ForeignKey(Resource, models.CASCADE, related_name="commitments")
    room = models.ForeignKey(Room, models.CASCADE, related_name="commitments")
    quantity = models.PositiveIntegerField()
    is_out_of_service = models.BooleanField(default=False)
    place = models.CharField(max_length=200, blank=True)
    task = models.ForeignKey(Task, models.SET_NULL, null=True, blank=True, related_name="commitments")
    since = models.DateTimeField()
    released_at = models.DateTimeField(null=True, blank=True)
    form_key = models.UUIDField(unique=True)  # idempotency key

    class Meta:
        ordering = ["id"]
        indexes = [models.Index(fields=["resource"], condition=Q(released_at=None), name="commitment_current")]
