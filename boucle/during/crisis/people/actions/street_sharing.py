"""Share between teams the streets that an order has not reached."""

from itertools import count, islice

from django.db import transaction
from django.utils.translation import gettext as _

from boucle.during.crisis import actions, rules
from boucle.during.crisis.models import Zone
from boucle.during.crisis.people.reach import Reach, Street
from boucle.during.crisis.teams import queries as teams_queries
from boucle.during.crisis.teams.actions import teams
from boucle.foundation.accounts.models import User
from boucle.foundation.core.languages import site_gettext
from boucle.foundation.lifecycle.rules import NotAllowedError

UNKNOWN_STREET_DOORS = 20  # what a street weighs if no address base gives its houses


def list_unshared(reach: Reach) -> list[Street]:
    """Return the streets that still have doors to knock at and no team, the least reached first."""
    given = {street for team in teams_queries.select_teams(reach.situation) for street in team.streets}
    return [each for each in reach.streets if (each.unreached or each.has_unknown_doors) and each.name not in given]


@transaction.atomic
def share_streets(*, zone: Zone, user: User, names: list[str], new_teams: int) -> None:
    """Give each street in turn to the team that has the fewest doors. No street is taken from a team."""
    rules.check_operate(zone.room, user)
    actions.lock_room(zone.room)
    reach = Reach(zone)
    if zone.ended_at or not (streets := list_unshared(reach)):
        raise NotAllowedError(_("No street is left to give."))
    existing = {team.name: team.streets for team in teams_queries.select_teams(reach.situation)}
    numbered = (site_gettext("Team %(number)d") % {"number": number} for number in count(1))
    created = islice((each for each in numbered if each not in existing), new_teams)
    weights = {each.name: _weigh(each) for each in reach.streets}
    loads = {name: sum(weights.get(street, 0) for street in existing.get(name, ())) for name in (*names, *created)}
    shares: dict[str, list[str]] = {}
    for street in streets:
        name = min(loads, key=loads.__getitem__)
        loads[name] += _weigh(street)
        shares.setdefault(name, []).append(street.name)
    for name, own in shares.items():
        teams.assign_streets(room=zone.room, user=user, name=name, streets=own, keeps_order=True)


def _weigh(street: Street) -> int:
    return street.unreached + UNKNOWN_STREET_DOORS * street.has_unknown_doors
