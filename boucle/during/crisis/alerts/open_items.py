"""List the publications that need staff action ("open items").

They are drafts to approve, denials of rumours that are now in doubt, and alerts or notices still in force after their
situation closed.
"""

from dataclasses import replace
from datetime import timedelta
from typing import Any

from django.db.models import Exists, F, OuterRef, Q, Subquery
from django.db.models.functions import Coalesce
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.during.crisis.alerts.queries import REMINDER_LEAD
from boucle.during.crisis.enums import CapMessageType, VerificationLevel
from boucle.during.crisis.instructions.queries import SENT_SUCCESSORS
from boucle.during.crisis.models import Check, Notice, PublicAlert, Signal, SituationReport, Zone
from boucle.during.crisis.signals.notices import queries as notices_queries
from boucle.foundation.core.open_items import Words, if_past
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.open_items.registry import Facts, ItemKind, Watch, name_columns
from boucle.foundation.situations.models import Situation

# Approvers are emailed at once. If they have not responded after this delay, the draft is escalated.
APPROVAL_DELAY = timedelta(minutes=5)
EXPIRY_LISTED_FOR = timedelta(hours=12)
RECHECK_DELAY = timedelta(minutes=15)
SIGNATURE_DELAY = timedelta(minutes=30)
TERRITORY = "room__situation__territory"
ROOM_WATCH = Watch(Situation, "room", changing="closed_at territory")
ALERT_WATCHES = (Watch(PublicAlert), Watch(PublicAlert, field="follows"), ROOM_WATCH)
NOTICE_WATCHES = (Watch(Notice), Watch(Contribution, "contribution", changing="state territory situation"))


def list_kinds() -> list[ItemKind]:
    return [_declare_kept_alerts(), _declare_denials(), _declare_drafts(), _declare_reports(), _declare_notices()]


def _declare_kept_alerts() -> ItemKind:
    """Renewal reminders go in the log, but not after closing. These items replace them."""
    is_kept = Q(~Exists(SENT_SUCCESSORS), sent_at__isnull=False, room__situation__closed_at__lt=F("expires_at"))
    return ItemKind(
        name="kept_alert",
        label=gettext_lazy("Alerts kept in force after closing"),
        records=PublicAlert.objects.all(),
        is_open=is_kept & ~Q(type=CapMessageType.CANCEL),
        columns=name_columns("room written_at expires_at", territory=TERRITORY),
        build=_build_kept_alert,
        describe=lambda alert: _describe_alert(
            alert,
            _("expired: no longer shown to the public")
            if if_past(alert.expires_at)
            else _("expires unless it is renewed"),
        ),
        watches=ALERT_WATCHES,
    )


def _build_kept_alert(alert: Any) -> list[Facts]:
    """It is urgent only while it is about to expire."""
    end = alert.expires_at
    warning = end - REMINDER_LEAD
    facts = Facts(territory_id=alert.territory, situation_id=alert.room, since=alert.written_at, due_at=end)
    return [
        replace(facts, closes_at=warning),
        replace(facts, opens_at=warning, closes_at=end, attend_at=[warning], is_urgent=True, is_danger=False),
        replace(facts, opens_at=end, closes_at=end + EXPIRY_LISTED_FOR, attend_at=[end]),
    ]


def _describe_alert(alert: PublicAlert, status: str) -> Words:
    url = reverse("crisis:alert", args=[alert.room_id, alert.pk])
    return Words(title=alert.texts[0]["headline"], status=status, url=url)


def _declare_denials() -> ItemKind:
    is_published = Q(is_denial=True, signal__isnull=False, contribution__state=State.PUBLISHED)
    checks = Check.objects.filter(signal=OuterRef("signal")).order_by("-at")
    return ItemKind(
        name="disputed_denial",
        label=gettext_lazy("Public denials to check again"),
        records=Notice.objects.select_related("signal"),
        is_open=is_published & ~Q(signal__verification_level=VerificationLevel.DENIED),
        columns={
            "territory": "contribution__territory",
            "situation": "signal__room",
            "moved_at": Coalesce(Subquery(checks.values("at")[:1]), "signal__last_at"),
        },
        build=lambda notice: Facts(
            territory_id=notice.territory,
            situation_id=notice.situation,
            since=notice.moved_at,
            due_at=notice.moved_at + RECHECK_DELAY,
            attend_at=[notice.moved_at + RECHECK_DELAY],
            is_shared=True,
        ),
        describe=_describe_denial,
        watches=[*NOTICE_WATCHES, Watch(Signal, "signal"), Watch(Check, "signal", field="signal")],
    )


def _describe_denial(notice: Any) -> Words:
    is_confirmed = notice.signal.verification_level == VerificationLevel.CONFIRMED
    return Words(
        title=notice.said,
        status=_("confirmed since, notice to publish") if is_confirmed else _("denial suspended, to check again"),
        url=reverse("crisis:signal", args=[notice.signal.room_id, notice.signal_id]),
    )


def _declare_drafts() -> ItemKind:
    is_superseded = Exists(PublicAlert.objects.filter(follows=OuterRef("follows"), sent_at__isnull=False))
    is_live = Q(room__situation__closed_at=None) | Q(zone__isnull=False)
    return ItemKind(
        name="alert",
        label=gettext_lazy("Alerts awaiting approval"),
        records=PublicAlert.objects.all(),
        is_open=Q(~is_superseded, is_live | Q(follows__isnull=False), sent_at=None),
        columns=name_columns(
            "room type zone written_at",
            territory=TERRITORY,
            closed_at="room__situation__closed_at",
            former_end="follows__expires_at",
        ),
        build=_build_draft,
        describe=lambda alert: _describe_alert(alert, _("not published, awaiting approval")),
        watches=[*ALERT_WATCHES, Watch(PublicAlert, "follows"), Watch(PublicAlert, "follows", field="follows")],
    )


def _build_draft(alert: Any) -> Facts:
    """After closing, a draft can be approved only if it updates or cancels an order, or an alert still in force."""
    due_at = alert.written_at + APPROVAL_DELAY
    return Facts(
        territory_id=alert.territory,
        situation_id=alert.room,
        since=alert.written_at,
        due_at=due_at,
        attend_at=[due_at],
        is_urgent=alert.type != CapMessageType.CANCEL,
        closes_at=alert.former_end if alert.closed_at and not alert.zone else None,
    )


def _declare_reports() -> ItemKind:
    return ItemKind(
        name="situation_report",
        label=gettext_lazy("Situation reports awaiting signature"),
        records=SituationReport.objects.select_related("room"),
        is_open=Q(signed_at=None, ready_at__isnull=False, room__situation__closed_at=None),
        columns=name_columns("room ready_at", territory=TERRITORY),
        build=lambda report: Facts(
            territory_id=report.territory,
            situation_id=report.room,
            since=report.ready_at,
            due_at=report.ready_at + SIGNATURE_DELAY,
            attend_at=[report.ready_at + SIGNATURE_DELAY],
        ),
        describe=lambda report: Words(
            title=_("Situation report %(number)d") % {"number": report.room.last_report + 1},
            status=_("awaiting signature"),
            url=reverse("crisis:report", args=[report.room_id, report.uid]),
        ),
        watches=[Watch(SituationReport), ROOM_WATCH],
    )


def _declare_notices() -> ItemKind:
    is_in_force = Exists(notices_queries.select_in_force().filter(pk=OuterRef("pk")))
    return ItemKind(
        name="notice",
        label=gettext_lazy("Notices still in force after closing"),
        records=Notice.objects.select_related("contribution__situation__territory"),
        is_open=Q(is_in_force, contribution__situation__closed_at__isnull=False),
        columns=name_columns(
            "until",
            territory="contribution__territory",
            situation="contribution__situation",
            since="contribution__created_at",
        ),
        build=lambda row: Facts(
            territory_id=row.territory, situation_id=row.situation, since=row.since, due_at=row.until
        ),
        describe=_describe_notice,
        watches=[
            *NOTICE_WATCHES,
            Watch(Zone, field="notice"),
            Watch(Situation, "contribution__situation", changing="closed_at"),
        ],
    )


def _describe_notice(notice: Any) -> Words:
    situation = notice.contribution.situation
    return Words(
        title=notice.contribution.title,
        status=_("still shown to the public"),
        url=reverse("moderation:situation_reopen", args=[situation.territory.slug, situation.slug]) + "#notices",
    )
