"""The saved answers of an unfinished plan interview."""

from django.db import models

from boucle.foundation.territories.models import Territory


class Interview(models.Model):
    """The answers hold names and phone numbers: they are deleted once the plan is drafted, or when abandoned."""

    territory = models.OneToOneField(Territory, models.CASCADE, related_name="+")
    answers = models.JSONField(default=dict)  # each step's cleaned form data, by step name
    updated_at = models.DateTimeField()

    class Meta:
        ordering = ["id"]

    def __str__(self) -> str:
        return str(self.territory_id)
