"""The saved answers of an unfinished interview, the questionnaire that drafts a plan."""

from django.db import models

from boucle.foundation.territories.models import Territory


class Interview(models.Model):
    """A territory's unfinished interview. It is deleted when finished or abandoned."""

    territory = models.OneToOneField(Territory, models.CASCADE, related_name="+")
    answers = models.JSONField(default=dict)  # each step's cleaned form data, by step name
    updated_at = models.DateTimeField()

    class Meta:
        ordering = ["id"]
