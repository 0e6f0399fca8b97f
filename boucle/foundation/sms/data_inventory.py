"""What this package stores about people, why and for how long."""

from django.db.models import Q
from django.utils.translation import gettext_lazy as _

from boucle.foundation.personal_data.actions import columns
from boucle.foundation.personal_data.enums import Basis
from boucle.foundation.personal_data.registry import (
    Activity,
    Hold,
    Purge,
    Role,
    Rows,
    Table,
    declare,
    declare_impersonal,
)
from boucle.foundation.sms.actions import enqueue
from boucle.foundation.sms.models import OutgoingSms

SMS = Activity(
    name=_("SMS sent and received"),
    purpose=_("Deliver messages, read replies and honour STOP"),
    people=_("Senders and recipients"),
    data=_("Phone number, text, delivery status"),
    recipients=_("Crisis staff and the SMS operator"),
    basis=Basis.PUBLIC_TASK,
    retention=_("%(sms)d days. A number that sent STOP: until it subscribes again"),
    periods={"sms": enqueue.RETENTION},
)


def _match_texted(territories: Rows) -> Q:
    return Q(number__in=OutgoingSms.objects.filter(territory__in=territories).values("number"))


QUEUED = Hold(lambda: Q(next_at__isnull=False), _("Still in the queue"))
declare(
    SMS,
    Table("sms.OutgoingSms", "number", "text", copies=Q(next_at=None)),
    Table("sms.IncomingSms", "number", "text", copies=Q(next_at=None)),
    Table("sms.OptOut", "number"),
    Role("texted", _("SMS to this number"), "sms.OutgoingSms", "territory", phone="number", erase=columns.delete),
    Role(
        "texter",
        _("SMS from this number"),
        "sms.IncomingSms",
        _match_texted,
        phone="number",
        erase=columns.delete,
        holds=[QUEUED],
    ),
    Role(
        "stop",
        _("Refusal of SMS"),
        "sms.OptOut",
        _match_texted,
        phone="number",
        kept=Hold(Q, _("Kept to honour the STOP")),
    ),
    Purge("old SMS", enqueue.purge_messages),
)
declare_impersonal(
    "sms", OutgoingSms="batch gateway_id", IncomingSms="gateway_id", GatewayState="detail reply_detail webhook_detail"
)
