"""Add an alert to staff's to-do list (the open items) while some of its subscribers must still be phoned."""

from datetime import timedelta
from typing import Any

from django.db.models import Count, Max, Q
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from boucle.during.crisis.alerts import queries as alerts_queries
from boucle.foundation.core.open_items import ItemSource, OpenItem, if_past

MAX_IDLE = timedelta(minutes=10)


def list_item_sources() -> list[ItemSource]:
    alerts = alerts_queries.select_to_pass_on().annotate(
        waiting=Count("calls", filter=Q(calls__is_reached=False)), last_call=Max("calls__called_at")
    )
    return [
        ItemSource(
            kind="alert_calls",
            label=_("Alerts to pass on by phone"),
            rows=alerts.filter(waiting__gt=0).select_related("room__situation").order_by("pk"),
            build=_build_item,
            territory_field="room__situation__territory",
            situation_field="room__situation",
            unattended=Q(pk__isnull=False),
        )
    ]


def _build_item(alert: Any) -> OpenItem:
    due_at = (alert.last_call or alert.sent_at) + MAX_IDLE
    return OpenItem(
        key=f"alert_calls:{alert.pk}",
        title=alert.texts[0]["headline"],
        status=ngettext("%(count)d person to call", "%(count)d people to call", alert.waiting)
        % {"count": alert.waiting},
        url=reverse("crisis:alert_calls", args=[alert.room_id, alert.pk]),
        territory_id=alert.room.situation.territory_id,
        situation_id=alert.room_id,
        since=alert.sent_at,
        due_at=due_at,
        unattended_since=if_past(due_at),
    )
