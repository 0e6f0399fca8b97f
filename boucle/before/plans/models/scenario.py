"""Scenarios, injects, activations and debriefs."""

from django.conf import settings
from django.db import models
from django.db.models import Q
from django.utils.translation import gettext_lazy as _

from boucle.before.plans.enums import DebriefFormat, Hazard
from boucle.before.plans.models.plan import Plan
from boucle.before.plans.models.section import Measure
from boucle.foundation.situations.models import Situation, Template

USER = settings.AUTH_USER_MODEL


class Scenario(models.Model):
    """A set of the plan's measures for one kind of crisis. Activating it turns each measure into a task."""

    plan = models.ForeignKey(Plan, models.PROTECT, related_name="scenarios")
    name = models.CharField(max_length=120)
    introduction = models.TextField(max_length=4000, blank=True)  # Markdown: what is supposed to happen
    hazard = models.CharField(max_length=10, choices=Hazard.choices, blank=True)
    template = models.ForeignKey(Template, models.SET_NULL, null=True, blank=True, related_name="+")
    measures = models.ManyToManyField(Measure, related_name="scenarios", blank=True)
    version = models.PositiveIntegerField(default=1)  # optimistic locking: incremented on each change
    form_key = models.UUIDField(null=True, blank=True, unique=True)

    class Meta:
        ordering = ["name", "id"]
        constraints = [models.UniqueConstraint(fields=["plan", "name"], name="scenario_name_once")]

    def __str__(self) -> str:
        return self.name


class Inject(models.Model):
    """A fictional event played at a given minute of an exercise."""

    scenario = models.ForeignKey(Scenario, models.CASCADE, related_name="injects")
    minutes = models.PositiveIntegerField()  # from the start
    title = models.CharField(max_length=160)
    text = models.TextField(max_length=2000, blank=True)  # Markdown
    role = models.CharField(max_length=60, blank=True)  # recipient; empty: everyone
    expected = models.CharField(max_length=500, blank=True)  # expected reaction; hidden from players
    is_retired = models.BooleanField(default=False)  # no longer played; retained for past exercises
    form_key = models.UUIDField(null=True, blank=True, unique=True)

    class Meta:
        ordering = ["minutes", "id"]

    def __str__(self) -> str:
        return self.title


class Activation(models.Model):
    """The mobilisation of the crisis team for a situation, with or without a scenario.

    `revisions` maps each section's reference to its revision number at the start.
    """

    scenario = models.ForeignKey(Scenario, models.PROTECT, null=True, blank=True, related_name="activations")
    situation = models.OneToOneField(Situation, models.PROTECT, related_name="activation")
    revisions = models.JSONField(default=dict)
    started_at = models.DateTimeField()
    started_by = models.ForeignKey(USER, models.SET_NULL, null=True, related_name="+")
    ended_at = models.DateTimeField(null=True, blank=True)
    ended_by = models.ForeignKey(USER, models.SET_NULL, null=True, blank=True, related_name="+")
    plays_alone = models.BooleanField(default=False)  # play injects automatically

    class Meta:
        ordering = ["-started_at", "-id"]
        constraints = [
            models.CheckConstraint(
                condition=Q(ended_at__isnull=True) | Q(ended_at__gte=models.F("started_at")),
                name="activation_ends_after_start",
                violation_error_message=_("An activation ends after it begins."),
            )
        ]

    def __str__(self) -> str:
        return str(self.situation)

    @property
    def plan(self) -> Plan | None:
        return self.scenario.plan if self.scenario else None


class Played(models.Model):
    """A played inject, with the players' observed reaction."""

    activation = models.ForeignKey(Activation, models.CASCADE, related_name="played")
    inject = models.ForeignKey(Inject, models.PROTECT, related_name="played")
    at = models.DateTimeField()
    by = models.ForeignKey(USER, models.SET_NULL, null=True, related_name="+")
    seen = models.CharField(max_length=1000, blank=True)  # how the players reacted

    class Meta:
        ordering = ["at", "id"]
        constraints = [models.UniqueConstraint(fields=["activation", "inject"], name="inject_played_once")]


class Debrief(models.Model):
    """The review held after an activation, following the WHO's after action review (2019)."""

    activation = models.OneToOneField(Activation, models.PROTECT, related_name="debrief")
    format = models.CharField(max_length=10, choices=DebriefFormat.choices, default=DebriefFormat.DEBRIEF)
    held_on = models.DateField()
    people = models.PositiveSmallIntegerField(default=0)  # number of participants
    expected = models.TextField(max_length=4000)
    happened = models.TextField(max_length=4000)
    why = models.TextField(max_length=4000, blank=True)
    next = models.TextField(max_length=4000, blank=True)
    is_open = models.BooleanField(default=False)  # True once the debrief is published
    written_at = models.DateTimeField()
    written_by = models.ForeignKey(USER, models.SET_NULL, null=True, related_name="+")

    class Meta:
        ordering = ["-held_on", "-id"]
        constraints = [
            models.CheckConstraint(
                condition=~Q(expected="") & ~Q(happened=""),
                name="debrief_said",
                violation_error_message=_("Describe what was expected and what happened."),
            )
        ]
