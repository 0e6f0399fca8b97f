"""Orders to residents, closed roads, flooded zones, and services that are down."""

from django.db import models

from boucle.before.dominos.models import Service
from boucle.during.crisis.enums import ORDER_KINDS, ZoneKind
from boucle.during.crisis.models.room import Room
from boucle.during.crisis.models.shelters import Shelter
from boucle.during.crisis.models.signals import Notice
from boucle.during.crisis.models.street_lists import StreetList


class Zone(StreetList):
    """A part of the territory that the crisis affects. `notice` is its public announcement.

    A zone of `ORDER_KINDS` is an order. Its alerts, the public pages and the list of people derive from it, and it
    holds until staff end it, whatever becomes of its alert or of its crisis.
    """

    uid = models.UUIDField(unique=True)  # idempotency key
    room = models.ForeignKey(Room, models.CASCADE, related_name="zones")
    kind = models.CharField(max_length=9, choices=ZoneKind.choices)
    title = models.CharField(max_length=120)
    # GeoJSON: the shape that staff drew, or the houses of the named streets.
    geometry = models.JSONField(null=True, blank=True)
    is_drawn = models.BooleanField(default=False)
    hazard = models.CharField(max_length=40, blank=True, default="")  # of an order: an event in data/alert_words.json
    shelter = models.ForeignKey(Shelter, models.SET_NULL, null=True, blank=True, related_name="+")  # of an evacuation
    # The shelters inside an order to stay in, while it holds. An order to leave lists them as cases instead.
    confined_shelters = models.ManyToManyField(Shelter, blank=True, related_name="confinements")
    service = models.ForeignKey(Service, models.SET_NULL, null=True, blank=True, related_name="+")
    notice = models.OneToOneField(Notice, models.SET_NULL, null=True, blank=True, related_name="zone")
    created_at = models.DateTimeField()
    ended_at = models.DateTimeField(null=True, blank=True)

    class Meta:
        ordering = ["pk"]

    @property
    def is_order(self) -> bool:
        return self.kind in ORDER_KINDS

    @property
    def is_evacuation(self) -> bool:
        return self.kind == ZoneKind.EVACUATED

    @property
    def is_warning(self) -> bool:
        """Whether it is an order to get ready, which may become an evacuation."""
        return self.kind == ZoneKind.READY

    @property
    def where(self) -> str:
        """The title without its kind. A list of streets is given whole, although the title may cut it."""
        if self.streets and not self.is_drawn:
            return ", ".join(self.streets)
        return self.title.partition(":")[2].strip() or self.title
