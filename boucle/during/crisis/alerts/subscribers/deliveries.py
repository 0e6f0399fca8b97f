"""The messages that were queued for an alert."""

from django.db.models import QuerySet

from boucle.during.crisis.models import (
    PublicAlert,
)
from boucle.foundation.messages.models import OutgoingEmail
from boucle.foundation.sms.models import OutgoingSms


def get_batch(alert_id: int) -> str:
    """Return the name of the alert's SMS batch, which also prefixes the deduplication keys of its emails."""
    return f"alert:{alert_id}"


def select_emails(alert_id: int) -> QuerySet[OutgoingEmail]:
    return OutgoingEmail.objects.filter(dedupe__startswith=f"{get_batch(alert_id)}:")


def list_destinations(alert: PublicAlert) -> set[str]:
    """Return the numbers, email addresses and devices for which it was queued."""
    return {
        *OutgoingSms.objects.filter(batch=get_batch(alert.pk)).values_list("number", flat=True),
        *select_emails(alert.pk).values_list("contact__email", flat=True),
        *alert.calls.values_list("subscriber__destination", flat=True),
        *alert.pushes.values_list("subscriber__destination", flat=True),
    }


def list_waiting(alert: PublicAlert) -> set[str]:
    """Return the destinations whose message has not left yet."""
    messages = OutgoingSms.objects.filter(batch=get_batch(alert.pk), next_at__isnull=False)
    return {
        *messages.values_list("number", flat=True),
        *select_emails(alert.pk).exclude(next_at=None).values_list("contact__email", flat=True),
        *alert.pushes.exclude(next_at=None).exclude(subscriber=None).values_list("subscriber__destination", flat=True),
    }
