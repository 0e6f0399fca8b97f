"""Outage schedules: one day of a rotation, or any hypothetical outage."""

from django.db import models
from django.db.models import F, Q
from django.utils.translation import gettext_lazy as _

from boucle.before.dominos.models.inventory import Inventory
from boucle.before.dominos.models.nodes import Service


class Schedule(models.Model):
    """A set of outages, timed in minutes from midnight on `day`. Schedules with the same `season` form a series."""

    inventory = models.ForeignKey(Inventory, models.CASCADE, related_name="schedules")
    slug = models.SlugField(max_length=60)
    name = models.CharField(max_length=120)
    season = models.CharField(max_length=60, blank=True)
    day = models.DateField()

    class Meta:
        ordering = ["inventory", "day", "id"]
        constraints = [
            models.UniqueConstraint(fields=["inventory", "slug"], name="schedule_slug_once"),
            models.CheckConstraint(
                condition=~Q(name=""),
                name="schedule_named",
                violation_error_message=_("Enter the schedule name."),
            ),
        ]

    def __str__(self) -> str:
        return self.name


class Cut(models.Model):
    """An outage of one load-shedding group (`tranche`) or of one service.

    `start` and `end` are minutes since midnight on the schedule's day.
    """

    schedule = models.ForeignKey(Schedule, models.CASCADE, related_name="cuts")
    tranche = models.CharField(max_length=40, blank=True)
    service = models.ForeignKey(Service, models.CASCADE, null=True, blank=True, related_name="+")
    start = models.PositiveIntegerField()
    end = models.PositiveIntegerField()

    class Meta:
        ordering = ["schedule", "start", "id"]
        constraints = [
            models.CheckConstraint(
                condition=(Q(service__isnull=True) & ~Q(tranche="")) | Q(service__isnull=False, tranche=""),
                name="cut_of_something",
                violation_error_message=_("A cut affects a tranche or a single service."),
            ),
            models.CheckConstraint(
                condition=Q(end__gt=F("start")),
                name="cut_ends_after_it_begins",
                violation_error_message=_("A cut ends after it begins."),
            ),
        ]
