"""Other Boucle sites, and the requests exchanged with them or between the communes of a group."""

from django.db import models
from django.db.models import Q
from django.utils.translation import gettext_lazy as _

from boucle.before.town.enums import MeansType
from boucle.before.town.models import Equipment, Refuge
from boucle.during.crisis.enums import RequestStepKind
from boucle.during.crisis.models.room import Room
from boucle.during.crisis.models.shelters import Shelter
from boucle.during.crisis.models.sources import Source
from boucle.foundation.territories.models import Territory

PLACES = "places"
REQUEST_TYPES = [(PLACES, _("places in a shelter")), *MeansType.choices]


class NeighbourSite(models.Model):
    territory = models.ForeignKey(Territory, models.PROTECT, related_name="+")
    name = models.CharField(max_length=120)
    url = models.URLField(max_length=400)  # of its territory's home page
    phone = models.CharField(max_length=30)
    key = models.CharField(max_length=100)  # shared by both sites; stored unhashed because this site also sends it
    is_on = models.BooleanField(default=True)
    source = models.OneToOneField(Source, models.SET_NULL, null=True, blank=True, related_name="neighbour_site")
    datasets = models.JSONField(default=dict, blank=True)  # the rows of the last complete download
    read_at = models.DateTimeField(null=True, blank=True)
    next_at = models.DateTimeField()  # next download
    error = models.CharField(max_length=40, blank=True)  # code of the last download's error

    class Meta:
        ordering = ["name", "id"]
        constraints = [
            models.UniqueConstraint(fields=["territory", "url"], name="neighbour_site_once"),
            models.UniqueConstraint(fields=["territory", "key"], name="neighbour_key_once"),
        ]

    def __str__(self) -> str:
        return self.name


class ResourceRequest(models.Model):
    """A request for equipment, a team or places in a shelter.

    The borrower and the lender each hold a row with the same `uid`, whether they are on two sites or on one.
    """

    uid = models.UUIDField()
    territory = models.ForeignKey(Territory, models.PROTECT, related_name="+")  # holds this row
    # The other party: another site, or a territory of this one.
    neighbour = models.ForeignKey(NeighbourSite, models.PROTECT, null=True, blank=True, related_name="requests")
    partner = models.ForeignKey(Territory, models.PROTECT, null=True, blank=True, related_name="+")
    # What is asked of a partner. A request to the group has only a variety, until the group chooses a record.
    variety = models.CharField(max_length=9, choices=REQUEST_TYPES, blank=True, default="")
    means = models.ForeignKey(Equipment, models.SET_NULL, null=True, blank=True, related_name="+")
    refuge = models.ForeignKey(Refuge, models.SET_NULL, null=True, blank=True, related_name="+")
    shelter = models.ForeignKey(Shelter, models.SET_NULL, null=True, blank=True, related_name="requests")
    # None if its holder has no crisis open.
    room = models.ForeignKey(Room, models.CASCADE, null=True, blank=True, related_name="+")
    is_incoming = models.BooleanField()
    is_exercise = models.BooleanField()
    name = models.CharField(max_length=160)
    state = models.CharField(max_length=10, choices=RequestStepKind.choices, default=RequestStepKind.ASKED)
    created_at = models.DateTimeField()
    unread_since = models.DateTimeField(null=True, blank=True)  # the lender's answer, until somebody here notes it

    class Meta:
        ordering = ["-id"]
        constraints = [
            models.UniqueConstraint(fields=["neighbour", "uid"], name="resource_request_once"),
            models.UniqueConstraint(
                fields=["uid", "is_incoming"], condition=Q(neighbour=None), name="resource_request_once_a_side"
            ),
            models.CheckConstraint(
                condition=Q(neighbour=None, partner__isnull=False) | Q(partner=None, neighbour__isnull=False),
                name="resource_request_one_party",
            ),
        ]

    @property
    def party(self) -> NeighbourSite | Territory:
        party = self.neighbour or self.partner
        assert party is not None
        return party

    @property
    def record(self) -> Equipment | Refuge | None:
        return self.means or self.refuge

    @property
    def is_for_places(self) -> bool:
        return self.variety == PLACES

    @property
    def quantity(self) -> int:
        """The units that were granted, or else asked for."""
        return next((step.quantity for step in reversed(list(self.steps.all())) if step.quantity), 0)


class RequestStep(models.Model):
    """A change in a request's state, such as accepted or returned.

    A request has at most one step of each kind, so a message received twice is ignored.
    """

    request = models.ForeignKey(ResourceRequest, models.CASCADE, related_name="steps")
    kind = models.CharField(max_length=10, choices=RequestStepKind.choices)
    quantity = models.PositiveIntegerField(null=True, blank=True)
    note = models.CharField(max_length=500, blank=True)
    is_local = models.BooleanField()  # taken by the holder of the request's row, not by the other party
    at = models.DateTimeField()
    # When to try sending again; None if acknowledged, or if the other site sent it.
    next_at = models.DateTimeField(null=True, blank=True)
    error = models.CharField(max_length=40, blank=True)  # code of the last attempt's error

    class Meta:
        ordering = ["id"]
        constraints = [models.UniqueConstraint(fields=["request", "kind"], name="request_step_once")]
        indexes = [models.Index(fields=["next_at"], condition=Q(next_at__isnull=False), name="request_step_due")]
