"""Qualitative coding of open answers: codes, their application by coders, and quotes."""

from django.conf import settings
from django.db import models

from boucle.together.consultations.enums import Side
from boucle.together.consultations.models.consultation import Consultation
from boucle.together.consultations.models.participants import Answer
from boucle.together.consultations.models.rounds import Item


class Code(models.Model):
    """A thematic label that coders give to open answers. `facet` is its heading in the codebook."""

    consultation = models.ForeignKey(Consultation, models.CASCADE, related_name="codes")
    label = models.CharField(max_length=120)
    definition = models.TextField(max_length=1000, blank=True)
    facet = models.CharField(max_length=60, blank=True)
    created_at = models.DateTimeField()

    class Meta:
        ordering = ["facet", "label", "id"]
        constraints = [models.UniqueConstraint(fields=["consultation", "label"], name="code_label_once")]

    def __str__(self) -> str:
        return self.label


class Coding(models.Model):
    """One coder's application of a code to an answer."""

    code = models.ForeignKey(Code, models.CASCADE, related_name="codings")
    answer = models.ForeignKey(Answer, models.CASCADE, related_name="codings")
    coder = models.ForeignKey(settings.AUTH_USER_MODEL, models.CASCADE, related_name="+")
    passages = models.JSONField(default=list)  # [start, end] character offsets; empty for the whole answer

    class Meta:
        ordering = ["id"]
        constraints = [models.UniqueConstraint(fields=["code", "answer", "coder"], name="coding_once")]


class Synthesis(models.Model):
    """The facilitator's public summary of a Delphi's open answers."""

    consultation = models.OneToOneField(Consultation, models.CASCADE, primary_key=True, related_name="synthesis")
    text = models.TextField(max_length=8000, blank=True)

    class Meta:
        ordering = ["pk"]


class Quote(models.Model):
    """An excerpt anonymized by the facilitator and published, with consent, under a theme or next to an item."""

    answer = models.ForeignKey(Answer, models.CASCADE, related_name="quotes")
    # Either `item` or `coding` is set. `coding.actions.quotes` keeps the copies of one quote identical.
    item = models.ForeignKey(Item, models.CASCADE, null=True, blank=True, related_name="quotes")
    coding = models.ForeignKey(Coding, models.CASCADE, null=True, blank=True, related_name="quotes")
    side = models.CharField(max_length=7, choices=Side.choices, default=Side.NONE)
    text = models.CharField(max_length=600)
    said = models.PositiveIntegerField(default=1)  # people who expressed the same idea

    class Meta:
        ordering = ["-said", "id"]
        constraints = [models.UniqueConstraint(fields=["answer", "item"], name="quote_once")]

    def __str__(self) -> str:
        return self.text
