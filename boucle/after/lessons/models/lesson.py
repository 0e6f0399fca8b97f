"""Lessons and the history of their stages."""

from django.conf import settings
from django.db import models
from django.db.models import Q
from django.utils.translation import gettext_lazy as _

from boucle.after.lessons.enums import Degree, Loop, Stage
from boucle.after.lessons.models.review import Review
from boucle.foundation.lifecycle.models import Contribution, KindQuerySet
from boucle.foundation.situations.models import Situation

USER = settings.AUTH_USER_MODEL
OPTIONAL_DEGREES = [0, *Degree.values]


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
