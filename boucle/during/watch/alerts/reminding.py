"""An alert never ends without a question before: who renews it? It comes in the log, and waits there for an answer."""

from datetime import timedelta
from uuid import uuid5

from django.db.models import Exists
from django.utils import timezone
from django.utils.translation import gettext as _

from boucle.during.watch.alerts import lists
from boucle.during.watch.enums import CapMessageType, EntryKind, Priority
from boucle.during.watch.log import lines
from boucle.during.watch.models import LogEntry, PublicAlert
from boucle.foundation.core import clock
from boucle.foundation.live import actions as live
from boucle.foundation.situations.actions import situation as situations

BEFORE = timedelta(minutes=30)


def watch_alerts() -> int:
    """Asks who renews those that end soon, and notes those that ended. Gives how many lines it wrote."""
    now = clock.now()
    alerts = PublicAlert.objects.filter(
        ~Exists(lists.FOLLOWERS),
        sent_at__isnull=False,
        expires_at__lte=now + BEFORE,
        room__situation__closed_at=None,
    )
    alerts = alerts.exclude(type=CapMessageType.CANCEL).select_related("room__situation__territory").order_by("pk")
    return sum(note_end(alert) if alert.expires_at <= now else ask_renewal(alert) for alert in alerts)


def ask_renewal(alert: PublicAlert) -> bool:
    uid = lists.name_reminder(alert)
    if LogEntry.objects.filter(uid=uid).exists():
        return False
    end = timezone.localtime(alert.expires_at)
    text = _("Expiry of the alert “%(what)s”: %(time)s. Renew it, or record here that it may end.") % {
        "what": alert.texts[0]["headline"],
        "time": f"{end:%d/%m %H:%M}",
    }
    draft = lines.LineDraft(
        text, uid=uid, kind=EntryKind.QUESTION, priority=Priority.URGENT, due_at=alert.expires_at, sender="Boucle"
    )
    lines.write_line(room=alert.room, draft=draft)
    return True


def note_end(alert: PublicAlert) -> bool:
    """Refresh the pages that show it. The renewal question stays open until a person settles it."""
    uid = uuid5(alert.uid, "end")
    if LogEntry.objects.filter(uid=uid).exists():
        return False
    ask_renewal(alert)  # the worker may have been down until now
    text = _("The alert “%(what)s” is over: nobody renewed it.") % {"what": alert.texts[0]["headline"]}
    draft = lines.LineDraft(text, uid=uid, sender="Boucle")
    lines.write_line(room=alert.room, draft=draft)
    situations.show(alert.room.situation)
    live.tell_channel(alert.room.channel, what="alert", id=alert.pk)
    return True
