"""Anonymous participants and their ballots. Primary keys are random, so they do not reveal arrival order."""

import uuid

from django.conf import settings
from django.db import models
from django.utils.translation import gettext_lazy as _

from boucle.together.consultations.enums import VOTES
from boucle.together.consultations.models.consultation import Consultation, Group
from boucle.together.consultations.models.rounds import Item, Round


class Participant(models.Model):
    """A person who answers a consultation.

    Participant and Panellist rows store different hashes of the same access code, so the hashes do not link them.
    """

    id = models.UUIDField(primary_key=True, default=uuid.uuid4, editable=False)
    consultation = models.ForeignKey(Consultation, models.CASCADE, related_name="participants")
    group = models.ForeignKey(Group, models.PROTECT, null=True, blank=True, related_name="participants")
    code_hash = models.CharField(max_length=64, unique=True)
    is_paper = models.BooleanField(default=False)
    entered_by = models.ForeignKey(settings.AUTH_USER_MODEL, models.SET_NULL, null=True, blank=True, related_name="+")

    class Meta:
        db_table = "consultations_voice"
        ordering = ["id"]
        indexes = [models.Index(fields=["consultation", "id"], name="voice_consultation")]


class ParticipantPass(models.Model):
    """An additional access code that leads to an existing participant."""

    id = models.UUIDField(primary_key=True, default=uuid.uuid4, editable=False)
    participant = models.ForeignKey(Participant, models.CASCADE, related_name="passes", db_column="voice_id")
    code_hash = models.CharField(max_length=64, unique=True)

    class Meta:
        db_table = "consultations_voicepass"
        ordering = ["id"]


class Ballot(models.Model):
    """A participant's answers in a round. It counts once it is submitted, and can be edited until the round closes."""

    id = models.UUIDField(primary_key=True, default=uuid.uuid4, editable=False)
    participant = models.ForeignKey(Participant, models.CASCADE, related_name="sheets", db_column="voice_id")
    round = models.ForeignKey(Round, models.CASCADE, related_name="sheets")
    is_sent = models.BooleanField(default=False)  # submitted, as opposed to a draft
    salt = models.CharField(max_length=32, blank=True)  # given only to the ballot's author, never published
    receipt = models.CharField(max_length=64, blank=True)  # SHA-256 of the salt and the answers; published at the close

    class Meta:
        db_table = "consultations_sheet"
        ordering = ["id"]
        constraints = [
            models.UniqueConstraint(
                fields=["participant", "round"],
                name="sheet_once",
                violation_error_message=_("This person is already responding to this round."),
            ),
            models.CheckConstraint(
                condition=models.Q(is_sent=False) | ~models.Q(receipt=""),
                name="sheet_sent_receipt",
                violation_error_message=_("Every submission has a receipt."),
            ),
        ]


class Answer(models.Model):
    """A participant's answer to an item.

    The form of `value` depends on the item type: text, a number, {"low", "best", "high"}, a list of option indexes, or
    [x, y]. Null means "no opinion".
    """

    id = models.UUIDField(primary_key=True, default=uuid.uuid4, editable=False)
    sheet = models.ForeignKey(Ballot, models.CASCADE, related_name="answers")
    item = models.ForeignKey(Item, models.CASCADE, related_name="answers")
    value = models.JSONField(null=True)
    reason = models.TextField(max_length=2000, blank=True)
    may_quote = models.BooleanField(default=False)  # may be quoted anonymously

    class Meta:
        ordering = ["id"]
        constraints = [models.UniqueConstraint(fields=["sheet", "item"], name="answer_once")]

    @property
    def text(self) -> str:
        return str(self.value or "")


class ShownFeedback(models.Model):
    """The group feedback that a participant saw before answering, recorded because it influences answers."""

    id = models.UUIDField(primary_key=True, default=uuid.uuid4, editable=False)
    sheet = models.ForeignKey(Ballot, models.CASCADE, related_name="shown")
    item = models.ForeignKey(Item, models.CASCADE, related_name="+")
    feedback = models.JSONField()

    class Meta:
        db_table = "consultations_shown"
        ordering = ["id"]
        constraints = [models.UniqueConstraint(fields=["sheet", "item"], name="shown_once")]


class Vote(models.Model):
    """An append-only vote on a statement. A participant's latest vote supersedes their earlier ones."""

    consultation = models.ForeignKey(Consultation, models.CASCADE, related_name="votes")
    participant = models.ForeignKey(Participant, models.CASCADE, related_name="votes", db_column="voice_id")
    item = models.ForeignKey(Item, models.CASCADE, related_name="votes")
    value = models.SmallIntegerField()  # 1 agree, 0 pass, -1 disagree

    class Meta:
        ordering = ["id"]
        constraints = [
            models.CheckConstraint(
                condition=models.Q(value__in=VOTES),
                name="vote_known",
                violation_error_message=_("A vote is agree, disagree or pass."),
            )
        ]
        indexes = [
            models.Index(fields=["consultation", "id"], name="vote_consultation"),
            models.Index(fields=["participant", "item"], name="vote_voice"),
        ]
