"""Scenario triggers."""

from django.db import models
from django.db.models import Q
from django.utils import formats
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.before.plans.enums import Phenomenon, WarningLevel
from boucle.before.plans.models.scenario import Scenario


class Trigger(models.Model):
    """A warning level or a water height at which the crisis room suggests activating a scenario."""

    scenario = models.ForeignKey(Scenario, models.CASCADE, related_name="triggers")
    # The trigger also fires at higher levels.
    level = models.PositiveSmallIntegerField(choices=WarningLevel.choices, null=True, blank=True)
    phenomenon = models.CharField(max_length=9, choices=Phenomenon.choices, blank=True)  # empty: any
    station = models.CharField(max_length=40, blank=True)  # a Hub'Eau code, or a Belgian one: "SPW:L7150"
    station_name = models.CharField(max_length=120, blank=True)
    height_mm = models.IntegerField(null=True, blank=True)

    class Meta:
        ordering = ["station", "height_mm", "level", "id"]
        constraints = [
            models.CheckConstraint(
                condition=Q(level__isnull=False, station="", height_mm__isnull=True)
                | (Q(level__isnull=True, height_mm__isnull=False) & ~Q(station="")),
                name="trigger_level_or_height",
                violation_error_message=gettext_lazy("A trigger is a warning level, or a height at a gauge."),
            )
        ]

    def __str__(self) -> str:
        if self.height_mm is not None:
            height = formats.number_format(self.height_mm / 1000, 2)
            return _("%(station)s: %(height)s m or more") % {"station": self.station_name, "height": height}
        phenomenon = self.get_phenomenon_display() or _("any phenomenon")
        return _("Warning from %(level)s level: %(phenomenon)s") % {
            "level": self.get_level_display(),
            "phenomenon": phenomenon,
        }
