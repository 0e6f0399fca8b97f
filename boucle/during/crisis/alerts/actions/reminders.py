"""Log a renewal reminder shortly before an alert expires, and log the expiry itself."""

from uuid import uuid5

from django.db.models import Exists
from django.utils.translation import gettext as _

from boucle.during.crisis.alerts import proposals, queries
from boucle.during.crisis.enums import CapMessageType, EntryKind, Priority
from boucle.during.crisis.instructions import queries as instructions_queries
from boucle.during.crisis.log.actions import entries
from boucle.during.crisis.models import LogEntry, PublicAlert
from boucle.foundation.core import clock, formatting
from boucle.foundation.live import actions as live_actions
from boucle.foundation.situations import actions as situations_actions


def log_expiring_alerts() -> int:
    now = clock.now()
    alerts = PublicAlert.objects.filter(
        ~Exists(instructions_queries.SENT_SUCCESSORS),
        sent_at__isnull=False,
        expires_at__lte=now + queries.REMINDER_LEAD,
        room__situation__closed_at=None,
    )
    alerts = alerts.exclude(type=CapMessageType.CANCEL).select_related("room__situation__territory").order_by("pk")
    return sum(_log_expiry(alert) if alert.expires_at <= now else _log_renewal_reminder(alert) for alert in alerts)


def _log_renewal_reminder(alert: PublicAlert) -> bool:
    uid = queries.build_reminder_uid(alert)
    if LogEntry.objects.filter(uid=uid).exists() or _holds_nobody(alert):
        return False
    text = _("Expiry of the alert “%(what)s”: %(time)s. Renew it or end it.") % {
        "what": alert.texts[0]["headline"],
        "time": formatting.format_compact_datetime(alert.expires_at),
    }
    draft = entries.EntryDraft(
        text, uid=uid, kind=EntryKind.QUESTION, priority=Priority.URGENT, due_at=alert.expires_at, sender="Boucle"
    )
    entries.create_entry(room=alert.room, draft=draft)
    return True


def _holds_nobody(alert: PublicAlert) -> bool:
    """Return whether it gives a lesser order whose whole area must leave. Residents do not see such an order."""
    if alert.zone is None or alert.zone.is_evacuation:
        return False
    evacuations = queries.select_orders_in_force(alert.room.situation)
    return any(alert.zone in proposals.list_overtaken(each) for each in evacuations)


def _log_expiry(alert: PublicAlert) -> bool:
    """Log the alert's expiry once, and refresh the pages that show the alert. The renewal reminder stays open."""
    _log_renewal_reminder(alert)  # the worker may have been down, or an evacuation have covered it, until now
    uid = uuid5(alert.uid, "end")
    if LogEntry.objects.filter(uid=uid).exists():
        return False
    text = _("The alert “%(what)s” has expired. The public sees it as the last instruction until it is ended.")
    text %= {"what": alert.texts[0]["headline"]}
    draft = entries.EntryDraft(text, uid=uid, sender="Boucle")
    entries.create_entry(room=alert.room, draft=draft)
    situations_actions.invalidate_pages(alert.room.situation)
    live_actions.broadcast(alert.room.channel, what="alert", id=alert.pk)
    return True
