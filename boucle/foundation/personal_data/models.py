"""The log of searches, exports and erasures, and the erasures that must wait."""

from django.conf import settings
from django.db import models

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

    def __str__(self) -> str:
        return str(self.pk)
