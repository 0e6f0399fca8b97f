"""Residents who subscribe to a territory's alerts, and the delivery of each alert to them."""

from django.conf import settings
from django.db import models
from django.db.models import Q

from boucle.during.cases.models import Case
from boucle.during.crisis.enums import AlertChannel
from boucle.during.crisis.models.publications import PublicAlert
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.sms.enums import Status
from boucle.foundation.territories.addresses.stored import Addressed
from boucle.foundation.territories.models import Territory

USER = settings.AUTH_USER_MODEL


class AlertSubscriber(Addressed):
    """A phone number, email address or browser that receives alerts for one street address.

    The row is personal data, kept until the subscriber unsubscribes or is removed by staff.
    """

    # The subscriber's commune, if it is known.
    territory = models.ForeignKey(Territory, models.CASCADE, related_name="+")
    channel = models.CharField(max_length=5, choices=AlertChannel.choices)
    destination = models.CharField(max_length=1000, db_index=True)  # E.164 number, email address or push endpoint
    contact = models.OneToOneField(Contact, models.CASCADE, null=True, blank=True, related_name="+")  # for email
    push_keys = models.JSONField(null=True, blank=True)
    name = models.TextField(blank=True)  # the names of everybody who shares this number and address
    remarks = models.TextField(blank=True, default="")  # imported remarks, shown to staff who phone the subscriber
    other_numbers = models.JSONField(default=list, blank=True)  # landlines in E.164, for the call list
    address = models.CharField(max_length=200, blank=True)
    language = models.CharField(max_length=2)
    created_at = models.DateTimeField()
    confirmed_at = models.DateTimeField(null=True, blank=True)
    wrong_codes = models.PositiveSmallIntegerField(default=0)
    enrolled_by = models.ForeignKey(USER, models.SET_NULL, null=True, blank=True, related_name="+")

    class Meta:
        ordering = ["id"]
        constraints = [
            models.UniqueConstraint(
                fields=["territory", "destination", "address"],
                condition=Q(confirmed_at__isnull=False),
                name="subscriber_once",
            )
        ]


class ReplacedSubscriber(models.Model):
    """The id of a subscription that was merged into another, so that the links already sent keep working."""

    id = models.BigIntegerField(primary_key=True)
    subscriber = models.ForeignKey(AlertSubscriber, models.CASCADE, related_name="replaced")


class AlertDispatch(models.Model):
    """The progress of sending one alert.

    Subscribers are queued in chunks, so that the worker can resume after a stop.
    """

    alert = models.OneToOneField(PublicAlert, models.CASCADE, primary_key=True, related_name="dispatch")
    last_subscriber_id = models.BigIntegerField(default=0)
    finished_at = models.DateTimeField(null=True, blank=True)  # when the last subscriber was queued
    # True once the alert is replaced, ended or expired; nothing more is sent.
    is_stopped = models.BooleanField(default=False)

    class Meta:
        ordering = ["pk"]


class LastInstruction(models.Model):
    """What a number, an email address or a device was last told to do, so that it is written to when that changes."""

    digest = models.CharField(max_length=32, db_index=True)  # of the destination. It is keyed, so it names nobody.
    answer = models.TextField(blank=True)  # see `households.Households`; empty once no order applies
    alert = models.ForeignKey(PublicAlert, models.CASCADE, related_name="+")  # under which it was sent

    class Meta:
        ordering = ["id"]


class AlertPush(models.Model):
    alert = models.ForeignKey(PublicAlert, models.CASCADE, related_name="pushes")
    subscriber = models.ForeignKey(AlertSubscriber, models.SET_NULL, null=True, blank=True, related_name="+")
    status = models.CharField(max_length=9, choices=Status.choices, default=Status.QUEUED)
    attempts = models.PositiveSmallIntegerField(default=0)
    next_at = models.DateTimeField(null=True, blank=True)  # null: no longer queued

    class Meta:
        ordering = ["id"]
        indexes = [models.Index(fields=["next_at"], condition=Q(next_at__isnull=False), name="alert_push_next")]


class AlertCall(models.Model):
    """A subscriber whom staff must phone, because they have only a landline or the SMS did not reach them."""

    alert = models.ForeignKey(PublicAlert, models.CASCADE, related_name="calls")
    subscriber = models.ForeignKey(AlertSubscriber, models.CASCADE, related_name="calls")
    case = models.ForeignKey(Case, models.SET_NULL, null=True, blank=True, related_name="alert_calls")
    # News of the case from then on means that the alert was passed on. Empty: an earlier release recorded that it was.
    due_since = models.DateTimeField(null=True, blank=True)

    class Meta:
        ordering = ["id"]
        constraints = [models.UniqueConstraint(fields=["alert", "subscriber"], name="alert_call_once")]
