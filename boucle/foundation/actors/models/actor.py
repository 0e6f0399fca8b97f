"""Actors and the themes that they know, seek and offer."""

from django.db import models
from django.db.models import Q
from django.utils.translation import gettext_lazy as _

from boucle.foundation.actors.enums import Role, Side
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.situations.models import Theme


class Actor(models.Model):
    """A directory entry. Its name and description are the contribution's; email and phone are in `Contact`."""

    contribution = models.OneToOneField(Contribution, models.CASCADE, primary_key=True, related_name="actor")
    is_person = models.BooleanField(default=False)
    role = models.CharField(max_length=12, choices=Role.choices)
    knows = models.CharField(max_length=600, blank=True)
    seeks = models.CharField(max_length=600, blank=True)
    offers = models.CharField(max_length=600, blank=True)
    link = models.URLField(max_length=300, blank=True)  # their public web page
    agreed_at = models.DateTimeField(null=True, blank=True)  # consent to be listed; null: never given, or withdrawn
    is_shared = models.BooleanField(default=False)  # separate consent to open data

    class Meta:
        ordering = ["-contribution"]
        constraints = [
            models.CheckConstraint(
                condition=Q(role__in=Role.values),
                name="actor_role_known",
                violation_error_message=_("An actor has one of the roles of the list."),
            ),
            models.CheckConstraint(
                condition=Q(is_shared=False) | Q(is_person=False) | Q(agreed_at__isnull=False),
                name="actor_shared_by_agreement",
                violation_error_message=_("A person is only included in open data with their consent."),
            ),
        ]

    def __str__(self) -> str:
        return self.contribution.title


class Subject(models.Model):
    actor = models.ForeignKey(Actor, models.CASCADE, related_name="subjects")
    theme = models.ForeignKey(Theme, models.PROTECT, related_name="+")
    side = models.CharField(max_length=6, choices=Side.choices)

    class Meta:
        ordering = ["actor", "side", "theme"]
        constraints = [
            models.UniqueConstraint(fields=["actor", "side", "theme"], name="subject_once"),
            models.CheckConstraint(
                condition=Q(side__in=Side.values),
                name="subject_side_known",
                violation_error_message=_("A theme is a skill, a need or an offer."),
            ),
        ]
        indexes = [models.Index(fields=["theme", "side", "actor"], name="subject_theme")]


class Keyword(models.Model):
    """An index of what actors know, seek and offer in their own words. See `engine.vocabulary`."""

    actor = models.ForeignKey(Actor, models.CASCADE, related_name="keywords", db_index=False)
    side = models.CharField(max_length=6, choices=Side.choices)
    key = models.BigIntegerField()

    class Meta:
        ordering = ["id"]
        constraints = [models.UniqueConstraint(fields=["actor", "side", "key"], name="keyword_once")]
        indexes = [models.Index(fields=["key", "side", "actor"], name="keyword_key")]
