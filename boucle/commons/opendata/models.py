"""Models for file imports and API keys.

An `ImportRun` is one uploaded file, and an `ImportRow` is one row with its outcome. A `FollowedFile` is downloaded
again on a schedule. An `ApiKey` lets a program write, and `ApiCall` counts its writes per hour.
"""

from django.conf import settings
from django.db import models
from django.utils.translation import gettext_lazy as _

from boucle.commons.opendata.enums import Outcome, Stage
from boucle.foundation.core import ids
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories.models import Territory


class FollowedFile(models.Model):
    """A partner's file at a URL. It is imported again when it changes, with the choices of its `last_run`."""

    url = models.URLField(max_length=1000)
    sheet = models.CharField(max_length=100, blank=True)
    hours = models.PositiveSmallIntegerField(default=0)  # hours between downloads; 0 turns them off
    # the last completed import
    last_run = models.ForeignKey("ImportRun", models.SET_NULL, null=True, blank=True, related_name="+")
    etag = models.CharField(max_length=300, blank=True)
    last_modified = models.CharField(max_length=100, blank=True)  # as the server sent it
    # hash of the content, for servers that send no ETag or Last-Modified
    digest = models.CharField(max_length=64, blank=True)
    checked_at = models.DateTimeField()  # the last successful download
    tried_at = models.DateTimeField()
    error = models.CharField(max_length=500, blank=True)  # of the last attempt
    vanished = models.ManyToManyField(Contribution, related_name="+")  # fiches whose row has left the file
    closed = models.ManyToManyField(Contribution, related_name="+")  # fiches archived because their row says “closed”

    class Meta:
        ordering = ["-id"]

    def __str__(self) -> str:
        return self.url


class ImportRun(models.Model):
    uid = models.UUIDField(unique=True, default=ids.uuid7, editable=False)
    territory = models.ForeignKey(Territory, models.CASCADE, related_name="+")
    situation = models.ForeignKey(Situation, models.CASCADE, null=True, blank=True, related_name="+")
    kind = models.CharField(max_length=20)
    user = models.ForeignKey(settings.AUTH_USER_MODEL, models.SET_NULL, null=True, blank=True, related_name="+")
    followed = models.ForeignKey(FollowedFile, models.SET_NULL, null=True, blank=True, related_name="runs")
    file_name = models.CharField(max_length=200)
    encoding = models.CharField(max_length=20)
    delimiter = models.CharField(max_length=1, blank=True)  # CSV only
    columns = models.JSONField()  # names, in the file's order
    notes = models.JSONField(default=list)  # parser notes, as (message, values) pairs
    mapping = models.JSONField(default=dict)  # column → target
    rivals = models.JSONField(default=dict)  # column left out → column guessed instead, until the user chooses
    themes = models.JSONField(default=dict)  # category in the file → theme slug; key "" for rows without one
    places = models.JSONField(default=dict)  # unrecognised place in the file → its correction
    # Titles and identifiers that several rows share. They are not enough to match a row to a fiche.
    namesakes = models.JSONField(default=list)
    default_theme = models.CharField(max_length=40, blank=True)  # for unmapped categories
    source = models.CharField(max_length=200)
    licence = models.CharField(max_length=40)
    publishes = models.BooleanField(default=False)  # skip moderation: the importer vouches for the rows
    publishes_personal_data = models.BooleanField(default=False)  # if False, rows with personal data go to moderation
    lists_people = models.BooleanField(default=False)
    stage = models.CharField(max_length=7, choices=Stage.choices, default=Stage.READ)
    total = models.PositiveIntegerField(default=0)
    created_at = models.DateTimeField()
    finished_at = models.DateTimeField(null=True, blank=True)

    class Meta:
        ordering = ["-id"]
        constraints = [
            models.CheckConstraint(
                condition=models.Q(stage__in=Stage.values),
                name="import_run_stage_known",
                violation_error_message=_("This stage of an import is not known."),
            )
        ]

    def __str__(self) -> str:
        return self.file_name

    @property
    def ordered_mapping(self) -> dict[str, str]:
        """The mapping, in the order of the file's columns. PostgreSQL does not keep the order of JSON keys."""
        return {column: self.mapping[column] for column in self.columns if self.mapping.get(column)}


class ImportRow(models.Model):
    # A value of `problem`, for a hidden or struck-through row; it is imported but never published.
    WITHDRAWN = "withdrawn"
    SECRET = "secret"  # likewise, for a row that may be confidential
    READABLE = ("", WITHDRAWN, SECRET)

    run = models.ForeignKey(ImportRun, models.CASCADE, related_name="rows")
    number = models.PositiveIntegerField()  # line in the file, or position in a list of features
    cells = models.JSONField(default=dict)  # cleared when the run ends: may hold personal data
    problem = models.CharField(max_length=10, blank=True)  # parser error code, see `files.Row`
    key = models.CharField(max_length=200, blank=True)  # its identifier, or a hash of its title and place
    digest = models.CharField(max_length=64, blank=True)  # hash of the imported content, to detect changes
    outcome = models.CharField(max_length=7, choices=Outcome.choices, blank=True)  # empty: not processed yet
    sentence = models.CharField(max_length=500, blank=True)  # why it was skipped, or what was fixed
    doubt = models.CharField(max_length=300, blank=True)  # the failed checks, which hold the row for review
    replaced_revision = models.PositiveIntegerField(null=True, blank=True)  # the number that an undo goes back to
    is_undone = models.BooleanField(default=False)  # the undo has handled this row; `sentence` says how
    has_personal_data = models.BooleanField(default=False)  # True if the row's public fields hold personal data
    title = models.CharField(max_length=120, blank=True)
    contribution = models.ForeignKey(Contribution, models.SET_NULL, null=True, blank=True, related_name="+")

    class Meta:
        ordering = ["run", "number"]
        constraints = [
            models.UniqueConstraint(fields=["run", "number"], name="import_row_once"),
            models.CheckConstraint(
                condition=models.Q(outcome__in=["", *Outcome.values]),
                name="import_row_outcome_known",
                violation_error_message=_("A row is imported, already present or rejected."),
            ),
        ]
        indexes = [
            models.Index(fields=["run", "outcome", "number"], name="import_row_next"),
            models.Index(fields=["run", "key"], name="import_row_key"),
        ]

    def __str__(self) -> str:
        return f"{self.number} {self.outcome}"


class ApiKey(models.Model):
    name = models.CharField(max_length=80, unique=True)
    secret_hash = models.CharField(max_length=64, unique=True)
    territory = models.ForeignKey(Territory, models.CASCADE, null=True, blank=True, related_name="+")  # null: anywhere
    per_hour = models.PositiveIntegerField(default=60)
    created_at = models.DateTimeField()
    created_by = models.ForeignKey(settings.AUTH_USER_MODEL, models.SET_NULL, null=True, blank=True, related_name="+")
    revoked_at = models.DateTimeField(null=True, blank=True)

    class Meta:
        ordering = ["name"]
        constraints = [
            models.CheckConstraint(
                condition=models.Q(per_hour__gt=0),
                name="api_key_rate_positive",
                violation_error_message=_("A key may write at least once an hour."),
            )
        ]

    def __str__(self) -> str:
        return self.name


class ApiCall(models.Model):
    key = models.ForeignKey(ApiKey, models.CASCADE, related_name="calls")
    hour = models.DateTimeField()
    count = models.PositiveIntegerField(default=0)

    class Meta:
        ordering = ["key", "hour"]
        constraints = [models.UniqueConstraint(fields=["key", "hour"], name="api_call_once")]
