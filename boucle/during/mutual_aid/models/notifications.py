"""Notifications to requesters and volunteers, and the SMS that they send back."""

from django.conf import settings
from django.db import models

from boucle.during.mutual_aid.enums import Event
from boucle.during.mutual_aid.models.needs import Match, Need
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.messages.enums import DeliveryState
from boucle.foundation.messages.models import OutgoingEmail, get_delivery_state
from boucle.foundation.sms.enums import Status
from boucle.foundation.sms.models import OutgoingSms

MAX_UNANSWERED_CALLBACKS = 3
SMS_SENT = models.Q(sms__status__in=(Status.SENT, Status.DELIVERED))
UNSENT = models.Q(email__sent_at=None, was_texted=False) & ~SMS_SENT


class Notification(models.Model):
    """A notice to a requester or volunteer. It becomes a callback for staff if no email or SMS delivers it."""

    key = models.CharField(max_length=120, unique=True)  # for deduplication
    need = models.ForeignKey(Need, models.CASCADE, related_name="notifications")
    match = models.ForeignKey(Match, models.SET_NULL, null=True, blank=True, related_name="notifications")
    contact = models.ForeignKey(Contact, models.CASCADE, related_name="+")
    is_for_helper = models.BooleanField()
    event = models.CharField(max_length=10, choices=Event.choices)
    text = models.TextField(blank=True)
    # The email, or else the SMS, that carries this notification.
    email = models.ForeignKey(
        OutgoingEmail, models.SET_NULL, null=True, blank=True, related_name="+", db_column="letter_id"
    )
    sms = models.ForeignKey(OutgoingSms, models.SET_NULL, null=True, blank=True, related_name="+")
    was_texted = models.BooleanField(default=False)  # by an SMS that has since been purged
    created_at = models.DateTimeField()
    is_obsolete = models.BooleanField(default=False)  # answered or superseded
    # Unanswered calls in a row. A requester's count covers all of their notifications.
    unanswered = models.PositiveSmallIntegerField(default=0)
    due_at = models.DateTimeField()  # of the next call
    called_at = models.DateTimeField(null=True, blank=True)
    called_by = models.ForeignKey(settings.AUTH_USER_MODEL, models.SET_NULL, null=True, blank=True, related_name="+")

    class Meta:
        ordering = ["pk"]

    @property
    def mark(self) -> str:
        """Return the part of `key` that distinguishes repeated notifications of the same event.

        For a relayed message, this is the id of the `Note`.
        """
        return self.key.split(":")[-2]

    @property
    def delivery_state(self) -> DeliveryState:
        return DeliveryState.SENT if self.was_texted else get_delivery_state(self.email or self.sms)

    @property
    def is_callback(self) -> bool:
        return self.delivery_state == DeliveryState.FAILED and self.called_at is None and not self.is_obsolete

    @property
    def is_warning(self) -> bool:
        return not self.is_for_helper and self.event == Event.PAUSED

    @property
    def needs_visit(self) -> bool:
        return not self.is_for_helper and self.unanswered >= MAX_UNANSWERED_CALLBACKS

    @property
    def is_address_only(self) -> bool:
        """Return whether the recipient has no phone or email, so that staff must go to their home."""
        return not (self.contact.phone or self.contact.email)


class SmsReply(models.Model):
    """An SMS from a requester or a volunteer. Only dispatchers read it, and it is deleted with the sender's contact."""

    need = models.ForeignKey(Need, models.CASCADE, related_name="sms_replies")
    sender = models.ForeignKey(Contact, models.CASCADE, related_name="+")
    is_of_helper = models.BooleanField()
    text = models.TextField()
    at = models.DateTimeField()

    class Meta:
        ordering = ["id"]
