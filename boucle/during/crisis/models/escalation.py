"""Record which staff were notified about an open item (anything awaiting action) that nobody attended to."""

from collections import Counter
from datetime import datetime

from django.db import models

from boucle.foundation.core.open_items import OpenItem
from boucle.foundation.messages.enums import DeliveryState
from boucle.foundation.messages.models import OutgoingEmail, get_delivery_state
from boucle.foundation.open_items.models import Item
from boucle.foundation.sms.models import OutgoingSms
from boucle.foundation.territories.models import Territory


class Escalation(models.Model):
    key = models.CharField(max_length=60, unique=True)  # `OpenItem.key`
    territory = models.ForeignKey(Territory, models.CASCADE, related_name="+")
    unattended_since = models.DateTimeField()
    is_urgent = models.BooleanField()  # `OpenItem.wakes`
    is_guessed = models.BooleanField(default=False)  # `OpenItem.is_guessed`
    is_with_author = models.BooleanField(default=False)  # nobody was notified: the only member on duty raised it
    rounds = models.PositiveIntegerField()  # notifications since `unattended_since`
    notified_at = models.DateTimeField()
    # The emails of the latest round; empty if there was nobody to notify.
    emails = models.ManyToManyField(OutgoingEmail, related_name="+")
    sms = models.ManyToManyField(OutgoingSms, related_name="+")

    class Meta:
        ordering = ["id"]

    def still_applies_to(self, item: OpenItem | Item) -> bool:
        """Return False if staff must be notified about the item again from the start.

        That is the case if the item has become urgent, or if `item.unattended_since` has moved to a later time.
        """
        is_newer = item.unattended_since is not None and item.unattended_since > self.unattended_since
        return not is_newer and self.is_urgent >= item.wakes

    @property
    def has_failures(self) -> bool:
        return any(email.delivery_state == DeliveryState.FAILED for email in self.emails.all())

    @property
    def sms_states(self) -> dict[str, int]:
        return dict(Counter(get_delivery_state(message).value for message in self.sms.all()))

    @property
    def sent_at(self) -> datetime | None:
        """Return when the emails were sent, which is after `notified_at` if the mail server was down."""
        return max((email.sent_at for email in self.emails.all() if email.sent_at), default=None)

    @property
    def sent_count(self) -> int:
        return sum(email.delivery_state == DeliveryState.SENT for email in self.emails.all())
