"""Notebooks, which are curated collections of contributions, and their entries."""

from django.conf import settings
from django.db import models
from django.db.models import Q
from django.utils.translation import gettext_lazy as _

from boucle.after.library.enums import AgeRange, NotebookPreset
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.territories.models import Territory


class Notebook(models.Model):
    territory = models.ForeignKey(Territory, models.PROTECT, related_name="notebooks")
    slug = models.SlugField(max_length=80, unique=True)
    title = models.CharField(max_length=120)
    introduction = models.TextField(max_length=8000, blank=True)  # Markdown
    preset = models.CharField(max_length=7, choices=NotebookPreset.choices, blank=True, default="")
    is_open = models.BooleanField(default=False)  # True: the notebook is public
    created_at = models.DateTimeField()
    changed_at = models.DateTimeField()
    created_by = models.ForeignKey(settings.AUTH_USER_MODEL, models.SET_NULL, null=True, blank=True, related_name="+")

    class Meta:
        ordering = ["title", "id"]
        constraints = [
            models.CheckConstraint(
                condition=~Q(title=""),
                name="notebook_titled",
                violation_error_message=_("Enter the notebook title."),
            )
        ]

    def __str__(self) -> str:
        return self.title

    @property
    def has_ages(self) -> bool:
        """Only a former parents' space has. That space is now a filter of the help directory."""
        return self.preset == NotebookPreset.PARENTS


class Entry(models.Model):
    """A contribution listed in a notebook. The content is not copied, so the notebook shows later revisions."""

    notebook = models.ForeignKey(Notebook, models.CASCADE, related_name="entries")
    contribution = models.ForeignKey(Contribution, models.CASCADE, related_name="notebook_entries")
    chapter = models.CharField(max_length=120, blank=True)
    why = models.CharField(max_length=500, blank=True)  # the editor's comment
    ages = models.JSONField(default=list, blank=True)  # AgeRange values; empty: every age
    position = models.PositiveIntegerField()
    is_kept = models.BooleanField(default=True)  # False: suggested by a reader, awaiting the editors
    is_hidden = models.BooleanField(default=False)  # removed from a former parents' space

    class Meta:
        ordering = ["notebook", "position", "id"]
        constraints = [
            models.UniqueConstraint(
                fields=["notebook", "contribution"],
                name="entry_once",
                violation_error_message=_("This item is already in the notebook."),
            )
        ]

    @property
    def age_labels(self) -> list[str]:
        return [str(age.label) for age in AgeRange if age in self.ages]
