"""Field surveys. Unlike ballots, interviews are named and editable, so they have their own tables."""

from uuid import uuid4

from django.db import models
from django.utils.translation import gettext as _

from boucle.foundation.territories.models import Territory


class Survey(models.Model):
    territory = models.ForeignKey(Territory, models.PROTECT, related_name="surveys")
    title = models.CharField(max_length=120)
    purpose = models.TextField(max_length=2000)
    synthesis = models.TextField(max_length=20_000, blank=True)  # Markdown
    published_at = models.DateTimeField(null=True, blank=True)
    # False for a synthesis that an earlier release published: it keeps its totals until it is unpublished.
    counts_uncoded = models.BooleanField(default=True)
    form_key = models.UUIDField(default=uuid4, unique=True)  # idempotency key

    class Meta:
        ordering = ["-id"]

    def __str__(self) -> str:
        return self.title

    @property
    def kit_key(self) -> str:
        """The start of the `source_key` of the kit's sheets that come from this survey."""
        return f"survey:{self.pk}"


class SurveySite(models.Model):
    survey = models.ForeignKey(Survey, models.CASCADE, related_name="sites")
    text = models.CharField(max_length=300)

    class Meta:
        ordering = ["id"]

    def __str__(self) -> str:
        return self.text


class SurveyQuestion(models.Model):
    survey = models.ForeignKey(Survey, models.CASCADE, related_name="questions")
    text = models.CharField(max_length=300)

    class Meta:
        ordering = ["id"]

    def __str__(self) -> str:
        return self.text


class Interview(models.Model):
    site = models.ForeignKey(SurveySite, models.PROTECT, related_name="interviews")
    name = models.CharField(max_length=80, blank=True)
    role = models.CharField(max_length=120, blank=True)
    held_on = models.DateField()
    consent_at = models.DateTimeField(null=True, blank=True)  # without it, nothing is counted, exported or quoted
    consent_proof = models.CharField(max_length=200, blank=True)
    may_quote = models.BooleanField(default=False)
    has_nothing_to_code = models.BooleanField(default=False)  # it was read, and raises no theme
    version = models.PositiveIntegerField(default=0)  # detects concurrent edits
    form_key = models.UUIDField(default=uuid4, unique=True)  # idempotency key
    created_at = models.DateTimeField()

    class Meta:
        ordering = ["-held_on", "-id"]
        constraints = [
            models.CheckConstraint(
                condition=models.Q(may_quote=False) | models.Q(consent_at__isnull=False),
                name="interview_quoted_consents",
            )
        ]

    def __str__(self) -> str:
        return _("Interview %(number)s") % {"number": self.pk}


class InterviewAnswer(models.Model):
    interview = models.ForeignKey(Interview, models.CASCADE, related_name="answers")
    question = models.ForeignKey(SurveyQuestion, models.PROTECT, related_name="answers")
    text = models.TextField()

    class Meta:
        ordering = ["question_id", "id"]
        constraints = [models.UniqueConstraint(fields=["interview", "question"], name="interview_answer_once")]


class Passage(models.Model):
    """A coded passage. It holds its words as well as their position, because the notes may be corrected."""

    answer = models.ForeignKey(InterviewAnswer, models.CASCADE, related_name="passages")
    code = models.CharField(max_length=120)
    text = models.TextField(blank=True)  # empty for the whole answer
    start = models.PositiveIntegerField(null=True, blank=True)  # offset of `text` in the answer, if known
    quote = models.TextField(max_length=600, blank=True)  # the anonymous wording, if it is quoted in the synthesis

    class Meta:
        ordering = ["id"]

    def __str__(self) -> str:
        return self.code

    @property
    def excerpt(self) -> str:
        return self.text or self.answer.text
