"""Notify people by email and SMS. Apart from mass alerts and sign-up codes, every SMS is queued here."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field, replace
from datetime import timedelta
from typing import Any

from django.conf import settings
from django.db import transaction
from django.utils.translation import gettext as _

from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock, ids, phones, sms
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.messages.actions.enqueue import cancel_unsent, enqueue_email
from boucle.foundation.messages.enums import Template
from boucle.foundation.messages.models import OutgoingEmail
from boucle.foundation.situations.enums import PUBLIC_NATURES
from boucle.foundation.situations.models import Situation
from boucle.foundation.sms import queries as sms_queries
from boucle.foundation.sms.actions import enqueue as sms_enqueue
from boucle.foundation.sms.enums import ErrorType, Priority
from boucle.foundation.sms.models import OutgoingSms
from boucle.foundation.territories.models import Territory

MAX_BATCH_LENGTH = 60


@dataclass(frozen=True)
class Addressee:
    """Somebody whose numbers are not those of their account or contact, or who has neither."""

    phone: str  # as written; may hold several numbers
    mailbox: User | Contact | None = None


Person = User | Contact | Addressee


@dataclass(frozen=True)
class Email:
    """The email of a notification. With only a `subject`, its body is the notification's text and link."""

    subject: str = ""
    template: Template = Template.PRERENDERED
    context: Mapping[str, Any] = field(default_factory=dict)  # public values
    once: Mapping[str, Any] = field(default_factory=dict)  # private values, erased after sending
    language: str = ""  # by default, the active one
    reply_to: Contact | None = None
    is_key_personal: bool = False  # the key serves one recipient only, so their id is not added to it


@dataclass
class Notified:
    emails: list[OutgoingEmail] = field(default_factory=list)
    sms: list[OutgoingSms] = field(default_factory=list)
    unreached: list[Person] = field(default_factory=list)  # to be phoned


@transaction.atomic(savepoint=False)
def notify(
    *,
    to: Iterable[Person],
    key: str,
    territory: Territory | None = None,  # the sender; no SMS is queued without one
    text: str = "",
    path: str = "",
    email: Email | None = None,
    situation: Situation | None = None,
    by: User | None = None,
    is_urgent: bool = False,
    is_reply: bool = False,
    valid_for: timedelta | None = None,
) -> Notified:
    """Queue one notification, once per `key` and person, and never for its author `by`.

    `text` is the SMS, and `path` its link, which is left out if the gateway blocks links. An urgent notification goes
    by email and to every mobile, whatever the daily limit. Any other goes by SMS only to people without email. Messages
    about an exercise `situation` are marked. `is_reply` answers somebody's own SMS, and so overrides an earlier STOP.
    """
    mark = f"{_('EXERCISE.')} " if situation is not None and situation.nature not in PUBLIC_NATURES else ""
    url = settings.ORIGIN.rstrip("/") + path if path else ""
    notified, numbers = Notified(), []
    if email and territory:
        email = replace(email, context={**email.context, "territory_id": territory.pk})
    for person in dict.fromkeys(to):
        mailbox = person.mailbox if isinstance(person, Addressee) else person
        if by is not None and mailbox == by:
            continue
        has_email = bool(email and mailbox and mailbox.email)
        if email and mailbox and has_email:
            notified.emails.append(_queue_email(mailbox, key, email, mark, f"{text} {url}".strip(), valid_for))
        mobiles = list_mobiles(person.phone, territory) if text and territory and sms_queries.has_gateway() else []
        numbers += _choose_mobiles(mobiles, is_urgent=is_urgent, has_email=bool(has_email))
        if not (has_email or mobiles):
            notified.unreached.append(person)
    if numbers and territory:
        options = {"expires_at": clock.now() + valid_for if valid_for else None, "ignores_opt_out": is_reply}
        notified.sms = _queue_sms(numbers, key, mark + _compose_sms(text, url), territory, is_urgent, options)
    return notified


def cancel_notifications(*, prefix: str) -> None:
    """Cancel the emails and SMS that are still queued under a key that starts with `prefix`."""
    cancel_unsent(prefix=prefix)
    queued = OutgoingSms.objects.filter(next_at__isnull=False, priority__lt=Priority.BULK, batch__startswith=prefix)
    sms_enqueue.fail_queued(queued, ErrorType.EXPIRED)


def list_mobiles(written: str, territory: Territory) -> list[str]:
    return list(filter(phones.is_mobile, phones.list_numbers(written, territory.country)))


def _shorten(key: str) -> str:
    """Fit a key in an SMS batch name. Its start is kept, for `cancel_notifications`."""
    return key if len(key) <= MAX_BATCH_LENGTH else key[: MAX_BATCH_LENGTH - 12] + ids.hash_secret(key)[:12]


def _compose_sms(text: str, url: str) -> str:
    return sms.compose_message([text, url]) if url and sms_queries.can_send_links() else text


def _queue_sms(
    numbers: list[str], key: str, text: str, territory: Territory, is_urgent: bool, options: Mapping[str, Any]
) -> list[OutgoingSms]:
    batch = _shorten(key)
    priority = Priority.CALL_OUT if is_urgent else Priority.SINGLE
    sms_enqueue.enqueue_many(
        batch=batch, numbers=set(numbers), text=text, territory=territory, priority=priority, **options
    )
    return list(OutgoingSms.objects.filter(batch=batch, number__in=numbers))


def _queue_email(
    mailbox: User | Contact, key: str, email: Email, mark: str, text: str, valid_for: timedelta | None
) -> OutgoingEmail:
    content = {"subject": mark + email.subject, "text": mark + text} if email.subject else {}
    expiry = {"expires_at": (clock.now() + valid_for).isoformat()} if valid_for else {}
    suffix = f":{mailbox.pk}" if isinstance(mailbox, User) else f":to:{mailbox.pk}"
    return enqueue_email(
        template=email.template,
        dedupe=key if email.is_key_personal else key + suffix,
        user=mailbox if isinstance(mailbox, User) else None,
        contact=mailbox if isinstance(mailbox, Contact) else None,
        context={**email.context, **expiry},
        once={**content, **email.once},
        reply_to=email.reply_to,
        language=email.language,
    )


def _choose_mobiles(mobiles: list[str], *, is_urgent: bool, has_email: bool) -> list[str]:
    """What is urgent rings every phone. Otherwise one SMS stands in for a missing email address."""
    if is_urgent:
        return mobiles
    return [] if has_email else mobiles[:1]
