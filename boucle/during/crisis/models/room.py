"""Crisis rooms, and who holds which role in them."""

from django.conf import settings
from django.db import models
from django.utils.translation import gettext_lazy as _

from boucle.foundation.situations.models import Situation

USER = settings.AUTH_USER_MODEL


class Room(models.Model):
    """A situation's crisis room, created on first use. Log writers lock this row so that numbering is gapless."""

    situation = models.OneToOneField(Situation, models.PROTECT, primary_key=True, related_name="room")
    last_line = models.PositiveIntegerField(default=0)  # number of the latest log entry
    last_report = models.PositiveIntegerField(default=0)  # number of the latest signed situation report
    roles = models.JSONField(default=list)  # roles that can be asked to acknowledge an entry: "Mayor", "Rescue"
    # The secret in the field staff's link; empty if there is no link.
    join_key = models.CharField(max_length=64, blank=True, default="")
    field_phone = models.CharField(max_length=30, blank=True, default="")  # where field staff reach the crisis cell
    round_hours = models.PositiveSmallIntegerField(default=24)  # how long good news of a person counts
    has_automatic_rounds = models.BooleanField(default=False, db_default=False)  # the machine makes welfare calls
    asks_news = models.BooleanField(default=False)  # staff have started a round for everybody
    opened_at = models.DateTimeField()

    class Meta:
        ordering = ["-pk"]

    @property
    def channel(self) -> str:
        return f"watch:{self.pk}"  # pages left open during an upgrade still listen to this name


class Seat(models.Model):
    """A member's period in a role, until they leave or are replaced."""

    room = models.ForeignKey(Room, models.CASCADE, related_name="seats")
    user = models.ForeignKey(USER, models.CASCADE, related_name="+")
    role = models.CharField(max_length=60)
    since = models.DateTimeField()
    until = models.DateTimeField(null=True, blank=True)

    class Meta:
        ordering = ["role", "since"]
        constraints = [
            models.UniqueConstraint(
                fields=["room", "user"],
                condition=models.Q(until__isnull=True),
                name="seat_one_at_a_time",
                violation_error_message=_("Somebody fills one role at a time."),
            )
        ]
