"""Review meetings, held after an event (after-action) or during it (intra-action)."""

from django.conf import settings
from django.db import models
from django.db.models import Q
from django.utils.translation import gettext_lazy as _

from boucle.after.lessons.enums import ReviewFormat
from boucle.foundation.core import formatting
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories.models import Territory


class Review(models.Model):
    """A review meeting. `answers` names the quality criteria that the meeting met (see `catalogue.validity`)."""

    territory = models.ForeignKey(Territory, models.PROTECT, related_name="reviews")
    event = models.ForeignKey(Situation, models.PROTECT, null=True, blank=True, related_name="reviews")
    format = models.CharField(max_length=10, choices=ReviewFormat.choices)
    held_on = models.DateField()
    people = models.PositiveSmallIntegerField(default=0)
    kept = models.TextField(max_length=4000, blank=True)  # what works and should continue
    changed = models.TextField(max_length=4000)  # what should change or be learnt
    answers = models.JSONField(default=list)
    form_key = models.UUIDField(null=True, blank=True, unique=True)  # idempotency key
    written_at = models.DateTimeField()
    written_by = models.ForeignKey(settings.AUTH_USER_MODEL, models.SET_NULL, null=True, related_name="+")

    class Meta:
        ordering = ["-held_on", "-id"]
        constraints = [
            models.CheckConstraint(
                condition=Q(format__in=ReviewFormat.values),
                name="review_format_known",
                violation_error_message=_("A review is a debrief, a working group, interviews or an in-crisis review."),
            ),
            models.CheckConstraint(
                condition=~Q(changed=""),
                name="review_said",
                violation_error_message=_("Enter what changes or what should be learnt."),
            ),
        ]

    @property
    def lines(self) -> list[str]:
        """The non-empty lines of `changed`, without bullets. Each line can become a lesson."""
        return [line.strip(" -•") for line in self.changed.splitlines() if line.strip(" -•")]

    def __str__(self) -> str:
        return f"{self.get_format_display()}, {formatting.format_date(self.held_on)}, {self.territory.name}"
