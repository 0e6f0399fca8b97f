"""The people notified of an activation, and whether they are coming."""

import re
from datetime import timedelta

from django.conf import settings
from django.db import models
from django.utils.translation import gettext_lazy as _

from boucle.before.plans.enums import CallOutAnswer
from boucle.before.plans.models.scenario import Activation
from boucle.foundation.core import clock
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.messages.enums import DeliveryState
from boucle.foundation.messages.models import OutgoingEmail
from boucle.foundation.sms.enums import Status
from boucle.foundation.sms.models import OutgoingSms

USER = settings.AUTH_USER_MODEL
ANSWER_WITHIN = timedelta(minutes=5)


class Recipient(models.Model):
    """A person to notify when a plan is activated. If no email or SMS reaches them, staff phone them."""

    activation = models.ForeignKey(Activation, models.CASCADE, related_name="recipients")
    user = models.ForeignKey(USER, models.SET_NULL, null=True, blank=True, related_name="+")
    contact = models.ForeignKey(Contact, models.SET_NULL, null=True, blank=True, related_name="+")
    function = models.CharField(max_length=160, blank=True)
    # Called out from a commune that does not show its names: the list has only their function and their number.
    hides_name = models.BooleanField(default=False, db_default=False)
    service_phone = models.CharField(max_length=30, blank=True)
    roles = models.JSONField(default=list)  # the roles of this person's tasks and standing duties
    email = models.ForeignKey(OutgoingEmail, models.SET_NULL, null=True, blank=True, related_name="+")
    sms = models.ManyToManyField(OutgoingSms, blank=True, related_name="+")  # one for each of their mobiles
    reached_at = models.DateTimeField(null=True, blank=True)
    reached_by = models.ForeignKey(USER, models.SET_NULL, null=True, blank=True, related_name="+")
    call_at = models.DateTimeField(null=True, blank=True)  # when they are asked to come; null: they are only informed
    called_at = models.DateTimeField(null=True, blank=True)
    stands_in_for = models.ForeignKey("self", models.SET_NULL, null=True, blank=True, related_name="deputies")
    # When this deputy was asked to replace the regular holder.
    took_over_at = models.DateTimeField(null=True, blank=True)
    answer = models.CharField(max_length=11, choices=CallOutAnswer.choices, blank=True)
    arrives_at = models.DateTimeField(null=True, blank=True)
    reply = models.CharField(max_length=200, blank=True)  # their SMS since the last plain yes or no

    class Meta:
        ordering = ["id"]

    def __str__(self) -> str:
        return self.function or str(self.user or _("Contact of the plan"))

    @property
    def phone(self) -> str:
        """Return the recipient's phone numbers as entered, separated by commas."""
        numbers = [each.phone for each in (self.user, self.contact) if each] + [self.service_phone]
        # Remove duplicates: "0639980001" and "+33 6 39 98 00 01" are the same number.
        return ", ".join({re.sub(r"\D", "", each)[-8:] or each: each for each in numbers if each}.values())

    @property
    def has_responded(self) -> bool:
        return bool(self.answer or self.reached_at)

    @property
    def is_available(self) -> bool:
        return self.answer == CallOutAnswer.COMING or (not self.answer and self.reached_at is not None)

    @property
    def is_silent(self) -> bool:
        """Whether they were called at least five minutes ago and have not answered."""
        return not self.has_responded and self.called_at is not None and clock.now() >= self.called_at + ANSWER_WITHIN

    @property
    def is_standing_by(self) -> bool:
        """Whether they are a deputy who will be called only if needed."""
        return self.stands_in_for_id is not None and self.call_at is None

    @property
    def needs_replacement(self) -> bool:
        return self.is_silent or self.answer in (CallOutAnswer.UNAVAILABLE, CallOutAnswer.OFF_DUTY)

    @property
    def needs_call(self) -> bool:
        """Whether staff must phone them, because no message reached them or their answer is missing or unclear."""
        if self.has_responded or self.is_standing_by:
            return False
        is_email_fine = self.email is not None and self.email.delivery_state != DeliveryState.FAILED
        return (
            self.is_silent
            or bool(self.reply)
            or not (is_email_fine or any(not each.needs_call for each in self.sms.all()))
        )

    @property
    def is_notified(self) -> bool:
        if self.answer == CallOutAnswer.OFF_DUTY:
            return False
        has_sms = any(each.status in (Status.SENT, Status.DELIVERED) for each in self.sms.all())
        has_email = self.email is not None and self.email.sent_at is not None
        return self.reached_at is not None or self.is_available or has_sms or has_email
