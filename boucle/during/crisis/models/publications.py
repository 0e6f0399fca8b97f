"""Situation reports, their email recipients, and public alerts."""

from django.conf import settings
from django.db import models
from django.db.models import F, Q
from django.utils.translation import gettext_lazy as _

from boucle.during.crisis.enums import (
    CapCertainty,
    CapMessageType,
    CapSeverity,
    CapStatus,
    CapUrgency,
)
from boucle.during.crisis.models.room import Room
from boucle.during.crisis.models.street_lists import StreetList
from boucle.during.crisis.models.zones import Zone
from boucle.foundation.core import clock, ids
from boucle.foundation.core.languages import get_language_code
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.territories.models import Territory

USER = settings.AUTH_USER_MODEL


class SituationReport(models.Model):
    """A situation report. It is normally signed by a member other than its writer.

    The writer may sign it by giving an `override_reason`. The database rejects changes once it is signed.
    """

    uid = models.UUIDField(unique=True, default=ids.uuid7, editable=False)
    room = models.ForeignKey(Room, models.PROTECT, related_name="reports")
    number = models.PositiveIntegerField(null=True, blank=True)  # assigned on signing, gapless
    from_at = models.DateTimeField()
    to_at = models.DateTimeField()  # when the figures were computed
    figures = models.JSONField(default=list)  # snapshot: see reports.figures.Figure
    sentences = models.JSONField(default=dict)  # by section: see reports.sections.SectionText
    severity = models.CharField(max_length=8, choices=CapSeverity.choices, default=CapSeverity.UNKNOWN)
    confidence = models.CharField(max_length=8, choices=CapCertainty.choices, default=CapCertainty.UNKNOWN)
    evacuated = models.PositiveIntegerField(null=True, blank=True)  # people, as counted by the writer
    next_at = models.DateTimeField(null=True, blank=True)  # when the next one is expected
    version = models.PositiveIntegerField(default=1)  # incremented on save, to detect stale forms
    written_by = models.ForeignKey(USER, models.PROTECT, related_name="+")  # main author
    written_at = models.DateTimeField()
    ready_at = models.DateTimeField(null=True, blank=True)  # submitted for signature
    signed_by = models.ForeignKey(USER, models.PROTECT, null=True, blank=True, related_name="+")
    signed_at = models.DateTimeField(null=True, blank=True)
    override_reason = models.CharField(max_length=300, blank=True, default="")  # why its own writer signed it
    sent_to = models.PositiveIntegerField(default=0)  # number of emails queued, which may be more than were delivered

    class Meta:
        ordering = ["-id"]
        constraints = [
            models.UniqueConstraint(fields=["room", "number"], name="report_number_once"),
            models.UniqueConstraint(
                fields=["room"],
                condition=Q(signed_at__isnull=True),
                name="report_one_draft",
                violation_error_message=_("A situation report is already being written."),
            ),
            models.CheckConstraint(
                condition=Q(signed_by__isnull=True, signed_at__isnull=True, number__isnull=True)
                | (
                    Q(signed_by__isnull=False, signed_at__isnull=False, number__isnull=False)
                    & (~Q(signed_by=F("written_by")) | ~Q(override_reason=""))
                ),
                name="report_signed_by_another",
                violation_error_message=_("The signatory must be different from the author."),
            ),
        ]


class Reader(models.Model):
    """A recipient of a territory's situation reports. `function` is a job title."""

    territory = models.ForeignKey(Territory, models.CASCADE, related_name="+")
    function = models.CharField(max_length=120)
    contact = models.OneToOneField(Contact, models.CASCADE, related_name="+")
    is_for_exercises = models.BooleanField(default=False)  # also receives exercise reports

    class Meta:
        ordering = ["function", "id"]


class PublicAlert(StreetList):
    """Instructions to the public. An alert is normally approved by a member other than its writer.

    The writer may approve it by giving an `override_reason`.
    """

    uid = models.UUIDField(unique=True, default=ids.uuid7, editable=False)
    room = models.ForeignKey(Room, models.PROTECT, related_name="alerts")
    status = models.CharField(max_length=8, choices=CapStatus.choices)
    type = models.CharField(max_length=6, choices=CapMessageType.choices, default=CapMessageType.ALERT)
    follows = models.ForeignKey("self", models.PROTECT, null=True, blank=True, related_name="followed_by")
    zone = models.ForeignKey(Zone, models.SET_NULL, null=True, blank=True, related_name="alerts")  # its order
    # Of a draft: the order that approving it gives or widens. See `alerts.proposals.Proposal`.
    proposal = models.JSONField(null=True, blank=True)
    category = models.CharField(max_length=9, default="Safety")
    event = models.CharField(max_length=120)
    urgency = models.CharField(max_length=9, choices=CapUrgency.choices, default=CapUrgency.UNKNOWN)
    severity = models.CharField(max_length=8, choices=CapSeverity.choices, default=CapSeverity.UNKNOWN)
    certainty = models.CharField(max_length=8, choices=CapCertainty.choices, default=CapCertainty.UNKNOWN)
    responses = models.JSONField(default=list)  # CAP response types: Shelter, Evacuate…
    texts = models.JSONField(default=list)  # by language: event, headline, description, steps, instruction
    communes = models.ManyToManyField(Territory, related_name="+", blank=True)
    circle = models.CharField(max_length=60, blank=True)  # CAP format: "lat,lon km"
    centre = models.CharField(max_length=300, blank=True, default="")  # the circle's address, or the hazard zone
    polygon = models.TextField(blank=True, default="")  # CAP format: "lat,lon lat,lon…"
    exclusions = models.JSONField(
        default=list, blank=True
    )  # evacuated areas left out: see alerts.evacuations.Exclusion
    is_silent = models.BooleanField(default=False)  # published on the site, but not sent to subscribers
    begins_at = models.DateTimeField()
    expires_at = models.DateTimeField()
    written_by = models.ForeignKey(USER, models.PROTECT, related_name="+")
    written_at = models.DateTimeField()
    approved_by = models.ForeignKey(USER, models.PROTECT, null=True, blank=True, related_name="+")
    sent_at = models.DateTimeField(null=True, blank=True)  # approval time; public and immutable from then on
    override_reason = models.CharField(max_length=300, blank=True, default="")  # why its own writer approved it

    class Meta:
        ordering = ["-id"]
        constraints = [
            models.CheckConstraint(
                condition=Q(expires_at__gt=F("begins_at")),
                name="alert_ends_after_start",
                violation_error_message=_("The alert must end after it starts."),
            ),
            models.CheckConstraint(
                condition=Q(approved_by__isnull=True, sent_at__isnull=True)
                | (
                    Q(approved_by__isnull=False, sent_at__isnull=False)
                    & (~Q(approved_by=F("written_by")) | ~Q(override_reason=""))
                ),
                name="alert_approved_by_another",
                violation_error_message=_("The approver must be different from the author."),
            ),
        ]

    def list_limits(self) -> list[Territory]:
        return list(self.communes.all())

    @property
    def headline(self) -> str:
        """The headline in the page's language if it was translated, else as it was written."""
        language = get_language_code()
        translated = (text for text in self.texts if text["language"] == language and not text.get("lacks_headline"))
        return str(next(translated, self.texts[0])["headline"])

    @property
    def has_expired(self) -> bool:
        return self.expires_at <= clock.now()
