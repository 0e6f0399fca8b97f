"""Store emails, SMS and calls in the demo mailbox."""

from collections.abc import Sequence

from django.core.mail import EmailMessage, EmailMultiAlternatives
from django.utils.text import Truncator

from boucle.foundation.core import clock
from boucle.foundation.core.languages import site_gettext
from boucle.foundation.messages.models import MailboxMail
from boucle.foundation.sms.models import OutgoingSms
from boucle.foundation.voice.models import Call


def _get_html_body(mail: EmailMessage) -> str:
    if not isinstance(mail, EmailMultiAlternatives):
        return ""
    return next((str(content) for content, kind in mail.alternatives if kind == "text/html"), "")


def save_to_mailbox(email_messages: Sequence[EmailMessage]) -> None:
    MailboxMail.objects.bulk_create(
        MailboxMail(
            recipient=recipient,
            subject=str(mail.subject),
            text=str(mail.body),
            html=_get_html_body(mail),
            sent_at=clock.now(),
        )
        for mail in email_messages
        for recipient in mail.recipients()
    )


def save_sms_to_mailbox(message: OutgoingSms) -> None:
    subject = f"SMS · {Truncator(message.text).chars(80)}"
    MailboxMail.objects.create(recipient=message.number, subject=subject, text=message.text, sent_at=clock.now())


def save_call_to_mailbox(call: Call) -> None:
    subject = f"{site_gettext('Automatic call')} · {Truncator(call.text).chars(80)}"
    MailboxMail.objects.create(recipient=call.number, subject=subject, text=call.text, sent_at=clock.now())
