"""Deliver queued messages by SMS when the recipient has no email address. Email staff about gateway problems."""

from typing import Any

from django.db.models import Q
from django.urls import reverse
from django.utils import formats, timezone

from boucle.foundation.accounts.enums import Post
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock, phones
from boucle.foundation.messages.actions.enqueue import enqueue_email
from boucle.foundation.messages.actions.outcome import DeliveryFailure
from boucle.foundation.messages.enums import ErrorType, Template
from boucle.foundation.messages.models import OutgoingEmail
from boucle.foundation.sms import enums as sms_enums
from boucle.foundation.sms import events
from boucle.foundation.sms.actions import send
from boucle.foundation.sms.backends.base import GatewayError
from boucle.foundation.sms.models import OutgoingSms

BATCH_PREFIX = "email:"


def send_as_sms(email: OutgoingEmail, text: str) -> DeliveryFailure | None:
    """Send a queued email's text by SMS. Return the failure, or None if the gateway accepted it."""
    contact = email.contact
    territory = contact.contribution.territory if contact and contact.contribution else None
    number = phones.find_mobile(contact.phone, territory.country if territory else "FR") if contact else ""
    if not number:
        return DeliveryFailure(ErrorType.MAILBOX, True, "no mobile number")
    try:
        send.send_now(number=number, text=text, territory=territory, batch=f"{BATCH_PREFIX}{email.pk}")
    except GatewayError as error:
        is_final = error.error_type in sms_enums.FINAL_ERRORS
        description = f"SMS {error.error_type} {error.detail}".strip()
        return DeliveryFailure(ErrorType.MAILBOX if is_final else ErrorType.SERVER, is_final, description)
    return None


def mark_undelivered(*, message: OutgoingSms, **kwargs: Any) -> None:
    """Mark a queued email as failed because the SMS that carried it was not delivered. Staff then phone instead."""
    if message.batch.startswith(BATCH_PREFIX):
        email = OutgoingEmail.objects.filter(pk=message.batch.removeprefix(BATCH_PREFIX).partition("/")[0])
        email.update(sent_at=None, next_at=None, trouble=ErrorType.MAILBOX, error="SMS not delivered")


def notify_gateway_problem(*, problem: str, **kwargs: Any) -> None:
    """Email the administrators and coordinators, once a day for each kind of problem."""
    prefix = f"sms-gateway:{clock.today()}:{problem}:"
    if OutgoingEmail.objects.filter(dedupe__startswith=prefix).exists():
        return
    reason = "" if problem == events.NEAR_LIMIT else str(sms_enums.ErrorType(problem).label)
    for user in User.objects.filter(Q(is_staff=True) | Q(scopes__post=Post.COORDINATOR), is_active=True).distinct():
        context = {
            "cause": reason,
            "as_of": formats.date_format(timezone.localtime(clock.now()), "d/m H:i"),
            "path": reverse("sms:status"),
        }
        enqueue_email(template=Template.SMS_GATEWAY, dedupe=f"{prefix}{user.pk}", user=user, context=context)
