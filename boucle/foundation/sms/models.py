"""The SMS queue, incoming messages, opt-outs and the state of the gateway. Numbers are in E.164."""

from datetime import timedelta

from django.db import models
from django.db.models import F, Q
from django.db.models.functions import Coalesce

from boucle.foundation.core import clock
from boucle.foundation.sms.enums import ErrorType, Priority, Status
from boucle.foundation.territories.models import Territory

# A message still queued after this delay needs a phone call. This covers a stopped worker, which records no error.
MAX_PENDING = timedelta(minutes=2)


class OutgoingSms(models.Model):
    batch = models.CharField(max_length=60)  # groups the messages of one sending, such as "alert:12"
    number = models.CharField(max_length=16, db_index=True)
    text = models.TextField(blank=True)  # may hold a private link, so it is cleared once no retry is possible
    segments = models.PositiveSmallIntegerField()  # what the gateway bills
    priority = models.PositiveSmallIntegerField(choices=Priority.choices)
    territory = models.ForeignKey(Territory, models.CASCADE, null=True, blank=True, related_name="+", db_index=False)
    status = models.CharField(max_length=9, choices=Status.choices, default=Status.QUEUED)
    error = models.CharField(max_length=9, choices=ErrorType.choices, blank=True)
    gateway_id = models.CharField(max_length=64, blank=True)
    attempts = models.PositiveSmallIntegerField(default=0)
    created_at = models.DateTimeField()
    expires_at = models.DateTimeField()
    next_at = models.DateTimeField(null=True, blank=True)  # null: no longer queued
    sent_at = models.DateTimeField(null=True, blank=True)

    class Meta:
        ordering = ["id"]
        constraints = [models.UniqueConstraint(fields=["batch", "number"], name="sms_once_per_batch")]
        indexes = [
            models.Index(fields=["priority", "id"], condition=Q(next_at__isnull=False), name="sms_queue"),
            models.Index(fields=["gateway_id"], name="sms_gateway_id"),
            # With these three, the worker's frequent checks do not read an alert's whole queue.
            models.Index(
                Coalesce("territory", 0, output_field=models.BigIntegerField()),
                F("id"),
                condition=Q(next_at__isnull=False),
                name="sms_turns",
            ),
            models.Index(fields=["expires_at"], condition=Q(status="queued"), name="sms_expiry"),
            models.Index(fields=["batch", "number"], condition=Q(status="failed"), name="sms_failed"),
        ]

    @property
    def needs_call(self) -> bool:
        """Return whether staff should phone the recipient.

        This is true as soon as one attempt fails, so that staff do not wait for retries.
        """
        if self.status == Status.QUEUED:
            return bool(self.error) or clock.now() - self.created_at > MAX_PENDING
        return self.status == Status.FAILED


class IncomingSms(models.Model):
    number = models.CharField(max_length=30)  # as received, if it is a short code or a name
    text = models.TextField()
    gateway_id = models.CharField(max_length=64, blank=True)
    received_at = models.DateTimeField()
    # Null once the message has been passed to the receivers.
    next_at = models.DateTimeField(null=True, blank=True, db_index=True)

    class Meta:
        ordering = ["id"]
        constraints = [models.UniqueConstraint(fields=["gateway_id"], condition=~Q(gateway_id=""), name="sms_in_once")]


class OptOut(models.Model):
    """A number that replied STOP. It is kept until the person replies START or signs up again."""

    number = models.CharField(max_length=16, unique=True)
    created_at = models.DateTimeField()

    class Meta:
        ordering = ["id"]


class GatewayState(models.Model):
    """The gateway's state, in a single row. Pausing the queue here costs one write, however long the queue is."""

    error = models.CharField(max_length=9, choices=ErrorType.choices, blank=True)
    detail = models.CharField(max_length=60, blank=True)  # status code or exception type, never a number
    error_since = models.DateTimeField(null=True, blank=True)
    paused_until = models.DateTimeField(null=True, blank=True)
    day = models.DateField(null=True, blank=True)  # the day that the next two fields refer to
    segments_used = models.PositiveIntegerField(default=0)
    is_limit_lifted = models.BooleanField(default=False)
    # Why replies cannot be fetched. This never pauses the queue.
    reply_error = models.CharField(max_length=9, choices=ErrorType.choices, blank=True)
    reply_detail = models.CharField(max_length=60, blank=True)
    # Why the gateway did not register the webhook. This never pauses the queue either.
    webhook_error = models.CharField(max_length=9, choices=ErrorType.choices, blank=True)
    webhook_detail = models.CharField(max_length=60, blank=True)
    webhook_accepted_at = models.DateTimeField(null=True, blank=True)
    webhook_refused_at = models.DateTimeField(null=True, blank=True)

    class Meta:
        ordering = ["id"]

    def __str__(self) -> str:
        return self.error or "ok"
