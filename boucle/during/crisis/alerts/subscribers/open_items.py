"""Add an alert to staff's to-do list (the open items) while some of its subscribers must still be phoned."""

from datetime import timedelta
from typing import Any

from django.db.models import Exists, OuterRef, Q, Subquery
from django.urls import reverse
from django.utils.translation import gettext_lazy, ngettext

from boucle.during.cases.enums import StatusSource
from boucle.during.cases.models import Case, StatusUpdate
from boucle.during.crisis.alerts import queries as alerts_queries
from boucle.during.crisis.alerts.subscribers.queries import select_waiting_calls
from boucle.during.crisis.enums import CapMessageType
from boucle.during.crisis.models import AlertCall, AlertDispatch, PublicAlert
from boucle.foundation.core.open_items import Words
from boucle.foundation.open_items.registry import Facts, ItemKind, Watch, name_columns
from boucle.foundation.situations.models import Situation

MAX_IDLE = timedelta(minutes=10)
RELATIVES = ("", "__merged", "__merged_into", "__merged_into__merged")  # from a row to those of the same people


def list_kinds() -> list[ItemKind]:
    called = AlertCall.objects.filter(alert=OuterRef(OuterRef("pk")))
    is_listed = Q(case__in=called.values("case")) | Q(case__in=called.values("case__merged_into"))
    calls = StatusUpdate.objects.filter(is_listed, source=StatusSource.CALL, at__gte=OuterRef("sent_at"))
    kind = ItemKind(
        name="alert_calls",
        label=gettext_lazy("Alerts to pass on by phone"),
        records=PublicAlert.objects.all(),
        is_open=Q(Exists(select_waiting_calls().filter(alert=OuterRef("pk"))), dispatch__isnull=False),
        columns=name_columns(
            "room type sent_at expires_at",
            territory="room__situation__territory",
            closed_at="room__situation__closed_at",
            is_stopped="dispatch__is_stopped",
            is_replaced=alerts_queries.match_replaced(),
            called_at=Subquery(calls.order_by("-at").values("at")[:1]),
        ),
        build=_build,
        describe=_describe,
        watches=[
            Watch(PublicAlert, "room", field="room"),
            Watch(AlertDispatch),
            Watch(AlertCall, field="alert"),
            Watch(Case, "calls__case", changing="status merged_into is_to_notify"),
            Watch(Case, "calls__case", field="merged_into"),
            Watch(Case, "calls__case__merged_into", field="merged_into"),
            *(Watch(StatusUpdate, f"calls__case{path}", field="case") for path in RELATIVES),
            Watch(Situation, "room", changing="closed_at territory"),
        ],
    )
    return [kind]


def _build(alert: Any) -> Facts | list[Facts]:
    """It is open when `select_to_pass_on` has the alert: while it is sent, and once it has lapsed."""
    is_passed_on_when_lapsed = not (alert.closed_at or alert.is_replaced or alert.type == CapMessageType.CANCEL)
    if alert.is_stopped and not is_passed_on_when_lapsed:
        return []
    due_at = (alert.called_at or alert.sent_at) + MAX_IDLE
    return Facts(
        territory_id=alert.territory,
        situation_id=alert.room,
        since=alert.sent_at,
        due_at=due_at,
        attend_at=[due_at],
        opens_at=alert.expires_at if alert.is_stopped else None,
        closes_at=None if is_passed_on_when_lapsed else alert.expires_at,
    )


def _describe(alert: PublicAlert) -> Words:
    count = select_waiting_calls().filter(alert=alert).count()
    return Words(
        title=alert.texts[0]["headline"],
        status=ngettext("%(count)d person to call", "%(count)d people to call", count) % {"count": count},
        url=reverse("crisis:alert_calls", args=[alert.room_id, alert.pk]),
    )
