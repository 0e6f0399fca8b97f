"""Testimonies, review meetings, lessons and their follow-up."""

from django.conf import settings
from django.db import models
from django.db.models import F, Q
from django.utils.translation import gettext_lazy as _

from boucle.after.lessons.enums import Channel, Degree, Loop, Method, ReviewFormat, Speaker, Stage, Target, Verdict
from boucle.foundation.core import formatting
from boucle.foundation.lifecycle.models import Contribution, KindQuerySet
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories.models import Territory

USER = settings.AUTH_USER_MODEL
OPTIONAL_DEGREES = [0, *Degree.values]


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


class Testimony(models.Model):
    """A witness's account.

    The publishable text is on the contribution. The original text is in `words`, which is not public.
    """

    contribution = models.OneToOneField(Contribution, models.CASCADE, primary_key=True, related_name="testimony")
    event = models.ForeignKey(Situation, models.PROTECT, null=True, blank=True, related_name="testimonies")
    speaker = models.CharField(max_length=9, choices=Speaker.choices)
    channel = models.CharField(max_length=5, choices=Channel.choices, default=Channel.FORM)
    pseudonym = models.CharField(max_length=60, blank=True)  # chosen by the witness
    seen_on = models.DateField(null=True, blank=True)
    may_quote = models.BooleanField(default=False)
    words = models.TextField(max_length=8000, blank=True)  # never in a revision, an export or an index
    is_inquired = models.BooleanField(default=False)  # judicial inquiry: hidden until the embargo is lifted
    embargo_until = models.DateField(null=True, blank=True)

    class Meta:
        ordering = ["-contribution"]
        constraints = [
            models.CheckConstraint(
                condition=Q(speaker__in=Speaker.values) & Q(channel__in=Channel.values),
                name="testimony_words_known",
                violation_error_message=_("A testimony must state the witness’s role and the collection method."),
            ),
        ]

    def __str__(self) -> str:
        return self.contribution.title


class Lesson(models.Model):
    """A lesson learnt. Its title and public summary are on its contribution.

    Each `*_on` field is the date on which the lesson first reached a stage. Reopening the lesson clears the dates from
    `decided_on` onwards. The `Move` rows hold the full history.
    """

    contribution = models.OneToOneField(Contribution, models.CASCADE, primary_key=True, related_name="lesson")
    event = models.ForeignKey(Situation, models.PROTECT, null=True, blank=True, related_name="lessons")
    # The review that raised the lesson.
    review = models.ForeignKey(Review, models.PROTECT, null=True, blank=True, related_name="lessons")
    stage = models.CharField(max_length=9, choices=Stage.choices, default=Stage.OBSERVED)
    raw = models.TextField(max_length=8000, blank=True)  # original notes; staff only
    expected = models.TextField(max_length=4000, blank=True)
    happened = models.TextField(max_length=4000, blank=True)
    why = models.TextField(max_length=4000, blank=True)
    next = models.TextField(max_length=4000, blank=True)
    novelty = models.PositiveSmallIntegerField(choices=Degree.choices, default=0)  # 0: not rated yet
    severity = models.PositiveSmallIntegerField(choices=Degree.choices, default=0)
    loop = models.CharField(max_length=8, choices=Loop.choices, blank=True)
    is_positive = models.BooleanField(default=False)  # it went well and is worth repeating
    is_error = models.BooleanField(default=False)  # published in the register of errors
    error_words = models.TextField(max_length=4000, blank=True)  # blameless text for the register
    observed_on = models.DateField()  # the date of the first testimony, or of the lesson's creation
    analysed_on = models.DateField(null=True, blank=True)
    reopened_on = models.DateField(null=True, blank=True)  # latest reopening
    decided_on = models.DateField(null=True, blank=True)
    acted_on = models.DateField(null=True, blank=True)
    changed_on = models.DateField(null=True, blank=True)
    verified_on = models.DateField(null=True, blank=True)
    refused_on = models.DateField(null=True, blank=True)

    objects = KindQuerySet.as_manager()

    class Meta:
        ordering = ["-contribution"]
        constraints = [
            models.CheckConstraint(
                condition=Q(stage__in=Stage.values) & Q(loop__in=["", *Loop.values]),
                name="lesson_words_known",
                violation_error_message=_("A lesson must use the listed stages and loops."),
            ),
            models.CheckConstraint(
                condition=Q(novelty__in=OPTIONAL_DEGREES) & Q(severity__in=OPTIONAL_DEGREES),
                name="lesson_degrees_known",
                violation_error_message=_("Novelty and severity range from 1 to 3."),
            ),
            models.CheckConstraint(
                condition=~Q(stage=Stage.VERIFIED) | Q(changed_on__isnull=False, verified_on__isnull=False),
                name="lesson_closed_proved",
                violation_error_message=_(
                    "A lesson can only be closed with evidence: a change, and a check that it works."
                ),
            ),
            models.CheckConstraint(
                condition=~Q(is_error=True) | ~Q(error_words=""),
                name="lesson_error_told",
                violation_error_message=_("A published error must say what happened and what was learnt."),
            ),
        ]
        indexes = [models.Index(fields=["stage"], name="lesson_stage")]

    def __str__(self) -> str:
        return self.contribution.title

    @property
    def is_open(self) -> bool:
        return self.stage not in (Stage.VERIFIED, Stage.REFUSED)


class Move(models.Model):
    """An append-only record of a lesson's change of stage."""

    lesson = models.ForeignKey(Lesson, models.PROTECT, related_name="moves")
    number = models.PositiveSmallIntegerField()  # starts at 1
    source = models.CharField(max_length=9, choices=Stage.choices, blank=True)
    target = models.CharField(max_length=9, choices=Stage.choices)
    at = models.DateTimeField()
    by = models.ForeignKey(USER, models.PROTECT, null=True, related_name="+")
    why = models.CharField(max_length=1000, blank=True)

    class Meta:
        ordering = ["lesson", "number"]
        constraints = [
            models.UniqueConstraint(fields=["lesson", "number"], name="lesson_move_once"),
            models.CheckConstraint(
                condition=Q(target__in=Stage.values),
                name="lesson_move_known",
                violation_error_message=_("A lesson must use the listed stages and loops."),
            ),
            models.CheckConstraint(
                condition=~Q(target=Stage.REFUSED) | ~Q(why=""),
                name="lesson_refused_reasoned",
                violation_error_message=_("Enter the reason for rejection: it will be public."),
            ),
        ]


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
