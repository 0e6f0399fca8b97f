"""The outgoing queue, subscriptions and the demo mailbox.

An `OutgoingEmail` that cannot be sent records its error and stays until staff retry or discard it. A
`Subscription` follows a theme of a territory, or a saved search.
"""

from datetime import timedelta

from django.conf import settings
from django.db import models
from django.utils.translation import gettext_lazy as _

from boucle.foundation.core import clock, ids
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.messages.enums import DeliveryState, ErrorType, Frequency
from boucle.foundation.situations.models import Theme
from boucle.foundation.sms.enums import Status
from boucle.foundation.sms.models import OutgoingSms
from boucle.foundation.territories.models import Territory

# An email still unsent after this delay is shown as failed. This covers a stopped worker, which records no error.
MAX_PENDING = timedelta(minutes=2)


class OutgoingEmail(models.Model):
    uid = models.UUIDField(unique=True, default=ids.uuid7, editable=False)  # in the Message-ID, to deduplicate resends
    template = models.CharField(max_length=20)  # a value of enums.Template; no choices, so a new one needs no migration
    language = models.CharField(max_length=5)
    contact = models.ForeignKey(Contact, models.CASCADE, null=True, blank=True, related_name="emails")
    user = models.ForeignKey(settings.AUTH_USER_MODEL, models.CASCADE, null=True, blank=True, related_name="emails")
    reply_to = models.ForeignKey(Contact, models.SET_NULL, null=True, blank=True, related_name="+")
    context = models.JSONField(default=dict)  # public facts only
    once = models.JSONField(default=dict)  # private links and user text; cleared once sent
    dedupe = models.CharField(max_length=120, unique=True)  # idempotency key, such as "receipt:<uid>"
    created_at = models.DateTimeField()
    next_at = models.DateTimeField(null=True, blank=True)  # null: sent, or given up
    sent_at = models.DateTimeField(null=True, blank=True)
    attempts = models.PositiveSmallIntegerField(default=0)
    error = models.CharField(max_length=120, blank=True)  # type and code of the last failure, never an address
    error_type = models.CharField(
        max_length=7, choices=ErrorType.choices, blank=True, db_column="trouble"
    )  # error type; empty if none
    taken_by = models.CharField(max_length=120, blank=True)  # host and pid of the worker that claimed it
    is_bulk = models.BooleanField(default=False)  # sent after all other emails

    class Meta:
        db_table = "outgoing_letter"
        ordering = ["id"]
        constraints = [
            models.CheckConstraint(
                condition=models.Q(contact__isnull=True) ^ models.Q(user__isnull=True),
                name="letter_one_recipient",
                violation_error_message=_("An email has only one recipient."),
            ),
            models.CheckConstraint(
                condition=models.Q(sent_at__isnull=True) | models.Q(next_at__isnull=True),
                name="letter_sent_once",
                violation_error_message=_("A sent email cannot be sent again."),
            ),
            models.CheckConstraint(
                condition=models.Q(error_type__in=["", *ErrorType.values]),
                name="letter_trouble_known",
                violation_error_message=_("Unknown delivery error type."),
            ),
        ]
        indexes = [
            models.Index(
                fields=["is_bulk", "next_at", "id"], condition=models.Q(next_at__isnull=False), name="letter_next"
            ),
            models.Index(fields=["error_type"], condition=~models.Q(error_type=""), name="letter_trouble"),
        ]

    @property
    def delivery_state(self) -> DeliveryState:
        """The status shown to staff.

        It is "failed" after the first failed attempt, so that staff can phone the recipient without waiting for
        retries.
        """
        if self.sent_at is not None:
            return DeliveryState.SENT
        if self.error_type or self.next_at is None or clock.now() - self.created_at > MAX_PENDING:
            return DeliveryState.FAILED
        return DeliveryState.PENDING


def get_delivery_state(message: OutgoingEmail | OutgoingSms | None) -> DeliveryState:
    """Return the state of a message on either channel. None stands for a message that could not be queued."""
    if isinstance(message, OutgoingEmail):
        return message.delivery_state
    if message is None or message.needs_call:
        return DeliveryState.FAILED
    return DeliveryState.PENDING if message.status == Status.QUEUED else DeliveryState.SENT


class Subscription(models.Model):
    contact = models.OneToOneField(Contact, models.CASCADE, related_name="subscription")
    territory = models.ForeignKey(Territory, models.CASCADE, related_name="+")
    theme = models.ForeignKey(Theme, models.CASCADE, null=True, blank=True, related_name="+")  # null: every theme
    search = models.TextField(blank=True)  # a saved search's query string (`?q=…`); empty: the whole theme
    language = models.CharField(max_length=5)
    rhythm = models.CharField(max_length=6, choices=Frequency.choices, default=Frequency.DAILY)
    created_at = models.DateTimeField()
    confirmed_at = models.DateTimeField(null=True, blank=True)
    # The subscriber has been told about all publications up to this time.
    notified_until = models.DateTimeField(null=True, blank=True, db_column="told_until")
    next_at = models.DateTimeField(null=True, blank=True)  # next check; null: not confirmed

    class Meta:
        ordering = ["id"]
        constraints = [
            models.CheckConstraint(
                condition=models.Q(rhythm__in=Frequency.values),
                name="subscription_rhythm_known",
                violation_error_message=_("A subscription’s frequency is weekly, daily or immediate."),
            ),
            models.CheckConstraint(
                condition=models.Q(confirmed_at__isnull=True, notified_until__isnull=True, next_at__isnull=True)
                | models.Q(confirmed_at__isnull=False, notified_until__isnull=False, next_at__isnull=False),
                name="subscription_confirmed_followed",
                violation_error_message=_("Only a confirmed subscription is followed."),
            ),
        ]
        indexes = [
            models.Index(fields=["next_at"], condition=models.Q(next_at__isnull=False), name="subscription_next")
        ]

    def __str__(self) -> str:
        return f"{self.territory}, {self.theme or '*'}"


class MailboxMail(models.Model):
    """An email captured in the demo, whose people are fictional."""

    recipient = models.CharField(max_length=254)
    subject = models.CharField(max_length=300)
    text = models.TextField()
    html = models.TextField(blank=True)
    sent_at = models.DateTimeField()

    class Meta:
        ordering = ["-id"]

    def __str__(self) -> str:
        return self.subject
