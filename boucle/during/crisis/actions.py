"""Create and lock rooms, record which role each member holds (their seat), and refresh open overviews."""

from collections.abc import Callable
from typing import Any

from django.db import connection, transaction
from django.db.models import QuerySet
from django.utils.translation import gettext as _

from boucle.during.crisis import rules
from boucle.during.crisis.models import Room, Seat
from boucle.during.mutual_aid.models import Callee, Need
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock, fast_select, text
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.live import actions as live_actions
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories.queries import match_containing, match_within

MAX_ROLE_LENGTH = 60


def get_or_create_room(situation: Situation) -> Room:
    room = fast_select.get_by_unique_field(Room, "situation", situation.pk)
    if room is None:
        room = Room.objects.get_or_create(situation=situation, defaults={"opened_at": clock.now()})[0]
    room.situation = situation
    return room


def lock_room(room: Room) -> Room:
    """Lock the room until the transaction ends, so that its sequence numbers have no gaps."""
    for locked in _lock(pk=room.pk):
        return locked
    raise Room.DoesNotExist


@transaction.atomic
def take_seat(*, room: Room, user: User, role: str) -> Seat:
    """Record the user's role, which then appears on what they write. Raise NotAllowedError if it is empty."""
    rules.check_operate(room, user)
    clean_role = text.clean_line(role)[:MAX_ROLE_LENGTH]
    if not clean_role:
        raise NotAllowedError(_("Enter your role: telephone, verification, communication…"))
    locked = lock_room(room)
    now = clock.now()
    seat = locked.seats.filter(user=user, until=None).first()
    if seat is not None and seat.role == clean_role:
        return seat
    locked.seats.filter(user=user, until=None).update(until=now)
    if clean_role not in locked.roles:
        locked.roles = [*locked.roles, clean_role]
        locked.save(update_fields=["roles"])
    return Seat.objects.create(room=locked, user=user, role=clean_role, since=now)


@transaction.atomic
def leave_seat(*, room: Room, user: User) -> None:
    room.seats.filter(user=user, until=None).update(until=clock.now())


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


@fast_select.cache_sql
def _lock(*, pk: int) -> QuerySet[Room]:
    return Room.objects.select_for_update(of=("self",)).select_related("situation__territory").filter(pk=pk).order_by()
