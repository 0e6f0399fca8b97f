"""Alerts that await approval, and situation reports that await a signature."""

from datetime import timedelta

from django.db.models import Q
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.during.watch.enums import CapMessageType
from boucle.during.watch.models import PublicAlert, SituationReport
from boucle.foundation.core import clock
from boucle.foundation.core.open_items import ItemSource, OpenItem

# Approvers are emailed at once; escalation starts when they have had this long to respond.
APPROVE_WITHIN = timedelta(minutes=5)
SIGN_WITHIN = timedelta(minutes=30)


def list_item_sources() -> list[ItemSource]:
    now = clock.now()
    # After closing, only the update or cancellation of an alert that was kept in force can still be approved.
    alerts = PublicAlert.objects.filter(
        Q(room__situation__closed_at=None) | Q(follows__expires_at__gt=now), sent_at=None
    )
    reports = SituationReport.objects.filter(signed_at=None, ready_at__isnull=False, room__situation__closed_at=None)
    return [
        ItemSource(
            kind="alert",
            label=_("Alerts awaiting approval"),
            rows=alerts.select_related("room__situation").order_by("written_at", "pk"),
            build=_build_alert_item,
            territory_field="room__situation__territory",
            situation_field="room__situation",
            urgent=~Q(type=CapMessageType.CANCEL),
            unattended=Q(written_at__lte=now - APPROVE_WITHIN),
        ),
        ItemSource(
            kind="situation_report",
            label=_("Situation reports awaiting signature"),
            rows=reports.select_related("room__situation").order_by("ready_at", "pk"),
            build=_build_report_item,
            territory_field="room__situation__territory",
            situation_field="room__situation",
            unattended=Q(ready_at__lte=now - SIGN_WITHIN),
        ),
    ]


def _build_alert_item(alert: PublicAlert) -> OpenItem:
    due_at = alert.written_at + APPROVE_WITHIN
    return OpenItem(
        key=f"alert:{alert.pk}",
        title=alert.texts[0]["headline"],
        status=_("not published, awaiting approval"),
        url=reverse("watch:alert", args=[alert.room_id, alert.pk]),
        territory_id=alert.room.situation.territory_id,
        situation_id=alert.room_id,
        since=alert.written_at,
        due_at=due_at,
        is_urgent=alert.type != CapMessageType.CANCEL,
        unattended_since=due_at,
    )


def _build_report_item(report: SituationReport) -> OpenItem:
    assert report.ready_at is not None
    due_at = report.ready_at + SIGN_WITHIN
    return OpenItem(
        key=f"situation_report:{report.pk}",
        title=_("Situation report %(number)d") % {"number": report.room.last_report + 1},
        status=_("awaiting signature"),
        url=reverse("watch:report", args=[report.room_id, report.uid]),
        territory_id=report.room.situation.territory_id,
        situation_id=report.room_id,
        since=report.ready_at,
        due_at=due_at,
        unattended_since=due_at,
    )
