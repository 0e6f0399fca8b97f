"""An uploaded conference report that is being imported into the library."""

from django.conf import settings
from django.db import models
from django.db.models import Q
from django.utils.translation import gettext_lazy as _

from boucle.after.library.enums import DraftStage
from boucle.foundation.core import ids
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.territories.models import Territory


class Draft(models.Model):
    """An uploaded conference report, kept while a coordinator reviews it and while its articles are published.

    A draft holds personal names, so only coordinators see it, and it is deleted after `keep_until`.
    """

    key = models.CharField(max_length=8, unique=True, default=ids.generate_reference, editable=False)
    territory = models.ForeignKey(Territory, models.CASCADE, related_name="+")
    user = models.ForeignKey(settings.AUTH_USER_MODEL, models.CASCADE, related_name="+")
    title = models.CharField(max_length=200)
    text = models.TextField()  # the report as uploaded
    found = models.JSONField()  # parsed report (see engine.report_parser), with corrections
    is_live = models.BooleanField(default=False)  # one session, recorded as it happens instead of uploaded
    total = models.PositiveIntegerField(default=0)  # number of articles it yields
    form_key = models.UUIDField(unique=True)
    created_at = models.DateTimeField()
    stage = models.CharField(max_length=8, choices=DraftStage.choices, default=DraftStage.CHECKING)
    problem = models.CharField(max_length=500, blank=True)  # why publication stopped
    asked_by = models.ForeignKey(settings.AUTH_USER_MODEL, models.SET_NULL, null=True, blank=True, related_name="+")
    asked_at = models.DateTimeField(null=True, blank=True)
    report = models.ForeignKey(Contribution, models.SET_NULL, null=True, blank=True, related_name="+")
    sessions_done = models.PositiveSmallIntegerField(default=0)
    written = models.PositiveIntegerField(default=0)  # articles processed, including duplicates
    known = models.PositiveIntegerField(default=0)  # duplicates from an earlier import
    published_at = models.DateTimeField(null=True, blank=True)
    keep_until = models.DateField()

    class Meta:
        ordering = ["-id"]
        constraints = [
            models.CheckConstraint(
                condition=Q(stage__in=DraftStage.values),
                name="draft_stage_known",
                violation_error_message=_("A draft is to be checked, being published, or in the library."),
            ),
            models.CheckConstraint(
                condition=Q(published_at__isnull=True, stage__in=[DraftStage.CHECKING, DraftStage.WAITING])
                | Q(published_at__isnull=False, stage=DraftStage.DONE),
                name="draft_done_dated",
                violation_error_message=_("A published draft must have a publication date."),
            ),
        ]
        indexes = [models.Index(fields=["keep_until"], name="library_draft_until")]

    @property
    def is_publishing(self) -> bool:
        return self.stage == DraftStage.WAITING

    @property
    def is_done(self) -> bool:
        return self.stage == DraftStage.DONE

    def __str__(self) -> str:
        return self.title
