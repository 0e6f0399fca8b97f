"""Plans, their legal regimes, milestones and sent reminders."""

from datetime import date

from django.conf import settings
from django.db import models
from django.utils import timezone
from django.utils.functional import cached_property
from django.utils.translation import gettext_lazy as _

from boucle.before.plans.enums import MilestoneType, Stage
from boucle.before.town.checks.engine import compute_due_date
from boucle.foundation.core import clock
from boucle.foundation.territories.models import Territory

USER = settings.AUTH_USER_MODEL


class Plan(models.Model):
    territory = models.ForeignKey(Territory, models.PROTECT, related_name="plans")  # owner: commune, basin…
    # Other territories that use the plan, because they face the same hazards.
    shared_with = models.ManyToManyField(Territory, related_name="shared_plans", blank=True)
    slug = models.SlugField(max_length=60, unique=True)
    name = models.CharField(max_length=120)
    introduction = models.TextField(max_length=4000, blank=True)  # Markdown
    model = models.CharField(max_length=12, blank=True)  # planning approach, see data/models.json
    form_key = models.UUIDField(null=True, blank=True, unique=True)
    created_at = models.DateTimeField()
    created_by = models.ForeignKey(USER, models.SET_NULL, null=True, related_name="+")
    opened_at = models.DateTimeField(null=True, blank=True)  # when it became public
    reread_on = models.DateField(null=True, blank=True)  # when it was last adopted, or confirmed as a whole
    printed_at = models.DateTimeField(null=True, blank=True)  # when staff last said that they had printed it

    class Meta:
        ordering = ["name", "id"]

    def __str__(self) -> str:
        return self.name

    @property
    def is_public(self) -> bool:
        return self.opened_at is not None

    @property
    def is_rereading_due(self) -> bool:
        return self.reread_on is not None and self.reread_on < compute_due_date(self.territory.country, clock.today())

    @cached_property
    def place_ids(self) -> list[int]:
        """Return the ids of the owning territory, then of those that share the plan. Cached for permission checks."""
        return [self.territory_id, *self.shared_with.order_by().values_list("pk", flat=True)]


class Regime(models.Model):
    """The version of a legal checklist that a plan follows. Codes and dates are in data/regimes."""

    plan = models.ForeignKey(Plan, models.CASCADE, related_name="regimes")
    code = models.CharField(max_length=12)
    version = models.DateField()

    class Meta:
        ordering = ["id"]
        constraints = [models.UniqueConstraint(fields=["plan", "code"], name="plan_regime_once")]

    def __str__(self) -> str:
        return f"{self.code} {self.version}"


class Milestone(models.Model):
    """A dated event that fulfils a legal duty, or from which a deadline is counted."""

    plan = models.ForeignKey(Plan, models.CASCADE, related_name="milestones")
    type = models.CharField(max_length=9, choices=MilestoneType.choices)
    on = models.DateField()
    note = models.CharField(max_length=300, blank=True)
    # False if the end of a real activation recorded it: only a person can say that it tested the plan.
    is_confirmed = models.BooleanField(default=True, db_default=True)
    written_at = models.DateTimeField()
    written_by = models.ForeignKey(USER, models.SET_NULL, null=True, related_name="+")

    class Meta:
        ordering = ["-on", "-id"]
        constraints = [
            models.CheckConstraint(
                condition=models.Q(type__in=MilestoneType.values),
                name="milestone_type_known",
                violation_error_message=_("Unknown date type."),
            ),
            models.UniqueConstraint(
                fields=["plan", "type", "on"],
                name="milestone_once",
                violation_error_message=_("This date is already recorded."),
            ),
        ]

    def __str__(self) -> str:
        return f"{self.type} {self.on}"

    @property
    def written_on(self) -> date:
        return timezone.localdate(self.written_at)


class AdoptedCopy(models.Model):
    """The plan as a PDF, made when its adoption or full revision was recorded, and never changed.

    It has no contact details, which could be neither corrected nor erased in it.
    """

    milestone = models.OneToOneField(Milestone, models.CASCADE, related_name="copy")
    content = models.BinaryField()
    pooled_digest = models.CharField(max_length=32, blank=True, db_default="")  # of a group's tables of its communes

    class Meta:
        ordering = ["id"]


class MayorApproval(models.Model):
    """The order by which a commune's mayor adopted its group's plan."""

    plan = models.ForeignKey(Plan, models.CASCADE, related_name="mayor_approvals")
    commune = models.ForeignKey(Territory, models.CASCADE, related_name="+")
    on = models.DateField()

    class Meta:
        ordering = ["id"]
        constraints = [models.UniqueConstraint(fields=["plan", "commune"], name="mayor_approval_once")]


class Reminder(models.Model):
    """A reminder already sent for a legal deadline or an exercise, stored to avoid sending it twice."""

    plan = models.ForeignKey(Plan, models.CASCADE, related_name="reminders")
    # The legal regime that sets the deadline. Empty for a section review or an exercise.
    regime = models.CharField(max_length=12, blank=True)
    clock = models.CharField(max_length=20, blank=True)  # code of the legal deadline
    # Set only by releases in which each section had its own review date.
    section = models.ForeignKey("plans.Section", models.CASCADE, null=True, blank=True, related_name="reminders")
    exercise = models.ForeignKey("plans.Exercise", models.CASCADE, null=True, blank=True, related_name="reminders")
    due_on = models.DateField()
    stage = models.CharField(max_length=5, choices=Stage.choices)
    sent_at = models.DateTimeField()

    class Meta:
        ordering = ["-sent_at", "id"]
        constraints = [
            models.CheckConstraint(
                condition=models.Q(stage__in=Stage.values),
                name="plan_reminder_stage_known",
                violation_error_message=_("A reminder is sent well ahead, shortly before, or once it is late."),
            ),
            models.CheckConstraint(
                condition=models.Q(section__isnull=False, exercise__isnull=True, regime="", clock="")
                | models.Q(section__isnull=True, exercise__isnull=False, regime="", clock="")
                | models.Q(section__isnull=True, exercise__isnull=True) & ~models.Q(regime="") & ~models.Q(clock=""),
                name="plan_reminder_one_subject",
                violation_error_message=_("A reminder is about a legal deadline, a section or an exercise."),
            ),
            models.UniqueConstraint(
                fields=["plan", "regime", "clock", "due_on", "stage"],
                condition=models.Q(section__isnull=True, exercise__isnull=True),
                name="plan_reminder_once",
            ),
            models.UniqueConstraint(
                fields=["section", "due_on", "stage"],
                condition=models.Q(section__isnull=False),
                name="section_reminder_once",
            ),
            models.UniqueConstraint(
                fields=["exercise", "due_on", "stage"],
                condition=models.Q(exercise__isnull=False),
                name="exercise_reminder_once",
            ),
        ]
