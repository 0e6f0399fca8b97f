"""Models of the consent process: versions of a proposal, remarks and objections."""

from django.db import models
from django.utils.translation import gettext_lazy as _

from boucle.together.consultations.enums import ObjectionOutcome, RemarkType
from boucle.together.consultations.models.consultation import Consultation
from boucle.together.consultations.models.participants import Participant


class Version(models.Model):
    consultation = models.ForeignKey(Consultation, models.CASCADE, related_name="versions")
    number = models.PositiveSmallIntegerField()
    text = models.TextField(max_length=8000)  # Markdown
    note = models.CharField(max_length=300, blank=True)  # what changed, and which objections caused it
    created_at = models.DateTimeField()

    class Meta:
        ordering = ["number"]
        constraints = [models.UniqueConstraint(fields=["consultation", "number"], name="version_number_once")]


class Remark(models.Model):
    """A participant's question, reaction or "no objection". Only a question gets an `answer`."""

    consultation = models.ForeignKey(Consultation, models.CASCADE, related_name="remarks")
    participant = models.ForeignKey(Participant, models.CASCADE, related_name="remarks", db_column="voice_id")
    type = models.CharField(max_length=8, choices=RemarkType.choices)
    text = models.CharField(max_length=1000)
    answer = models.CharField(max_length=2000, blank=True)

    class Meta:
        ordering = ["id"]

    def __str__(self) -> str:
        return self.text


class Objection(models.Model):
    consultation = models.ForeignKey(Consultation, models.CASCADE, related_name="objections")
    version = models.ForeignKey(Version, models.PROTECT, related_name="objections")
    participant = models.ForeignKey(
        Participant, models.CASCADE, related_name="objections", db_column="voice_id"
    )  # author
    reason = models.CharField(max_length=1000)
    amendment = models.CharField(max_length=2000, blank=True)
    outcome = models.CharField(
        max_length=10, choices=ObjectionOutcome.choices, default=ObjectionOutcome.RAISED, db_column="fate"
    )
    resolution = models.CharField(max_length=1000, blank=True)
    resolved_in = models.ForeignKey(Version, models.PROTECT, null=True, blank=True, related_name="integrated")

    class Meta:
        ordering = ["id"]
        constraints = [
            models.CheckConstraint(
                condition=models.Q(outcome=ObjectionOutcome.RAISED) | ~models.Q(resolution=""),
                name="objection_resolved_said",
                violation_error_message=_("Say how the objection was resolved."),
            )
        ]

    def __str__(self) -> str:
        return self.reason
