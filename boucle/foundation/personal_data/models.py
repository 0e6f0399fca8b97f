"""The log of searches, exports and erasures, the erasures that must wait, and what must not come back."""

from django.conf import settings
from django.db import models

from boucle.foundation.core import ids
from boucle.foundation.personal_data.enums import Operation
from boucle.foundation.territories.models import Territory


class Access(models.Model):
    """Who did what, and to how many records. It never says whose they were."""

    territory = models.ForeignKey(Territory, models.CASCADE, related_name="+")
    user = models.ForeignKey(settings.AUTH_USER_MODEL, models.SET_NULL, null=True, related_name="+")
    operation = models.CharField(max_length=6, choices=Operation.choices)
    count = models.PositiveIntegerField()
    at = models.DateTimeField()

    class Meta:
        ordering = ["-id"]

    def __str__(self) -> str:
        return f"{self.operation} {self.at:%Y-%m-%d}"


class PendingErasure(models.Model):
    """What is left of an erasure. The worker deletes the row when it has finished."""

    territory = models.ForeignKey(Territory, models.CASCADE, related_name="+")
    user = models.ForeignKey(settings.AUTH_USER_MODEL, models.SET_NULL, null=True, related_name="+")
    keys = models.JSONField()  # of the rows to erase
    watched = models.JSONField()  # keys of all the person's rows: an emergency in one delays everything
    terms = models.JSONField()  # the names, numbers and addresses to mask
    at = models.DateTimeField()

    class Meta:
        ordering = ["id"]


class Suppression(models.Model):
    """A keyed hash of somebody who unsubscribed or was erased, so that an import does not add them again."""

    digest = models.CharField(max_length=64, unique=True)
    at = models.DateTimeField()

    class Meta:
        db_table = "watch_unsubscription"  # its released name


class Ending(models.Model):
    """Something that a restore must not undo: an erasure, the end of an access or of a link, a STOP."""

    uid = models.UUIDField(unique=True, default=ids.uuid7)
    kind = models.CharField(max_length=20)  # a key of `endings.REPLAYS`
    content = models.JSONField()  # keyed hashes of what it concerns, and what was done
    at = models.DateTimeField()

    class Meta:
        ordering = ["at", "id"]

    def __str__(self) -> str:
        return self.kind
