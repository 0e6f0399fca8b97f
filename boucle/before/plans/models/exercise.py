"""Scheduled exercises."""

from django.conf import settings
from django.db import models
from django.db.models import Q
from django.utils.translation import gettext_lazy as _

from boucle.before.plans.models.plan import Plan
from boucle.before.plans.models.scenario import Scenario
from boucle.foundation.lifecycle.models import Contribution


class Exercise(models.Model):
    """A scheduled exercise. Holding it creates an activation and a milestone; cancelling it deletes the row."""

    plan = models.ForeignKey(Plan, models.CASCADE, related_name="exercises")
    scenario = models.ForeignKey(Scenario, models.SET_NULL, null=True, blank=True, related_name="exercises")
    title = models.CharField(max_length=120)
    on = models.DateField()
    # The lessons that the exercise tests.
    lessons = models.ManyToManyField(Contribution, related_name="exercises", blank=True)
    is_open = models.BooleanField(default=False)  # False: a surprise exercise, visible to staff only
    form_key = models.UUIDField(null=True, blank=True, unique=True)
    written_at = models.DateTimeField()
    written_by = models.ForeignKey(settings.AUTH_USER_MODEL, models.SET_NULL, null=True, related_name="+")

    class Meta:
        ordering = ["on", "id"]
        constraints = [
            models.UniqueConstraint(
                fields=["plan", "title", "on"],
                name="exercise_once",
                violation_error_message=_("This exercise is planned for that day already."),
            ),
            models.CheckConstraint(
                condition=~Q(title=""),
                name="exercise_titled",
                violation_error_message=_("Enter the exercise title."),
            ),
        ]

    def __str__(self) -> str:
        return f"{self.title} {self.on}"
