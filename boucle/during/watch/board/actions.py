"""Refresh open room dashboards after changes that create no log entry."""

from collections.abc import Callable
from typing import Any

from django.db import transaction
from django.db.models import QuerySet

from boucle.during.exchange.models import Callee, Need
from boucle.during.watch.models import Room
from boucle.foundation.core import fast_select
from boucle.foundation.live import actions as live_actions
from boucle.foundation.territories.queries import match_containing, match_within


def announce_need(*, instance: Need, **kwargs: Any) -> None:
    announce_change(lambda: instance.contribution.territory_id)


def announce_callee(*, instance: Callee, **kwargs: Any) -> None:
    announce_change(lambda: instance.campaign.territory_id)


def announce_change(get_territory_id: Callable[[], int]) -> None:
    """Refresh the dashboards of the open crises that overlap a territory.

    The broadcast runs after the commit, so that it cannot delay or roll back the saving of a request for help.
    """

    def broadcast() -> None:
        for room in _list_open_rooms(get_territory_id()):
            live_actions.broadcast(room.channel, what="overview")

    transaction.on_commit(broadcast, robust=True)


@fast_select.cache_sql
def _list_open_rooms(territory_id: int) -> QuerySet[Room]:
    path = "situation__territory"
    overlaps = match_containing(territory_id, path) | match_within([territory_id], path)
    return Room.objects.filter(overlaps, situation__closed_at=None)
