"""Rounds and items; an item cannot be changed once it has been asked."""

from django.db import models
from django.db.models import F, Q
from django.utils.translation import gettext_lazy as _

from boucle.foundation.lifecycle.models import Contribution
from boucle.together.consultations.enums import ItemType
from boucle.together.consultations.models.consultation import Consultation


class Round(models.Model):
    """A round of a consultation. Once opened, a round and its items are never deleted."""

    consultation = models.ForeignKey(Consultation, models.CASCADE, related_name="rounds")
    number = models.PositiveSmallIntegerField()
    introduction = models.TextField(max_length=4000, blank=True)  # Markdown
    opens_at = models.DateTimeField(null=True, blank=True)  # planned
    closes_at = models.DateTimeField(null=True, blank=True)  # planned; no answers are accepted after it
    reminded_at = models.DateTimeField(null=True, blank=True)  # the last automatic reminder
    opened_at = models.DateTimeField(null=True, blank=True)
    closed_at = models.DateTimeField(null=True, blank=True)

    class Meta:
        ordering = ["number"]
        constraints = [
            models.UniqueConstraint(fields=["consultation", "number"], name="round_number_once"),
            models.CheckConstraint(
                condition=Q(opens_at__isnull=True) | Q(closes_at__isnull=True) | Q(closes_at__gt=F("opens_at")),
                name="round_ends_after_start",
                violation_error_message=_("A round ends after it begins."),
            ),
            models.CheckConstraint(
                condition=Q(closed_at__isnull=True) | Q(opened_at__isnull=False),
                name="round_opened_before_closed",
                violation_error_message=_("Only a round that was opened can be closed."),
            ),
            models.UniqueConstraint(
                fields=["consultation"],
                condition=Q(opened_at__isnull=False, closed_at__isnull=True),
                name="round_one_open",
                violation_error_message=_("One round is open at a time."),
            ),
        ]

    @property
    def is_open(self) -> bool:
        return self.opened_at is not None and self.closed_at is None


class Item(models.Model):
    """A question, statement or option; the keys of `settings` depend on its type."""

    consultation = models.ForeignKey(Consultation, models.CASCADE, related_name="items")
    number = models.PositiveIntegerField()
    type = models.CharField(max_length=9, choices=ItemType.choices)
    text = models.CharField(max_length=600)
    detail = models.TextField(max_length=4000, blank=True)  # Markdown
    settings = models.JSONField(default=dict)
    cost = models.PositiveBigIntegerField(null=True, blank=True)  # of an option, in whole currency units
    origins = models.ManyToManyField("consultations.Code", related_name="items", blank=True)  # source codes
    parents = models.ManyToManyField("self", symmetrical=False, related_name="children", blank=True)  # source items
    source = models.OneToOneField(
        Contribution, models.SET_NULL, null=True, blank=True, related_name="asked_as"
    )  # the submitted statement
    verdict = models.CharField(max_length=14, blank=True)  # set at the close of the round that settled it
    settled_in = models.ForeignKey(Round, models.SET_NULL, null=True, blank=True, related_name="settled")
    # True if moderators withdrew the item. It is no longer asked, and its votes count only on an opinion map.
    is_withdrawn = models.BooleanField(default=False)

    class Meta:
        ordering = ["number"]
        constraints = [
            models.UniqueConstraint(fields=["consultation", "number"], name="item_number_once"),
            models.CheckConstraint(
                condition=Q(type__in=ItemType.values),
                name="item_type_known",
                violation_error_message=_("Unknown question type."),
            ),
        ]

    def __str__(self) -> str:
        return self.text


class ItemImage(models.Model):
    """The picture of a project. It has its own table so that item queries do not load image bytes."""

    item = models.OneToOneField(Item, models.CASCADE, primary_key=True, related_name="image")
    content = models.BinaryField()  # WebP

    class Meta:
        ordering = ["pk"]


class PaperImport(models.Model):
    """A record of an imported spreadsheet of paper ballots. `digest` prevents importing the same ballots twice."""

    round = models.ForeignKey(Round, models.CASCADE, related_name="paper_imports")
    digest = models.CharField(max_length=64)
    ballots = models.PositiveIntegerField()
    is_totals = models.BooleanField()  # True if the file gave only totals, from which ballots were reconstructed
    name = models.CharField(max_length=120, blank=True)
    imported_at = models.DateTimeField(null=True, blank=True)
    # Both lists are sorted, so that a ballot's number does not lead to its votes.
    ballot_numbers = models.JSONField(default=list)
    participant_ids = models.JSONField(default=list)  # empty if the import cannot be withdrawn

    class Meta:
        ordering = ["id"]


class RoundItem(models.Model):
    round = models.ForeignKey(Round, models.CASCADE, related_name="asked")
    item = models.ForeignKey(Item, models.CASCADE, related_name="asked")
    position = models.PositiveIntegerField()

    class Meta:
        db_table = "consultations_asked"
        ordering = ["position", "id"]
        constraints = [models.UniqueConstraint(fields=["round", "item"], name="asked_once")]
