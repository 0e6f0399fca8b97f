"""Shelters, their registers of households, and the access log of those registers."""

from django.conf import settings
from django.db import models

from boucle.before.town.models import Refuge
from boucle.during.cases.models import Case
from boucle.during.crisis.models.room import Room
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.territories.addresses.stored import Addressed
from boucle.foundation.territories.models import Territory


class Shelter(Addressed):
    """A place that receives people. It stays open after its crisis is closed, until somebody closes it."""

    room = models.ForeignKey(Room, models.CASCADE, related_name="shelters")
    # The room's territory, a territory inside it, or its host's if it is lent.
    territory = models.ForeignKey(Territory, models.PROTECT, related_name="+")
    refuge = models.ForeignKey(Refuge, models.SET_NULL, null=True, blank=True, related_name="+")  # its entry in a plan
    # Places that the refuge's town lends to the room. The town runs them, and the register is of the room's people.
    is_lent = models.BooleanField(default=False, db_default=False)
    # The shelter's public page. Null in an exercise.
    fiche = models.OneToOneField(Contribution, models.SET_NULL, null=True, blank=True, related_name="+")
    name = models.CharField(max_length=160)
    address = models.CharField(max_length=200, blank=True)
    phone = models.CharField(max_length=30, blank=True)  # a public number, never the keyholder's own
    access = models.CharField(max_length=500, blank=True)  # steps, doors, parking
    capacity = models.PositiveIntegerField(null=True, blank=True)  # None: unknown
    is_declared_full = models.BooleanField(default=False)  # set by staff, regardless of the occupancy
    occupancy = models.PositiveIntegerField(default=0)  # people present, recounted after each change of the register
    peak = models.PositiveIntegerField(default=0)  # highest occupancy
    link_key = models.CharField(max_length=64, blank=True)  # the secret in the check-in link; empty if there is no link
    opened_at = models.DateTimeField()
    closed_at = models.DateTimeField(null=True, blank=True)
    confirmed_at = models.DateTimeField(null=True, blank=True)  # when its desk last said that its register is right
    form_key = models.UUIDField(null=True, blank=True, unique=True)  # idempotency key

    # Set by `with_orders`.
    is_evacuated: bool
    is_confined: bool

    class Meta:
        ordering = ["id"]

    def __str__(self) -> str:
        return self.name

    @property
    def free_places(self) -> int | None:
        if self.is_declared_full:
            return 0
        return None if self.capacity is None else max(0, self.capacity - self.occupancy)

    @property
    def is_under_order(self) -> bool:
        """Nobody may be sent there."""
        return self.is_evacuated or self.is_confined

    @property
    def is_full(self) -> bool:
        return self.free_places == 0


class Stay(Addressed):
    """One stay of a household in a shelter. `erase_households` later erases its personal fields."""

    TERRITORY_PATHS = ("shelter__room__situation__territory",)
    all_pets: str  # set by `shelters.queries.add_all_pets`

    shelter = models.ForeignKey(Shelter, models.CASCADE, related_name="households")
    case = models.ForeignKey(Case, models.SET_NULL, null=True, blank=True, related_name="stays")
    name = models.CharField(max_length=120, blank=True)
    name_key = models.TextField(blank=True)  # the name's words, sorted, without case or accents
    size = models.PositiveSmallIntegerField()
    left_behind = models.PositiveSmallIntegerField(null=True, blank=True)  # people of the household who did not come
    phone = models.CharField(max_length=60, blank=True)
    address = models.CharField(max_length=200, blank=True)
    pets = models.CharField(max_length=120, blank=True, default="", db_default="")  # as typed: "2 chiens, 1 chat"
    needs = models.TextField(blank=True)
    needs_met_at = models.DateTimeField(null=True, blank=True)
    arrived_at = models.DateTimeField()
    left_at = models.DateTimeField(null=True, blank=True)
    # The stay that superseded this one, so that undoing the link between their cases brings it back.
    replaced_by = models.ForeignKey("self", models.SET_NULL, null=True, blank=True, related_name="+")
    # True if the household has a later stay; totals then skip this one.
    is_superseded = models.BooleanField(default=False)
    form_key = models.UUIDField(unique=True)  # idempotency key

    class Meta:
        db_table = "watch_household"
        ordering = ["-id"]
        indexes = [models.Index(fields=["shelter", "left_at"], name="household_present")]


class RegisterAccess(models.Model):
    """An access log entry, written whenever names from a shelter's register are shown."""

    shelter = models.ForeignKey(Shelter, models.CASCADE, related_name="accesses")
    user = models.ForeignKey(settings.AUTH_USER_MODEL, models.SET_NULL, null=True, blank=True, related_name="+")
    is_by_link = models.BooleanField(default=False)
    is_search = models.BooleanField(default=False)
    count = models.PositiveIntegerField()  # households shown
    at = models.DateTimeField()

    class Meta:
        ordering = ["-id"]
