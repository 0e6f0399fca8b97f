"""Permissions in a crisis room, and how long it may keep names."""

from boucle.during.crisis.models import Room
from boucle.during.crisis.queries import select_room_scopes
from boucle.foundation.accounts import queries as accounts_queries
from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.enums import Right
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories.enums import GroupAccess, Level
from boucle.foundation.territories.models import Territory
from boucle.foundation.territories.queries import match_granting


def check_operate(room: Room, user: accounts_queries.AnyUser) -> None:
    """Raise PermissionDenied unless the user may write in the room."""
    accounts_rules.check_right(user, Right.OPERATE, territory_id=room.situation.territory_id, theme_id=None)


def can_operate(room: Room, user: accounts_queries.AnyUser) -> bool:
    return accounts_rules.can(user, Right.OPERATE, territory_id=room.situation.territory_id, theme_id=None)


def can_enter(room: Room, user: accounts_queries.AnyUser) -> bool:
    return accounts_rules.can(user, Right.SEE, territory_id=room.situation.territory_id, theme_id=None)


def can_publish(room: Room, user: accounts_queries.AnyUser) -> bool:
    """Return whether the user may publish, sign and approve, which needs the right to decide on all themes."""
    return accounts_rules.can(user, Right.DECIDE, territory_id=room.situation.territory_id, theme_id=None)


def check_publish(room: Room, user: accounts_queries.AnyUser) -> None:
    accounts_rules.check_right(user, Right.DECIDE, territory_id=room.situation.territory_id, theme_id=None)


def can_manage(territory: Territory, user: accounts_queries.AnyUser) -> bool:
    """Return whether the user may manage the territory's sources, neighbouring sites, loans and report readers."""
    return accounts_rules.can(user, Right.DECIDE, territory_id=territory.pk, theme_id=None)


def check_manage(territory: Territory, user: accounts_queries.AnyUser) -> None:
    accounts_rules.check_right(user, Right.DECIDE, territory_id=territory.pk, theme_id=None)


def find_following_commune(situation: Situation, user: accounts_queries.AnyUser) -> Territory | None:
    """Return the member's own commune, if it lies in the group whose crisis this is."""
    inside = match_granting([situation.territory_id], GroupAccess.FIGURES)
    scope = select_room_scopes(user).filter(inside, territory__level=Level.COMMUNE).first()
    return scope.territory if scope and scope.territory_id != situation.territory_id else None
