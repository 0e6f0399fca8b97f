"""Queue an alert's calls, notifications and emails."""

import hashlib
from collections.abc import Sequence
from datetime import datetime

from django.conf import settings
from django.db.models import QuerySet

from boucle.during.crisis import events
from boucle.during.crisis.alerts.subscribers import deliveries, queries
from boucle.during.crisis.alerts.subscribers.recipients import Callees, Recipient
from boucle.during.crisis.enums import CapMessageType
from boucle.during.crisis.models import AlertCall, AlertPush, AlertSubscriber, PublicAlert
from boucle.foundation.core import clock, formatting, languages
from boucle.foundation.messages.enums import Template
from boucle.foundation.messages.models import OutgoingEmail

MAX_SLOW_ROWS = 500  # in one transaction: an email, a call or a push is far slower to queue than an SMS


def add_calls(alert: PublicAlert, recipients: list[Recipient]) -> int:
    """Put people on the alert's call list, each once, and return how many were added."""
    count = 0
    for start in range(0, len(recipients), MAX_SLOW_ROWS):
        chunk = recipients[start : start + MAX_SLOW_ROWS]
        listed = AlertSubscriber.objects.filter(
            destination__in=[each.destination for each in chunk], calls__alert=alert
        )
        new = Callees(listed.values_list("destination", "name", "address")).add_new(chunk)
        AlertCall.objects.bulk_create(
            (AlertCall(alert=alert, subscriber_id=each.id, due_since=clock.now()) for each in new),
            ignore_conflicts=True,
        )
        events.alert_calls_added.send(
            AlertCall,
            situation=alert.room.situation,
            subscriber_ids=[each.id for each in new],
            is_return=alert.type == CapMessageType.CANCEL and alert.zone_id is not None,
        )
        count += len(new)
    return count


def add_pushes(alert: PublicAlert, recipients: list[Recipient]) -> None:
    """Queue one notification per device, even if it subscribed in several territories."""
    ids = {each.destination: each.id for each in recipients}
    queued = set(alert.pushes.filter(subscriber__destination__in=ids).values_list("subscriber__destination", flat=True))
    AlertPush.objects.bulk_create(
        AlertPush(alert=alert, subscriber_id=pk, next_at=clock.now())
        for device, pk in ids.items()
        if device not in queued
    )


def build_email(
    alert: PublicAlert, recipient: Recipient, language: str, context: dict[str, str], *, version: str = ""
) -> OutgoingEmail:
    """An address gets one email for an alert, and for each `version` of what it is told."""
    digest = hashlib.sha256(f"{recipient.destination}{version}".encode()).hexdigest()
    return OutgoingEmail(
        template=Template.ALERT,
        dedupe=f"{deliveries.get_batch(alert.pk)}:{digest}",
        contact_id=recipient.contact_id,
        language=language if language in languages.NAMES else settings.LANGUAGE_CODE,
        context={**context, "territory_id": alert.room.situation.territory_id},
        once={"leave_path": queries.build_manage_path(recipient.id)},
        is_bulk=True,
        created_at=clock.now(),
        next_at=clock.now(),
    )


def build_email_context(
    subject: str, lines: Sequence[str], *, link: str, given_at: datetime, expires_at: datetime
) -> dict[str, str]:
    given = formatting.format_compact_datetime(given_at, with_year=True)  # an email may be read days later
    return {
        "subject": subject,
        "text": "\n".join(filter(None, [f"{lines[0]} ({given})", *lines[1:]])),
        "path": link.removeprefix(settings.ORIGIN.rstrip("/")),
        "expires_at": expires_at.isoformat(),
    }


def cancel_emails(emails: QuerySet[OutgoingEmail]) -> None:
    emails.filter(next_at__isnull=False, taken_by="").update(next_at=None, once={}, error_type="")
