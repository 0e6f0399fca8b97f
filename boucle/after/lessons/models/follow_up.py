"""A lesson's recommendations, decisions, changes and checks."""

from django.conf import settings
from django.db import models
from django.db.models import F, Q
from django.utils.translation import gettext_lazy as _

from boucle.after.lessons.enums import Method, Target, Verdict
from boucle.after.lessons.models.lesson import Lesson
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.situations.models import Situation

USER = settings.AUTH_USER_MODEL


class Recommendation(models.Model):
    lesson = models.ForeignKey(Lesson, models.CASCADE, related_name="recommendations")
    text = models.TextField(max_length=2000)
    at = models.DateTimeField()
    by = models.ForeignKey(USER, models.SET_NULL, null=True, related_name="+")

    class Meta:
        ordering = ["at", "id"]
        constraints = [
            models.CheckConstraint(
                condition=~Q(text=""),
                name="recommendation_said",
                violation_error_message=_("Enter the recommendation."),
            )
        ]

    def __str__(self) -> str:
        return self.text[:80]


class Decision(models.Model):
    lesson = models.ForeignKey(Lesson, models.CASCADE, related_name="decisions")
    verdict = models.CharField(max_length=8, choices=Verdict.choices)
    body = models.CharField(max_length=120)  # who decides: a council, a service
    words = models.TextField(max_length=2000, blank=True)  # the amended decision
    reason = models.TextField(max_length=2000)
    on = models.DateField()
    at = models.DateTimeField()
    by = models.ForeignKey(USER, models.SET_NULL, null=True, related_name="+")

    class Meta:
        ordering = ["at", "id"]
        constraints = [
            models.CheckConstraint(
                condition=Q(verdict__in=Verdict.values),
                name="lesson_verdict_known",
                violation_error_message=_("A recommendation is accepted, amended or refused."),
            ),
            models.CheckConstraint(
                condition=~Q(reason=""),
                name="lesson_decision_reasoned",
                violation_error_message=_("Enter a reason: a decision cannot be published without one."),
            ),
            models.CheckConstraint(
                condition=~Q(verdict=Verdict.AMENDED) | ~Q(words=""),
                name="lesson_amendment_said",
                violation_error_message=_("Enter what was decided instead of the recommendation."),
            ),
        ]


class Change(models.Model):
    lesson = models.ForeignKey(Lesson, models.CASCADE, related_name="changes")
    target = models.CharField(max_length=9, choices=Target.choices)
    section = models.ForeignKey(Contribution, models.PROTECT, null=True, blank=True, related_name="lesson_changes")
    before = models.PositiveIntegerField(null=True, blank=True)  # section revision numbers
    after = models.PositiveIntegerField(null=True, blank=True)
    # The accepted proposal of a task. It has the details, which only the plan's crisis staff may read.
    note = models.ForeignKey("plans.Note", models.SET_NULL, null=True, blank=True, related_name="+")
    words = models.CharField(max_length=500, blank=True)  # description, when not a section
    evidence = models.CharField(max_length=1000, blank=True)  # a report, an invoice, an attendance sheet
    on = models.DateField()
    at = models.DateTimeField()
    by = models.ForeignKey(USER, models.SET_NULL, null=True, related_name="+")

    class Meta:
        ordering = ["on", "id"]
        constraints = [
            models.CheckConstraint(
                condition=Q(target__in=Target.values),
                name="lesson_target_known",
                violation_error_message=_("A lesson changes a section, a rule, training or equipment."),
            ),
            models.CheckConstraint(
                condition=(
                    Q(target=Target.SECTION, section__isnull=False, before__isnull=False, after__isnull=False)
                    & Q(after__gt=F("before"))
                )
                | (~Q(target=Target.SECTION) & Q(section__isnull=True) & ~Q(words="") & ~Q(evidence="")),
                name="lesson_change_shown",
                violation_error_message=_(
                    "A change to a section refers to two revisions; any other change needs a description and evidence."
                ),
            ),
            models.UniqueConstraint(
                fields=["lesson", "section", "after"],
                condition=Q(section__isnull=False),
                name="lesson_change_once",
                violation_error_message=_("This change is already recorded."),
            ),
        ]


class Check(models.Model):
    lesson = models.ForeignKey(Lesson, models.CASCADE, related_name="checks")
    method = models.CharField(max_length=9, choices=Method.choices)
    event = models.ForeignKey(Situation, models.PROTECT, null=True, blank=True, related_name="lesson_checks")
    holds = models.BooleanField()
    evidence = models.CharField(max_length=1000)
    measure = models.CharField(max_length=120, blank=True)  # what is counted, with its unit: "minutes without water"
    before = models.FloatField(null=True, blank=True)
    after = models.FloatField(null=True, blank=True)
    on = models.DateField()
    at = models.DateTimeField()
    by = models.ForeignKey(USER, models.SET_NULL, null=True, related_name="+")

    class Meta:
        ordering = ["at", "id"]
        constraints = [
            models.CheckConstraint(
                condition=Q(method__in=Method.values),
                name="lesson_method_known",
                violation_error_message=_("A check is an exercise, a test, a real event or an indicator."),
            ),
            models.CheckConstraint(
                condition=~Q(evidence=""),
                name="lesson_check_proved",
                violation_error_message=_("Enter the evidence: it is required to close a lesson."),
            ),
            models.CheckConstraint(
                condition=Q(measure="", before__isnull=True, after__isnull=True)
                | (~Q(measure="") & Q(before__isnull=False, after__isnull=False)),
                name="lesson_check_measured",
                violation_error_message=_("An indicator needs a name, a value before and a value after."),
            ),
        ]
