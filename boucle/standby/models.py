"""The site's records of its standby laptop, of the laptop's journals (lists of changes), and of merge conflicts."""

from django.conf import settings
from django.db import models

from boucle.foundation.situations.models import Situation
from boucle.foundation.territories.models import Territory


class StandbyError(Exception):
    """An operation was refused or failed, and changed nothing. The message gives the cause and the remedy."""


class Laptop(models.Model):
    code_hash = models.CharField(max_length=64, blank=True)  # of the pairing code, until it is used
    key = models.CharField(max_length=64, blank=True)  # not hashed, because it also signs the journals
    created_at = models.DateTimeField()
    paired_at = models.DateTimeField(null=True, blank=True)
    copied_at = models.DateTimeField(null=True, blank=True)  # when the laptop last confirmed that it had stored a copy
    # When the site last began to send a copy. A laptop that holds a later one proves that the site was restored.
    served_at = models.DateTimeField(null=True, blank=True)
    digests = models.JSONField(default=dict)  # of that copy's parts, so that the laptop need not list them
    heard_at = models.DateTimeField(null=True, blank=True)
    is_in_use = models.BooleanField(default=False)  # as of `heard_at`
    is_ahead = models.BooleanField(default=False)  # it holds data that the site lost in a restore
    revoked_at = models.DateTimeField(null=True, blank=True)

    class Meta:
        ordering = ["-id"]


class RestorePoint(models.Model):
    """The site's rows just after a restore: the last state that the site and the laptop have in common."""

    uid = models.UUIDField(unique=True)
    made_at = models.DateTimeField()  # of the backup
    restored_at = models.DateTimeField()
    version = models.CharField(max_length=60)

    class Meta:
        ordering = ["-made_at", "-id"]


class RestorePart(models.Model):
    point = models.ForeignKey(RestorePoint, models.CASCADE, related_name="parts")
    name = models.CharField(max_length=120)
    rows = models.BinaryField()  # compressed JSON

    class Meta:
        ordering = ["id"]

    def __str__(self) -> str:
        return self.name


class Receipt(models.Model):
    """A record that a journal was merged, saved in the merge's transaction."""

    takeover = models.UUIDField()  # names a series of journals, which all start from the same copy
    number = models.PositiveIntegerField()  # from 1 in each series
    digest = models.CharField(max_length=64)
    received_at = models.DateTimeField()
    changes = models.PositiveIntegerField(default=0)
    # For a refill, the time of the copy that it brought back. Older journals that were never merged are part of it.
    covers_until = models.DateTimeField(null=True, blank=True)
    mapping = models.JSONField(default=dict)  # `Merge.mapping`, saved for the next journal

    class Meta:
        ordering = ["-id"]
        constraints = [models.UniqueConstraint(fields=["takeover", "number"], name="journal_once")]

    def __str__(self) -> str:
        return f"{self.takeover} {self.number}"


class Conflict(models.Model):
    """A change made on the laptop that could not be merged.

    It may hold personal data, so it is purged after settlement.
    """

    receipt = models.ForeignKey(Receipt, models.PROTECT, related_name="conflicts")
    territory = models.ForeignKey(Territory, models.PROTECT, null=True, blank=True, related_name="+")
    situation = models.ForeignKey(Situation, models.SET_NULL, null=True, blank=True, related_name="+")
    changes = models.JSONField()  # the refused change, followed by the changes that depend on it
    settled_at = models.DateTimeField(null=True, blank=True)
    settled_by = models.ForeignKey(settings.AUTH_USER_MODEL, models.SET_NULL, null=True, blank=True, related_name="+")
    is_laptop_chosen = models.BooleanField(default=False)

    class Meta:
        ordering = ["id"]
