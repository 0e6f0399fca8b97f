"""Choose the crisis that receives what a resident sends. A crisis never gets what concerns only its neighbour."""

from datetime import timedelta
from typing import Any, NamedTuple

from boucle.during.crisis import actions
from boucle.during.crisis.enums import Origin
from boucle.during.crisis.signals import similarity_index
from boucle.foundation.accounts import queries as accounts_queries
from boucle.foundation.accounts.models import Scope
from boucle.foundation.core import clock
from boucle.foundation.situations import queries as situations_queries
from boucle.foundation.situations.enums import Nature
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.enums import Level
from boucle.foundation.territories.models import Territory

ACCEPTED_AFTER_CLOSING = timedelta(days=2)  # for forms opened before the situation closed


class Route(NamedTuple):
    place: Territory  # the commune, or the group if the commune is unknown
    situation: Situation | None  # None: no crisis room covers the place

    @property
    def may_concern_others(self) -> bool:
        """Whether another room than the receiving one may lie in the place."""
        is_own_room = self.situation is not None and self.situation.territory_id == self.place.pk
        return self.place.level != Level.COMMUNE or not is_own_room


def find_route(place: Territory, content: dict[str, Any], running: list[Situation], chosen: str = "") -> Route:
    """Route a message about `place`. `running` are the crises that its author saw, and `chosen` the id of one of them.

    The author's choice comes first. It also gives the commune, if they named none.
    """
    ticked = next((each for each in running if str(each.pk) == chosen), None)
    if ticked is not None:
        is_more_precise = territories_queries.is_within(ticked.territory_id, place.pk)
        return Route(ticked.territory if is_more_precise else place, ticked)
    own = [each for each in running if each.territory_id == place.pk and each.nature == Nature.REAL]
    situation = own[0] if own else find_receiving_situation(place)
    if situation is not None:
        rivals = [each for each in running if each.territory_id == situation.territory_id]
        situation = _find_most_similar(rivals, content) or situation
    return Route(place, situation)


def find_receiving_situation(place: Territory) -> Situation | None:
    """Return the nearest crisis that covers a place, or else the place's own if it has just closed.

    A neighbour's crisis is the last resort, for a place where no member would read a request for help.
    """
    return situations_queries.get_current_situation(place) or _find_just_closed(place) or _find_last_resort(place)


def _find_just_closed(place: Territory) -> Situation | None:
    own = Situation.objects.public().filter(territory=place).select_related("territory")
    return own.filter(closed_at__gt=clock.now() - ACCEPTED_AFTER_CLOSING).order_by("-closed_at").first()


def _find_last_resort(place: Territory) -> Situation | None:
    members = Scope.objects.filter(accounts_queries.match_covering(place.pk, None), user__is_active=True)
    if members.filter(can_operate=True).exists():
        return None
    return next(iter(situations_queries.list_overlapping(territories_queries.find_group(place))), None)


def _find_most_similar(rivals: list[Situation], content: dict[str, Any]) -> Situation | None:
    """Of several crises of one territory, return the one whose messages are closest to this one, if any is close."""
    if len(rivals) < 2:
        return None
    features = similarity_index.extract_features(
        content["text"], Origin.RESIDENT, content.get("address", ""), content.get("lat"), content.get("lon"), ""
    )
    scores = {}
    for situation in rivals:
        candidates = similarity_index.load_candidates(actions.get_or_create_room(situation), [features])
        if match := candidates.find_match(features):
            scores[situation] = match.score
    return max(scores, key=scores.__getitem__, default=None)
