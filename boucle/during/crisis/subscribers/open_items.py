"""Add an alert to staff's to-do list (the open items) while some of its subscribers must still be phoned."""

from datetime import timedelta
from typing import Any

from django.db.models import Exists, Max, OuterRef, Q
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from boucle.during.cases.enums import StatusSource
from boucle.during.cases.models import StatusUpdate
from boucle.during.crisis.alerts import queries as alerts_queries
from boucle.during.crisis.subscribers.queries import select_waiting_calls
from boucle.foundation.core.open_items import ItemSource, OpenItem, if_past

MAX_IDLE = timedelta(minutes=10)


def list_item_sources() -> list[ItemSource]:
    waiting = select_waiting_calls().filter(alert=OuterRef("pk"))
    alerts = alerts_queries.select_to_pass_on().filter(Exists(waiting))
    return [
        ItemSource(
            kind="alert_calls",
            label=_("Alerts to pass on by phone"),
            rows=alerts.select_related("room__situation").order_by("pk"),
            build=_build_item,
            territory_field="room__situation__territory",
            situation_field="room__situation",
            unattended=Q(pk__isnull=False),
        )
    ]


def _build_item(alert: Any) -> OpenItem:
    count = select_waiting_calls().filter(alert=alert).count()
    calls = StatusUpdate.objects.filter(source=StatusSource.CALL, at__gte=alert.sent_at)
    is_listed = Q(case__in=alert.calls.values("case")) | Q(case__in=alert.calls.values("case__merged_into"))
    due_at = (calls.filter(is_listed).aggregate(at=Max("at"))["at"] or alert.sent_at) + MAX_IDLE
    return OpenItem(
        key=f"alert_calls:{alert.pk}",
        title=alert.texts[0]["headline"],
        status=ngettext("%(count)d person to call", "%(count)d people to call", count) % {"count": count},
        url=reverse("crisis:alert_calls", args=[alert.room_id, alert.pk]),
        territory_id=alert.room.situation.territory_id,
        situation_id=alert.room_id,
        since=alert.sent_at,
        due_at=due_at,
        unattended_since=if_past(due_at),
    )
