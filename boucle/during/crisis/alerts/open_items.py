"""List the publications that need staff action ("open items").

They are drafts to approve, denials of rumours that are now in doubt, and alerts or notices still in force after their
situation closed.
"""

from datetime import timedelta

from django.db.models import Exists, F, Max, OuterRef, Q
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.during.crisis.alerts.queries import REMINDER_LEAD, SENT_SUCCESSORS
from boucle.during.crisis.enums import CapMessageType, VerificationLevel
from boucle.during.crisis.models import Notice, PublicAlert, SituationReport
from boucle.during.crisis.verification.notices import queries as notices_queries
from boucle.foundation.core import clock
from boucle.foundation.core.open_items import ItemSource, OpenItem, if_past

# Approvers are emailed at once. If they have not responded after this delay, the draft is escalated.
APPROVAL_DELAY = timedelta(minutes=5)
EXPIRY_LISTED_FOR = timedelta(hours=12)
RECHECK_DELAY = timedelta(minutes=15)
SIGNATURE_DELAY = timedelta(minutes=30)


def list_item_sources() -> list[ItemSource]:
    now = clock.now()
    # After closing, a draft can be approved only if it updates or cancels an alert that is still in force.
    is_live = Q(room__situation__closed_at=None) | Q(follows__expires_at__gt=now) | Q(zone__isnull=False)
    is_superseded = Exists(PublicAlert.objects.filter(follows=OuterRef("follows"), sent_at__isnull=False))
    alerts = PublicAlert.objects.filter(is_live, ~is_superseded, sent_at=None)
    reports = SituationReport.objects.filter(signed_at=None, ready_at__isnull=False, room__situation__closed_at=None)
    return [
        _build_outlasting_alert_source(),
        _build_disputed_denial_source(),
        ItemSource(
            kind="alert",
            label=_("Alerts awaiting approval"),
            rows=alerts.select_related("room__situation").order_by("written_at", "pk"),
            build=_build_alert_item,
            territory_field="room__situation__territory",
            situation_field="room__situation",
            urgent=~Q(type=CapMessageType.CANCEL),
            unattended=Q(written_at__lte=now - APPROVAL_DELAY),
        ),
        ItemSource(
            kind="situation_report",
            label=_("Situation reports awaiting signature"),
            rows=reports.select_related("room__situation").order_by("ready_at", "pk"),
            build=_build_report_item,
            territory_field="room__situation__territory",
            situation_field="room__situation",
            unattended=Q(ready_at__lte=now - SIGNATURE_DELAY),
        ),
        ItemSource(
            kind="notice",
            label=_("Notices still in force after closing"),
            rows=notices_queries.select_in_force().filter(contribution__situation__closed_at__isnull=False),
            build=_build_notice_item,
            territory_field="contribution__territory",
            situation_field="contribution__situation",
        ),
    ]


def _build_outlasting_alert_source() -> ItemSource:
    """Build the `ItemSource` of alerts that are still in force after their situation closed.

    Renewal reminders normally go in the log, but not after closing. These items replace the reminders.
    """
    now = clock.now()
    alerts = PublicAlert.objects.filter(
        ~Exists(SENT_SUCCESSORS),
        sent_at__isnull=False,
        expires_at__gt=now - EXPIRY_LISTED_FOR,
        room__situation__closed_at__lt=F("expires_at"),
    )
    return ItemSource(
        kind="kept_alert",
        label=_("Alerts kept in force after closing"),
        rows=alerts.exclude(type=CapMessageType.CANCEL).select_related("room__situation").order_by("expires_at", "pk"),
        build=_build_outlasting_alert_item,
        territory_field="room__situation__territory",
        situation_field="room__situation",
        urgent=Q(expires_at__gt=now, expires_at__lte=now + REMINDER_LEAD),
        unattended=Q(expires_at__lte=now + REMINDER_LEAD),
    )


def _build_outlasting_alert_item(alert: PublicAlert) -> OpenItem:
    expired_at = if_past(alert.expires_at)
    reminder_at = if_past(alert.expires_at - REMINDER_LEAD)
    return OpenItem(
        key=f"kept_alert:{alert.pk}",
        title=alert.texts[0]["headline"],
        status=_("expired: no longer shown to the public") if expired_at else _("expires unless it is renewed"),
        url=reverse("crisis:alert", args=[alert.room_id, alert.pk]),
        territory_id=alert.room.situation.territory_id,
        situation_id=alert.room_id,
        since=alert.written_at,
        due_at=alert.expires_at,
        is_urgent=reminder_at is not None and expired_at is None,
        is_danger=False,
        unattended_since=expired_at or reminder_at,
    )


def _build_disputed_denial_source() -> ItemSource:
    # Without this subquery, SQLite may scan every published contribution when it has no statistics on notices.
    ids = Notice.objects.filter(is_denial=True, signal__isnull=False).values("pk")
    denials = Notice.objects.published().filter(pk__in=ids)
    disputed = denials.exclude(signal__verification_level=VerificationLevel.DENIED).annotate(
        moved_at=Max("signal__checks__at")
    )
    return ItemSource(
        kind="disputed_denial",
        label=_("Public denials to check again"),
        rows=disputed.select_related("contribution", "signal").order_by("pk"),
        build=lambda notice: OpenItem(
            key=f"disputed_denial:{notice.pk}",
            title=notice.said,
            status=_("confirmed since, notice to publish")
            if notice.signal.verification_level == VerificationLevel.CONFIRMED
            else _("denial suspended, to check again"),
            url=reverse("crisis:signal", args=[notice.signal.room_id, notice.signal_id]),
            territory_id=notice.contribution.territory_id,
            situation_id=notice.signal.room_id,
            since=notice.moved_at,
            due_at=notice.moved_at + RECHECK_DELAY,
            unattended_since=if_past(notice.moved_at + RECHECK_DELAY),
        ),
        territory_field="contribution__territory",
        situation_field="contribution__situation",
        shared=Q(is_denial=True),
        unattended=Q(is_denial=True),
    )


def _build_alert_item(alert: PublicAlert) -> OpenItem:
    due_at = alert.written_at + APPROVAL_DELAY
    return OpenItem(
        key=f"alert:{alert.pk}",
        title=alert.texts[0]["headline"],
        status=_("not published, awaiting approval"),
        url=reverse("crisis:alert", args=[alert.room_id, alert.pk]),
        territory_id=alert.room.situation.territory_id,
        situation_id=alert.room_id,
        since=alert.written_at,
        due_at=due_at,
        is_urgent=alert.type != CapMessageType.CANCEL,
        unattended_since=due_at,
    )


def _build_report_item(report: SituationReport) -> OpenItem:
    assert report.ready_at is not None
    due_at = report.ready_at + SIGNATURE_DELAY
    return OpenItem(
        key=f"situation_report:{report.pk}",
        title=_("Situation report %(number)d") % {"number": report.room.last_report + 1},
        status=_("awaiting signature"),
        url=reverse("crisis:report", args=[report.room_id, report.uid]),
        territory_id=report.room.situation.territory_id,
        situation_id=report.room_id,
        since=report.ready_at,
        due_at=due_at,
        unattended_since=due_at,
    )


def _build_notice_item(notice: Notice) -> OpenItem:
    row = notice.contribution
    situation = notice.contribution.situation
    assert situation is not None
    return OpenItem(
        key=f"notice:{notice.pk}",
        title=row.title,
        status=_("still shown to the public"),
        url=reverse("moderation:situation_reopen", args=[situation.territory.slug, situation.slug]) + "#notices",
        territory_id=row.territory_id,
        situation_id=situation.pk,
        since=row.created_at,
        due_at=notice.until,
    )
