"""What this package stores about people, why and for how long."""

from datetime import timedelta

from django.db.models import Q
from django.utils.translation import gettext_lazy as _

from boucle.foundation.core import clock
from boucle.foundation.lifecycle.data_inventory import (
    build_contact_role,
)
from boucle.foundation.lifecycle.enums import Purpose
from boucle.foundation.messages.actions import enqueue, subscriptions
from boucle.foundation.messages.models import MailboxMail
from boucle.foundation.personal_data.actions import columns
from boucle.foundation.personal_data.enums import Basis
from boucle.foundation.personal_data.registry import (
    Activity,
    Hold,
    Purge,
    Role,
    Table,
    declare,
    declare_impersonal,
)

RETENTION = timedelta(days=90)  # of what an email said; its row stays, so that it is never sent twice
SENDER_HOLDS: list[Hold] = []  # added by the packages whose messages can be emergencies

EMAILS = Activity(
    name=_("Emails and subscriptions"),
    purpose=_("Send what you asked for, and forward your messages"),
    people=_("Senders and recipients"),
    data=_("Email address, message, chosen topics"),
    recipients=_("The addressee and the mail provider"),
    basis=Basis.CONSENT,
    retention=_(
        "Subscription: until you leave, or %(digest)d days after the last email; %(unconfirmed)d days if "
        "unconfirmed. Content of an email: %(content)d days. Sender of a forwarded message: %(sender)d days"
    ),
    periods={
        "digest": subscriptions.RETENTION_AFTER_DIGEST,
        "unconfirmed": subscriptions.UNCONFIRMED_RETENTION,
        "content": RETENTION,
        "sender": enqueue.PRERENDERED_RETENTION,
    },
)


def _purge_emails() -> int:
    limit = clock.now() - RETENTION
    return enqueue.clear_contents(before=limit) + columns.delete(MailboxMail.objects.filter(sent_at__lt=limit))


declare(
    EMAILS,
    Table("outgoing.OutgoingEmail", text="context once", copies=Q(next_at=None)),
    Table("outgoing.MailboxMail", text="recipient subject text html", copies=Q()),
    Table("outgoing.Subscription", "search"),
    Role(
        "follower",
        _("Email subscription"),
        "outgoing.Subscription",
        "territory",
        contact="contact",
        erase=columns.delete,
    ),
    build_contact_role("writer", _("Message about a listing"), Q(purpose=Purpose.SENDER), holds=SENDER_HOLDS),
    Purge("old emails", _purge_emails),
)
declare_impersonal("outgoing", OutgoingEmail="template language dedupe error taken_by", Subscription="language")
