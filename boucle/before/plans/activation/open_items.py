"""To-do items for staff: phone the people who missed an activation's alert or have not answered it."""

from datetime import timedelta
from typing import Any

from django.db.models import Case, Exists, OuterRef, Q, When
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.before.plans.models import Recipient
from boucle.before.plans.models.recipient import ANSWER_WITHIN
from boucle.foundation.core import clock
from boucle.foundation.core.open_items import ItemSource, OpenItem, Person
from boucle.foundation.messages.models import MAX_PENDING
from boucle.foundation.sms.enums import Status
from boucle.foundation.sms.models import OutgoingSms

CALL_WITHIN = timedelta(minutes=15)  # time to go through the call list before it escalates


def list_item_sources() -> list[ItemSource]:
    now = clock.now()
    running = Recipient.objects.filter(activation__ended_at=None, activation__situation__closed_at=None)
    failed = Q(email__next_at=None) | Q(email__error_type__gt="") | Q(email__created_at__lt=now - MAX_PENDING)
    # Keep this filter consistent with `Recipient.needs_call`.
    is_leaving = Q(status=Status.QUEUED, error="", created_at__gte=now - MAX_PENDING)
    fine_sms = OutgoingSms.objects.filter(is_leaving | Q(status__in=(Status.SENT, Status.DELIVERED)))
    has_sms = Exists(Recipient.sms.through.objects.filter(recipient=OuterRef("pk"), outgoingsms__in=fine_sms))
    is_unreached = (
        (failed & Q(email__sent_at=None) & ~has_sms) | Q(called_at__lte=now - ANSWER_WITHIN) | Q(reply__gt="")
    )
    rows = running.filter(is_unreached, reached_at=None, answer="").exclude(stands_in_for__isnull=False, call_at=None)
    return [
        ItemSource(
            kind="recipient",
            label=_("Calls to make to the crisis team"),
            rows=rows.annotate(was_texted=has_sms)
            .select_related("activation__situation", "user", "contact")
            .order_by(Case(When(reply="", then=1), default=0), "pk"),
            build=_build_recipient_item,
            territory_field="activation__situation__territory",
            situation_field="activation__situation",
            unattended=Q(activation__started_at__lte=now - CALL_WITHIN),
        )
    ]


def _build_recipient_item(recipient: Recipient) -> OpenItem:
    activation = recipient.activation
    due_at = activation.started_at + CALL_WITHIN
    return OpenItem(
        key=f"recipient:{recipient.pk}",
        title=_("Call %(who)s") % {"who": recipient},
        person=_build_person(recipient),
        is_assignable=False,
        status=_format_status(recipient),
        url=f"{reverse('plans:board', args=[activation.pk])}#recipient-{recipient.pk}",
        territory_id=activation.situation.territory_id,
        situation_id=activation.situation_id,
        since=activation.started_at,
        due_at=due_at,
        unattended_since=due_at,
    )


def _build_person(recipient: Recipient) -> Person:
    user = None if recipient.is_partner else recipient.user
    name = str(user or "") or (recipient.contact.name if recipient.contact else "")
    who = ", ".join(dict.fromkeys(filter(None, [name, recipient.function]))) or recipient
    title = _("Call %(who)s") % {"who": who}
    title = " · ".join(filter(None, [title, recipient.reply]))
    return Person(title=title, phone=recipient.phone, record=recipient)


def _format_status(recipient: Any) -> str:
    if recipient.reply:
        return _("reply to be clarified by phone")
    return _("has not answered the call-out") if recipient.was_texted else _("did not get the call-out")
