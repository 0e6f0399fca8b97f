"""Offers to take over an item, made to another crisis room."""

from django.conf import settings
from django.db import models
from django.db.models import Q
from django.utils.translation import gettext_lazy as _

from boucle.during.cases.models import Case
from boucle.during.crisis.enums import TransferOutcome
from boucle.during.crisis.models.room import Room
from boucle.during.crisis.models.signals import Signal
from boucle.during.mutual_aid.models import Need
from boucle.foundation.territories.models import Territory

USER = settings.AUTH_USER_MODEL

Item = Signal | Need | Case


class Transfer(models.Model):
    """A signal, request for help or case that is offered to `room`. It stays with its holder until accepted."""

    room = models.ForeignKey(Room, models.CASCADE, related_name="transfers")
    holder = models.ForeignKey(Territory, models.PROTECT, related_name="+")  # when it was offered
    signal = models.ForeignKey(Signal, models.CASCADE, null=True, blank=True, related_name="transfers")
    need = models.ForeignKey(Need, models.CASCADE, null=True, blank=True, related_name="transfers")
    # Named after its released route.
    party = models.ForeignKey(Case, models.CASCADE, null=True, blank=True, related_name="transfers")
    offered_at = models.DateTimeField()
    # Null: offered on arrival, because it may concern this room.
    offered_by = models.ForeignKey(USER, models.PROTECT, null=True, blank=True, related_name="+")
    outcome = models.CharField(max_length=9, choices=TransferOutcome.choices, blank=True)  # empty: waiting
    ended_at = models.DateTimeField(null=True, blank=True)
    ended_by = models.ForeignKey(USER, models.PROTECT, null=True, blank=True, related_name="+")

    class Meta:
        ordering = ["id"]
        constraints = [
            models.CheckConstraint(
                condition=Q(signal__isnull=False, need=None, party=None)
                | Q(signal=None, need__isnull=False, party=None)
                | Q(signal=None, need=None, party__isnull=False),
                name="transfer_one_item",
                violation_error_message=_("A transfer is about one signal, request or person."),
            )
        ]
        indexes = [models.Index(fields=["room"], condition=Q(ended_at=None), name="transfer_waiting")]

    @property
    def item(self) -> Item:
        item = self.signal or self.need or self.party
        assert item is not None
        return item
