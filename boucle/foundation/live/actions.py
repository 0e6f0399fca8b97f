"""Publish and purge live events."""

from datetime import timedelta
from typing import Any

import orjson
from django.db import connection, transaction
from django.db.models import F

from boucle.foundation.core import actions as core_actions
from boucle.foundation.core import clock, prepared
from boucle.foundation.live.models import Event

RETENTION = timedelta(hours=6)  # a page that was offline for longer reloads
NEXT_NUMBER_SQL = """
    INSERT INTO live_channel (name, last) VALUES (%s, 1)
    ON CONFLICT (name) DO UPDATE SET last = live_channel.last + 1 RETURNING id, last
"""
POSTGRESQL_BROADCAST_SQL = f"""
    WITH channel AS ({NEXT_NUMBER_SQL})
    INSERT INTO live_event (channel_id, number, text, at) SELECT id, last, %s, %s FROM channel RETURNING number
"""


def broadcast(channel: str, **data: Any) -> int:
    """Publish an event and return its number. Pages see it once the transaction commits."""
    text = orjson.dumps(data).decode()
    if connection.vendor == "postgresql":  # one round trip, since the channel's other writers wait meanwhile
        with transaction.mark_for_rollback_on_error(), prepared.open_cursor() as cursor:
            cursor.execute(POSTGRESQL_BROADCAST_SQL, [channel, text, clock.now()])
            return int(cursor.fetchone()[0])
    with transaction.atomic(savepoint=False), connection.cursor() as cursor:
        cursor.execute(NEXT_NUMBER_SQL, [channel])
        channel_id, number = cursor.fetchone()
        core_actions.insert(Event(channel_id=channel_id, number=number, text=text, at=clock.now()))
    return int(number)


def purge_events() -> int:
    """Delete old events and return the count. Each channel's latest event is kept, so that pages can detect a gap."""
    old = Event.objects.filter(at__lt=clock.now() - RETENTION)
    old.filter(number=F("channel__last")).exclude(text="{}").update(text="{}")  # it may name somebody
    return old.exclude(number=F("channel__last")).delete()[0]
