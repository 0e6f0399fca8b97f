"""Municipal orders (arrêtés) and requisitions."""

from django.conf import settings
from django.db import models
from django.utils.translation import gettext_lazy as _

from boucle.during.crisis.enums import DecreeKind
from boucle.during.crisis.models.room import Room
from boucle.during.crisis.models.zones import Zone


class Decree(models.Model):
    """An order as it was issued for the mayor's signature. It is never edited: a later order repeals it."""

    uid = models.UUIDField(unique=True)  # idempotency key
    room = models.ForeignKey(Room, models.PROTECT, related_name="orders")
    number = models.PositiveIntegerField()  # gapless in its room
    # As printed. It stays the same when the standby laptop's orders are numbered after the site's.
    reference = models.CharField(max_length=40)
    kind = models.CharField(max_length=11, choices=DecreeKind.choices)
    commune = models.CharField(max_length=200)
    subject = models.CharField(max_length=500)  # the streets, or what is requisitioned; never a person's name
    title = models.CharField(max_length=200)
    text = models.TextField()  # one paragraph per line
    signatory = models.CharField(max_length=200)
    ends_at = models.DateTimeField(null=True, blank=True)  # None: until it is repealed
    repeals = models.ForeignKey("self", models.PROTECT, null=True, blank=True, related_name="repealed_by")
    zone = models.ForeignKey(Zone, models.SET_NULL, null=True, blank=True, related_name="municipal_orders")
    issued_by = models.ForeignKey(settings.AUTH_USER_MODEL, models.PROTECT, related_name="+")
    issued_at = models.DateTimeField()

    class Meta:
        db_table = "watch_municipalorder"  # its released name
        ordering = ["-number"]
        constraints = [
            models.UniqueConstraint(
                fields=["room", "number"],
                name="order_number_once",
                violation_error_message=_("Another order has this number."),
            )
        ]
