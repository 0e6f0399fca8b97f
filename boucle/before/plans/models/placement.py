"""Where people place each planning approach on two axes."""

from django.db import models
from django.db.models import Q
from django.utils.translation import gettext_lazy as _

from boucle.before.plans.models.plan import Plan

AXIS_LIMIT = 100  # the axes go from -100 to 100


class Placement(models.Model):
    """Where one anonymous person places a planning approach on two axes.

    `x` runs from top-down (-100) to bottom-up (100), and `y` from linear (-100) to circular (100). `model` is an
    approach's code in data/models.json, or empty for the current plan. `participant_hash` identifies the participant.
    """

    plan = models.ForeignKey(Plan, models.CASCADE, related_name="placements")
    model = models.CharField(max_length=12, blank=True)
    participant_hash = models.CharField(max_length=64, db_column="voice_hash")
    x = models.SmallIntegerField()
    y = models.SmallIntegerField()
    day = models.DateField()  # no time of day, which could identify someone

    class Meta:
        ordering = ["plan", "model", "participant_hash"]
        constraints = [
            models.UniqueConstraint(fields=["plan", "model", "participant_hash"], name="placement_once"),
            models.CheckConstraint(
                condition=Q(x__range=(-AXIS_LIMIT, AXIS_LIMIT), y__range=(-AXIS_LIMIT, AXIS_LIMIT)),
                name="placement_on_axes",
                violation_error_message=_("A position on the axes ranges from -100 to 100."),
            ),
        ]

    def __str__(self) -> str:
        return f"{self.model} {self.x},{self.y}"
