"""Refresh open room dashboards after changes that create no log entry."""

from collections.abc import Callable
from typing import Any

from django.db import connection, transaction
from django.db.models import QuerySet

from boucle.during.crisis.models import Room
from boucle.during.mutual_aid.models import Callee, Need
from boucle.foundation.core import fast_select
from boucle.foundation.live import actions as live_actions
from boucle.foundation.territories.queries import match_containing, match_within


def announce_need(*, instance: Need, created: bool, **kwargs: Any) -> None:
    # On SQLite, a second transaction would wait again for the write lock and the disk.
    if created and not connection.features.has_select_for_update:
        _broadcast(instance.contribution.territory_id)
    else:
        announce_change(lambda: instance.contribution.territory_id)


def announce_callee(*, instance: Callee, **kwargs: Any) -> None:
    announce_change(lambda: instance.campaign.territory_id)


def announce_change(get_territory_id: Callable[[], int]) -> None:
    """Refresh the dashboards of the open crises that overlap a territory.

    The broadcast runs after the commit, so that on PostgreSQL a request for help never waits for a channel's row lock.
    """
    transaction.on_commit(lambda: _broadcast(get_territory_id()), robust=True)


def _broadcast(territory_id: int) -> None:
    for room in _list_open_rooms(territory_id):
        live_actions.broadcast(room.channel, what="overview")


@fast_select.cache_sql
def _list_open_rooms(territory_id: int) -> QuerySet[Room]:
    path = "situation__territory"
    overlaps = match_containing(territory_id, path) | match_within([territory_id], path)
    return Room.objects.filter(overlaps, situation__closed_at=None)
