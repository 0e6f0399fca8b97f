"""Themes, situations, their templates and their closing archives."""

from datetime import datetime
from typing import Self

from django.conf import settings
from django.db import models
from django.utils.translation import gettext_lazy as _

from boucle.foundation.core import stock_phrases
from boucle.foundation.core.languages import get_language_code
from boucle.foundation.situations.enums import INSTRUCTION_LANGUAGES, PUBLIC_NATURES, Hazard, Nature, Phase
from boucle.foundation.territories.enums import Level
from boucle.foundation.territories.models import Territory


class Theme(models.Model):
    slug = models.SlugField(max_length=40, unique=True)
    name_fr = models.CharField(max_length=80)
    name_en = models.CharField(max_length=80)
    icon = models.CharField(max_length=20, default="liens")  # a symbol of site/icons
    parent = models.ForeignKey("self", models.PROTECT, null=True, blank=True, related_name="children")
    rank = models.PositiveSmallIntegerField(default=0)
    # The closest "thématique" in the data·inclusion schema, for exports.
    inclusion = models.CharField(max_length=120, blank=True)

    class Meta:
        ordering = ["rank", "slug"]
        constraints = [
            models.CheckConstraint(
                condition=~models.Q(parent=models.F("id")),
                name="theme_not_above_itself",
                violation_error_message=_("A theme cannot be placed below itself."),
            )
        ]

    def __str__(self) -> str:
        return self.name

    @property
    def name(self) -> str:
        return self.name_en if get_language_code() == "en" else stock_phrases.translate(self.name_fr)


class Template(models.Model):
    slug = models.SlugField(max_length=40, unique=True)
    name_fr = models.CharField(max_length=120)
    name_en = models.CharField(max_length=120)
    content = models.JSONField(default=dict)  # themes, texts and delays; see queries.templates

    class Meta:
        ordering = ["slug"]

    def __str__(self) -> str:
        return self.name_en if get_language_code() == "en" else self.name_fr


class SituationQuerySet(models.QuerySet["Situation"]):
    def running(self) -> Self:
        return self.filter(closed_at=None)

    def public(self) -> Self:
        """Keep the situations that residents may see, which excludes exercises."""
        return self.filter(nature__in=PUBLIC_NATURES)


class Situation(models.Model):
    territory = models.ForeignKey(Territory, models.PROTECT, related_name="situations")
    slug = models.SlugField(max_length=60)
    name = models.CharField(max_length=120)
    nature = models.CharField(max_length=8, choices=Nature.choices)
    hazard = models.CharField(max_length=10, choices=Hazard.choices, blank=True, default="", db_default="")
    phase = models.CharField(max_length=6, choices=Phase.choices, default=Phase.DURING)
    introduction = models.TextField(blank=True)  # Markdown, on the home of the territory
    banner = models.CharField(max_length=200, blank=True)
    instructions = models.JSONField(default=list)  # "what to do now", short sentences of Markdown
    # Language code → {"lines": the translation, "of": the instructions that it translates}
    translations = models.JSONField(default=dict, blank=True)
    revised_at = models.DateTimeField(null=True, blank=True)  # when these texts were last saved
    common_searches = models.JSONField(default=list)
    asked_fields = models.JSONField(default=list)  # optional fields that the form asks for
    themes = models.ManyToManyField(Theme, related_name="situations")
    communes = models.ManyToManyField(Territory, related_name="+", blank=True)  # those affected; empty: all
    decision_hours = models.PositiveSmallIntegerField(default=48)  # hours before an undecided item is escalated
    review_days = models.PositiveSmallIntegerField(default=30)  # between reviews of a published fiche
    end_review_on = models.DateField()  # when coordinators decide whether to close it
    reminded_for = models.DateField(null=True, blank=True)  # the `end_review_on` date for which a reminder was sent
    # False for a crisis whose forms promised the authors of listings the shorter retention.
    keeps_authors = models.BooleanField(default=True, db_default=False)
    form_key = models.UUIDField(null=True, blank=True, unique=True)  # idempotency key
    activated_at = models.DateTimeField()
    activated_by = models.ForeignKey(settings.AUTH_USER_MODEL, models.PROTECT, null=True, related_name="+")
    closed_at = models.DateTimeField(null=True, blank=True)
    closed_by = models.ForeignKey(settings.AUTH_USER_MODEL, models.PROTECT, null=True, blank=True, related_name="+")
    report = models.JSONField(default=dict, blank=True)  # statistics at closing
    settled_at = models.DateTimeField(null=True, blank=True)  # when all its fiches had been archived or handed over

    objects = SituationQuerySet.as_manager()

    class Meta:
        ordering = ["-activated_at", "-id"]
        constraints = [
            models.UniqueConstraint(
                fields=["territory", "slug"],
                name="situation_slug_once",
                violation_error_message=_("This territory already has a situation with this name."),
            ),
            models.CheckConstraint(
                condition=models.Q(nature__in=Nature.values),
                name="situation_nature_known",
                violation_error_message=_("A situation is real, an exercise, a test or planned."),
            ),
            models.CheckConstraint(
                condition=models.Q(phase__in=Phase.values),
                name="situation_phase_known",
                violation_error_message=_("A phase is before, during or after."),
            ),
            models.CheckConstraint(
                condition=models.Q(decision_hours__gt=0, review_days__gt=0),
                name="situation_delays_positive",
                violation_error_message=_("A time limit is at least one hour, a review period at least one day."),
            ),
            models.CheckConstraint(
                condition=models.Q(closed_at__isnull=True, closed_by__isnull=True)
                | models.Q(closed_at__isnull=False, closed_by__isnull=False),
                name="situation_closed_at_by",
                violation_error_message=_("A closed situation must record when and by whom it was closed."),
            ),
            models.CheckConstraint(
                condition=models.Q(settled_at__isnull=True) | models.Q(closed_at__isnull=False),
                name="situation_settled_closed",
                violation_error_message=_("Only a closed situation is settled."),
            ),
        ]

    def __str__(self) -> str:
        return self.name

    @property
    def label(self) -> str:
        """The name, followed by the nature in brackets (such as "exercise") unless the situation is a real crisis.

        The nature is needed because an exercise is often named like a real crisis.
        """
        return self.name if self.nature == Nature.REAL else f"{self.name} ({self.get_nature_display()})"

    @property
    def located_name(self) -> str:
        """The name, with the territory if it does not already give it. Neighbours often name their crises alike."""
        return self.name if self.territory.name in self.name else f"{self.name} ({self.territory.name})"

    @property
    def merged_into_id(self) -> int | None:
        return self.report.get("merged_into") if self.is_closed else None

    @property
    def is_closed(self) -> bool:
        return self.closed_at is not None

    @property
    def reviewed_at(self) -> datetime | None:
        """When staff last edited the public texts, or None if they have not been edited since activation."""
        return None if self.revised_at == self.activated_at else self.revised_at

    def spares(self, place: Territory) -> bool:
        """Return whether the situation names its communes, and this commune is not one of them."""
        affected = self.communes.all()
        return place.level == Level.COMMUNE and bool(affected) and place not in affected

    def find_translated_line(self, line: str) -> str | None:
        """Return one instruction as staff translated it into the active language, if they did so line by line."""
        wanted = (lines for code, _name, lines in self.list_translations() if code == get_language_code())
        translated = next(wanted, [])
        is_parallel = len(translated) == len(self.instructions) and line in self.instructions
        return translated[self.instructions.index(line)] if is_parallel else None

    def list_translations(self) -> list[tuple[str, str, list[str]]]:
        """Return each translation's code, language name and lines.

        A translation is left out if the instructions have changed since it was written.
        """
        current = {code: each for code, each in self.translations.items() if each["of"] == self.instructions}
        return [(code, name, current[code]["lines"]) for code, name in INSTRUCTION_LANGUAGES.items() if code in current]


class ArchiveRow(models.Model):
    """Snapshot of a contribution's public columns when its situation closed; `uid` is the contribution's."""

    situation = models.ForeignKey(Situation, models.CASCADE, related_name="archive_rows")
    uid = models.UUIDField()
    content = models.JSONField()

    class Meta:
        ordering = ["situation", "id"]
        constraints = [
            models.UniqueConstraint(
                fields=["situation", "uid"],
                name="archive_row_once",
                violation_error_message=_("This listing is already in the archive of this situation."),
            )
        ]
