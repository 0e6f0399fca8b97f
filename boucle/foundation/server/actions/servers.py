"""Keep the servers of one PostgreSQL database consistent: same secret key, same basemap."""

from datetime import timedelta

from django.core.management.base import CommandError
from django.db import connection

from boucle.foundation.core import clock
from boucle.foundation.server.models import Heartbeat
from boucle.foundation.server.queries import health, servers
from boucle.foundation.territories.basemap import sharing

POLL_SECONDS = 20
HEARTBEAT_RETENTION = timedelta(days=1)


def register_server() -> None:
    """Record this server's heartbeat on PostgreSQL. Raise CommandError if a running server has another secret key."""
    if connection.vendor != "postgresql":
        return
    finding = servers.diagnose_shared_key()
    if finding.level != "ok":
        raise CommandError(f"{finding.what}. {finding.remedy}")
    Heartbeat.objects.filter(name__startswith=servers.get_heartbeat_prefix()).delete()
    Heartbeat.objects.filter(name__startswith=servers.PREFIX, at__lt=clock.now() - HEARTBEAT_RETENTION).delete()
    _save_heartbeat()


def sync_with_other_servers() -> bool:
    """Renew this server's heartbeat and fetch a newer basemap; return whether one was fetched."""
    if connection.vendor != "postgresql":
        return False
    _save_heartbeat()
    return sharing.synchronize()


def _save_heartbeat() -> None:
    now = clock.now()
    row, _is_new = Heartbeat.objects.get_or_create(name=servers.get_heartbeat_name(), defaults={"at": now})
    if abs(now - row.at) > health.WORKER_TIMEOUT / 3:
        Heartbeat.objects.filter(pk=row.pk).update(at=now)
