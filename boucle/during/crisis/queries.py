"""Queries on crisis rooms, their situations, and who holds which role (a seat)."""

from django.db.models import F, QuerySet

from boucle.during.crisis.models import Room, Seat
from boucle.during.mutual_aid.board import queries as board_queries
from boucle.foundation.accounts import queries as accounts_queries
from boucle.foundation.accounts.models import Scope
from boucle.foundation.core import fast_select
from boucle.foundation.situations.enums import PUBLIC_NATURES
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.enums import GroupAccess, Level
from boucle.foundation.territories.models import Territory


def select_room_scopes(user: accounts_queries.AnyUser) -> QuerySet[Scope]:
    """A crisis room is for the members who see every theme."""
    return accounts_queries.list_scopes(user).filter(can_see=True, theme=None)


def list_visible_territories(user: accounts_queries.AnyUser) -> list[Territory]:
    return [scope.territory for scope in select_room_scopes(user)]


def list_situations(scope_territories: list[Territory]) -> list[Situation]:
    """Return the crises in these territories. Those whose room is closed to their members have `can_enter` False."""
    ids = [place.pk for place in scope_territories]
    can_enter = territories_queries.match_granting(ids, GroupAccess.NAMES)
    inside = Situation.objects.filter(territories_queries.match_granting(ids, GroupAccess.FIGURES))
    inside = inside.annotate(can_enter=can_enter)
    return list(inside.select_related("territory").order_by(F("closed_at").desc(nulls_first=True), "-pk"))


def find_seat(room: Room, user: accounts_queries.AnyUser) -> Seat | None:
    if not user.is_authenticated:
        return None
    seats = fast_select.select(Seat, 'WHERE room_id = %s AND user_id = %s AND "until" IS NULL', room.pk, user.pk)
    return seats[0] if seats else None


def list_seats(room: Room) -> list[Seat]:
    return list(room.seats.filter(until=None).select_related("user"))


def is_exercise(room: Room) -> bool:
    """Return whether the room belongs to an exercise or a test rather than a real crisis."""
    return room.situation.nature not in PUBLIC_NATURES


def find_lending_group(territory: Territory) -> Territory | None:
    """Return the group within which a territory borrows and lends: itself, or the nearest open one around it."""
    if territory.level != Level.COMMUNE:
        return territory
    if territory.group_access == GroupAccess.NONE:
        return None
    around = Territory.objects.open().filter(inward__inside=territory, inward__distance__gt=0)
    return around.order_by("inward__distance", "code").first()


def list_unmet_needs(room: Room, user: accounts_queries.AnyUser) -> list[board_queries.Shortage]:
    """Return the territory's unmet needs; none in an exercise, which never mixes with real data."""
    return [] if is_exercise(room) else board_queries.list_demand(room.situation.territory, user)
