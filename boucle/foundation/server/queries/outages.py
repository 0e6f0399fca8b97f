"""Detect what keeps emails, SMS and calls from leaving, and list the people to phone instead."""

import shutil
import tempfile
import time
from dataclasses import dataclass
from datetime import timedelta
from pathlib import Path

from django.conf import settings
from django.db import connection, models
from django.utils.translation import gettext_lazy as _

from boucle.foundation.accounts import queries as accounts_queries
from boucle.foundation.accounts.enums import Post
from boucle.foundation.accounts.models import Scope, User
from boucle.foundation.core import clock
from boucle.foundation.lifecycle.models import Delivery
from boucle.foundation.messages import queries as messages_queries
from boucle.foundation.server.queries import health
from boucle.foundation.sms import queries as sms_queries
from boucle.foundation.sms.enums import ErrorType as SmsErrorType
from boucle.foundation.sms.models import OutgoingSms
from boucle.foundation.territories.models import Territory
from boucle.foundation.voice import queries as voice_queries
from boucle.foundation.voice.enums import Problem

STALL_DELAY = timedelta(minutes=5)
MIN_FREE_BYTES = 16 * 1024 * 1024  # SQLite's journal needs a few megabytes between checkpoints
CHECKED_SMS = 200  # the head of the queue shows a stall; an alert's whole queue is slow to read
MAX_COORDINATORS = 4


class Cause(models.TextChoices):
    """What stops both emails and SMS, root causes first."""

    DISK_FULL = "disk full", _("The server’s disk is full or read-only: what you enter may not be saved.")
    NO_WORKER = "no worker", _("The sending service has stopped.")
    STALLED = "queue stalled", _("The sending queue is stalled.")


@dataclass(frozen=True)
class Outage:
    """The state of sending. It is false if everything works."""

    cause: Cause | None = None
    is_mail_down: bool = False
    sms_error: SmsErrorType | None = None
    voice_problem: Problem | None = None

    def __bool__(self) -> bool:
        return bool(self.codes)

    @property
    def stops_email(self) -> bool:
        return bool(self.cause) or self.is_mail_down

    @property
    def codes(self) -> list[str]:
        found = [self.cause and self.cause.value, self.is_mail_down and "no email", self.sms_error and "no SMS"]
        found.append(self.voice_problem and "no calls")
        return [code for code in found if code]


_cached: tuple[float, Outage] | None = None  # with its time on the monotonic clock


def get_recent_outage() -> Outage:
    """Return the result of `detect_outage`, which each process repeats at most every OUTAGE_CHECK_SECONDS."""
    global _cached  # one state per process
    interval = settings.OUTAGE_CHECK_SECONDS
    if interval is None:
        return Outage()
    if _cached is None or time.monotonic() - _cached[0] >= interval:
        _cached = (time.monotonic(), detect_outage())
    return _cached[1]


def detect_outage() -> Outage:
    sms_error = sms_queries.get_blocking_error() if sms_queries.has_gateway() else None
    return Outage(_find_cause(), messages_queries.is_mail_server_down(), sms_error, voice_queries.find_problem())


def is_queue_stalled() -> bool:
    """Return whether work is overdue. A long queue of emails or SMS is not stalled as long as some are leaving."""
    since = clock.now() - STALL_DELAY
    if Delivery.objects.filter(next_at__lt=since).exists():
        return True
    emails = messages_queries.list_due_emails().filter(next_at__lt=since)
    if emails.exists() and not messages_queries.has_sent_since(since):
        return True
    return (
        sms_queries.has_gateway()
        and any(at and at < since for at in sms_queries.select_due().values_list("next_at", flat=True)[:CHECKED_SMS])
        and not OutgoingSms.objects.filter(sent_at__gt=since).exists()
        and sms_queries.get_blocking_error() is None
    )


def list_coordinators_to_phone(user: User, territory: Territory | None) -> list[User]:
    """Return the other coordinators who are present and have a phone number, closest first.

    They are those of `territory` if one of the user's scopes contains it, else those of the user's own territories.
    """
    scopes = accounts_queries.list_scopes(user)
    if territory is not None and scopes.filter(territory__inward__inside=territory).exists():
        places = [territory.pk]
    else:
        places = [scope.territory_id for scope in scopes]
    coordinators = (
        Scope.objects.filter(accounts_queries.match_present(), post=Post.COORDINATOR)
        .filter(territory__inward__inside__in=places)
        .exclude(user=user)
        .exclude(user__phone="")
        .select_related("user")
        .order_by("territory__inward__distance", "is_deputy", "id")
    )
    return list(dict.fromkeys(scope.user for scope in coordinators))[:MAX_COORDINATORS]


def _find_cause() -> Cause | None:
    if any(map(_is_full, _list_data_folders())):
        return Cause.DISK_FULL
    if not health.is_worker_alive():
        return Cause.NO_WORKER
    return Cause.STALLED if is_queue_stalled() else None


def _list_data_folders() -> set[Path]:
    database = {Path(connection.settings_dict["NAME"]).parent} if connection.vendor == "sqlite" else set()
    return {Path(settings.DATA), *database}


def _is_full(folder: Path) -> bool:
    """Also try a write, because free space shows neither a quota, a lack of inodes nor a read-only disk."""
    try:
        with tempfile.TemporaryFile(dir=folder, buffering=0) as file:
            file.write(b"\0")
        return shutil.disk_usage(folder).free < MIN_FREE_BYTES
    except OSError:
        return True
