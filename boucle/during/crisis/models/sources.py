"""Polled external sources, their warnings and river heights, and the proposals to activate a plan's scenario."""

from django.conf import settings
from django.db import models
from django.db.models import Q
from django.utils.translation import gettext_lazy as _

from boucle.before.plans.models import Scenario, Trigger
from boucle.during.crisis.enums import CapSeverity, SourceType
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories.models import Territory

USER = settings.AUTH_USER_MODEL


class Source(models.Model):
    territory = models.ForeignKey(Territory, models.PROTECT, related_name="+")
    type = models.CharField(max_length=8, choices=SourceType.choices, db_column="variety")
    name = models.CharField(max_length=120)
    address = models.URLField(max_length=500)
    query = models.CharField(max_length=120, blank=True)  # Mastodon: hashtag without #, or account; gauge: station code
    api_key = models.TextField(blank=True, default="")  # Météo-France; encrypted, never displayed
    is_on = models.BooleanField(default=True)
    next_at = models.DateTimeField()
    read_at = models.DateTimeField(null=True, blank=True)
    news_at = models.DateTimeField(null=True, blank=True)  # when a poll last found something new
    etag = models.CharField(max_length=200, blank=True)
    modified = models.CharField(max_length=60, blank=True)  # Last-Modified header
    cursor = models.CharField(max_length=200, blank=True)  # latest item fetched; KiWIS: the series' id
    failures = models.PositiveSmallIntegerField(default=0)  # consecutive
    error_type = models.CharField(max_length=300, blank=True, db_column="trouble")  # code of the last fetch error
    # For Vigicrues: the river sections near the territory.
    rivers = models.CharField(max_length=500, blank=True, default="")
    # Hash of the territory's borders at the last fetch.
    footprint_digest = models.CharField(max_length=64, blank=True, default="")
    added_by = models.ForeignKey(USER, models.SET_NULL, null=True, related_name="+")

    class Meta:
        ordering = ["name", "id"]
        constraints = [
            models.UniqueConstraint(
                fields=["territory", "address", "query"],
                name="source_once",
                violation_error_message=_("This source is watched already."),
            )
        ]
        indexes = [models.Index(fields=["next_at"], condition=Q(is_on=True), name="source_next")]

    def __str__(self) -> str:
        return self.name


class ExternalAlert(models.Model):
    """An alert issued by another authority, as received."""

    source = models.ForeignKey(Source, models.CASCADE, related_name="alerts")
    identifier = models.CharField(max_length=300)
    sender = models.CharField(max_length=200)
    status = models.CharField(max_length=8)
    type = models.CharField(max_length=8)
    sent_at = models.DateTimeField()
    received_at = models.DateTimeField(null=True, blank=True)
    expires_at = models.DateTimeField(null=True, blank=True)
    severity = models.CharField(max_length=8, choices=CapSeverity.choices, default=CapSeverity.UNKNOWN)
    texts = models.JSONField(default=list)  # by language: event, headline, description, instruction, sender's name
    area = models.CharField(max_length=500, blank=True)  # text description
    shape = models.JSONField(null=True, blank=True)  # GeoJSON
    is_here = models.BooleanField(default=True)  # True if the alert's area intersects the source's territory
    address = models.URLField(max_length=500, blank=True)
    is_over = models.BooleanField(default=False)  # cancelled, replaced, withdrawn or expired
    # True if the issuer gave no end time, in which case we set `expires_at`.
    is_open_ended = models.BooleanField(default=False)
    codes = models.JSONField(default=list)  # official codes of the territories that the alert names
    phenomena = models.JSONField(default=list)  # values of `plans.enums.Phenomenon`
    # For an alert with several periods or severities: the fields of each period that has not ended.
    periods = models.JSONField(default=list, blank=True)
    # Hash of the alert's feed entries when it was fetched.
    version = models.CharField(max_length=64, blank=True, default="")
    absences = models.PositiveSmallIntegerField(default=0)  # consecutive polls in which its feed did not list it
    subject = models.CharField(max_length=100, blank=True, default="")  # Vigicrues: section code; Ecowatt: period

    # These three are not stored: `list_warnings` sets them for the territory that is shown.
    is_nearby = False  # issued for a neighbouring département or province
    is_uncertain = False  # kept as a precaution
    is_from_meteoalarm = False  # its terms require a notice

    class Meta:
        db_table = "watch_outsidealert"
        ordering = ["-sent_at", "-id"]
        constraints = [models.UniqueConstraint(fields=["source", "identifier"], name="outside_alert_once")]


class GaugeReading(models.Model):
    source = models.ForeignKey(Source, models.CASCADE, related_name="readings")
    measured_at = models.DateTimeField()
    height_mm = models.IntegerField()

    class Meta:
        ordering = ["measured_at"]
        constraints = [models.UniqueConstraint(fields=["source", "measured_at"], name="gauge_reading_once")]

    @property
    def metres(self) -> float:
        return self.height_mm / 1000


class ServiceQuota(models.Model):
    """When a rate-limited service may next be called. All the sources that use the service share this row."""

    type = models.CharField(max_length=8, choices=SourceType.choices, unique=True, db_column="variety")
    next_at = models.DateTimeField()


class Proposal(models.Model):
    """A proposal to activate a plan's scenario because its trigger, such as a river height, was reached.

    A member must accept or decline the proposal.
    """

    scenario = models.ForeignKey(Scenario, models.CASCADE, related_name="+")
    trigger = models.ForeignKey(Trigger, models.SET_NULL, null=True, related_name="+")
    situation = models.ForeignKey(
        Situation, models.SET_NULL, null=True, blank=True, related_name="+"
    )  # the situation that was open when the proposal was made
    # The warning or gauge that met the trigger; unchanged when a warning is updated.
    cause = models.CharField(max_length=120)
    level = models.PositiveSmallIntegerField()  # the warning's colour; 0 for a gauge
    reason = models.CharField(max_length=400)
    raised_at = models.DateTimeField()
    met_at = models.DateTimeField()  # when the trigger was last seen to be met
    notified_at = models.DateTimeField(null=True, blank=True)  # shared by the scenario's undecided proposals
    ended_at = models.DateTimeField(null=True, blank=True)  # when the trigger stopped being met
    cleared_at = models.DateTimeField(null=True, blank=True)  # set once the trigger has been unmet for an hour
    declined_at = models.DateTimeField(null=True, blank=True)
    declined_by = models.ForeignKey(USER, models.SET_NULL, null=True, blank=True, related_name="+")
    decline_reason = models.CharField(max_length=300, blank=True)

    class Meta:
        ordering = ["-raised_at", "-id"]
        constraints = [
            models.UniqueConstraint(
                fields=["trigger", "cause"], condition=Q(cleared_at__isnull=True), name="proposal_once"
            )
        ]

    @property
    def is_met(self) -> bool:
        return self.ended_at is None and self.cleared_at is None


class Worsening(models.Model):
    """A rise in a warning's level or a river's height during a real situation. Staff must acknowledge it."""

    situation = models.ForeignKey(Situation, models.CASCADE, related_name="+")
    cause = models.CharField(max_length=250)  # the same for every version of a warning
    level = models.PositiveSmallIntegerField()  # the warning's current colour; 0 for a gauge
    reason = models.CharField(max_length=400)
    raised_at = models.DateTimeField()
    ended_at = models.DateTimeField(null=True, blank=True)
    acknowledged_at = models.DateTimeField(null=True, blank=True)
    acknowledged_by = models.ForeignKey(USER, models.SET_NULL, null=True, blank=True, related_name="+")

    class Meta:
        ordering = ["-raised_at", "-id"]
        constraints = [models.UniqueConstraint(fields=["situation", "cause"], name="worsening_once")]
