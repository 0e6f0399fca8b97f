"""Identify the servers that share a PostgreSQL database, and check that they have the same secret key.

Each server has a Heartbeat row whose name ends with a fingerprint of its key.
"""

import hashlib
import socket

from django.conf import settings
from django.utils.crypto import salted_hmac
from django.utils.translation import gettext as _

from boucle.foundation.core import clock
from boucle.foundation.server.findings import Finding
from boucle.foundation.server.models import Heartbeat
from boucle.foundation.server.queries import health

PREFIX = "server "


def get_heartbeat_prefix() -> str:
    """Return the start of this server's heartbeat name, made of its host name and a hash of its data directory."""
    folder = hashlib.sha256(str(settings.DATA).encode()).hexdigest()[:6]
    return f"{PREFIX}{socket.gethostname()[:30]}/{folder} "


def get_heartbeat_name() -> str:
    return get_heartbeat_prefix() + _get_key_fingerprint()


def _get_key_fingerprint() -> str:
    return salted_hmac("running.servers", "", algorithm="sha256").hexdigest()[:12]


def diagnose_shared_key() -> Finding:
    alive = Heartbeat.objects.filter(name__startswith=PREFIX, at__gte=clock.now() - health.WORKER_TIMEOUT)
    names = list(alive.exclude(name__startswith=get_heartbeat_prefix()).values_list("name", flat=True))
    if mismatched := [name.split()[1] for name in names if not name.endswith(_get_key_fingerprint())]:
        return Finding(
            "problem",
            _("Another server of this site has another secret key: %(names)s") % {"names": ", ".join(mismatched)},
            _(
                "Copy its file secret_key to this server, or set the same BOUCLE_SECRET_KEY on both. To change the key,"
                " stop every server and wait three minutes."
            ),
        )
    return Finding("ok", _("Other servers running with the same secret key: %(count)d") % {"count": len(names)})
