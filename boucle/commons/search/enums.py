"""Sort orders, and the distances and ages that filters offer."""

from django.db import models
from django.utils.translation import gettext_lazy as _


class Sort(models.TextChoices):
    FRESHNESS = "fraicheur", _("Recently checked first")
    RELEVANCE = "pertinence", _("Most relevant first")
    DISTANCE = "distance", _("Nearest first")


DISTANCES_KM = (1, 5, 15, 50)
AGES_DAYS = (1, 7, 30, 90)  # since the last verification
MIN_SEARCHERS = 5  # k-anonymity: a zero-result query made by fewer people could identify one
