"""People of a running activation whom neither an email nor a phone call has reached."""

from datetime import timedelta

from django.db.models import Q
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.before.plans.models import Recipient
from boucle.foundation.core import clock
from boucle.foundation.core.open_items import ItemSource, OpenItem
from boucle.foundation.messages.models import MAX_PENDING

CALL_WITHIN = timedelta(minutes=15)  # time to go through the call list before it escalates


def list_item_sources() -> list[ItemSource]:
    now = clock.now()
    running = Recipient.objects.filter(activation__ended_at=None, activation__situation__closed_at=None)
    failed = Q(email__next_at=None) | Q(email__trouble__gt="") | Q(email__created_at__lt=now - MAX_PENDING)
    rows = running.filter(failed, reached_at=None, email__sent_at=None)  # `Recipient.needs_call`, in SQL
    return [
        ItemSource(
            kind="recipient",
            label=_("People to notify by phone"),
            rows=rows.select_related("activation__situation", "user"),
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
        title=str(recipient),
        status=_("not notified of the activation"),
        url=f"{reverse('plans:board', args=[activation.pk])}#recipient-{recipient.pk}",
        territory_id=activation.situation.territory_id,
        situation_id=activation.situation_id,
        since=activation.started_at,
        due_at=due_at,
        unattended_since=due_at,
    )
