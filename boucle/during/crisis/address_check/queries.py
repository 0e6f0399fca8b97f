"""Answer "is my address concerned?" from the orders and alerts in force. Nothing here reads the list of people."""

import math
from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from enum import StrEnum

from django.db.models import Exists, OuterRef

from boucle.during.crisis.alerts import areas, banner, public_orders
from boucle.during.crisis.alerts.banner import Announcement
from boucle.during.crisis.alerts.display import LocalizedAlert
from boucle.during.crisis.alerts.public_orders import LocalizedOrder
from boucle.during.crisis.shelters.queries import PublicShelter, list_public_shelters
from boucle.foundation.core import text, tiles
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.addresses import geocoder
from boucle.foundation.territories.enums import Level
from boucle.foundation.territories.models import Street, Territory

MAX_LENGTH = 200
MAX_SUGGESTIONS = 4


class Verdict(StrEnum):
    LEAVE = "leave"
    STAY = "stay"
    RETURN = "return"
    NONE = "none"
    UNKNOWN = "unknown"


@dataclass(frozen=True)
class Answer:
    verdict: Verdict
    home: areas.Home
    applying: Sequence[Announcement] = ()  # the order that holds the address, then the alerts that cover it
    doubtful: Sequence[Announcement] = ()  # those that may hold it
    ended: public_orders.Return | None = None
    shelter: PublicShelter | None = None
    metres: float | None = None  # to the shelter, as the crow flies
    suggestions: list[str] = field(default_factory=list)  # addresses of the base that resemble a doubtful one

    @property
    def address(self) -> str:
        """The address as it was understood."""
        return self.home.found.label if self.home.found else self.home.typed

    @property
    def declared_address(self) -> str:
        """The address for the crisis team. A guess, or a match that lost the floor, does not replace what was typed."""
        found = self.home.found
        if found is None or not _is_plain(found):
            return self.home.typed
        return ", ".join(filter(None, [found.line, found.locality]))

    @property
    def possible_orders(self) -> list[Announcement]:
        return [each for each in (*self.applying, *self.doubtful) if _is_order(each)]

    @property
    def other_alerts(self) -> list[Announcement]:
        """A doubtful alert is given too: its header says whom it is for."""
        return [each for each in (*self.applying, *self.doubtful) if not _is_order(each)]

    @property
    def may_have_to_leave(self) -> bool:
        return self.verdict == Verdict.LEAVE or any(each.is_evacuation for each in self.doubtful)


def check_address(territory: Territory, address: str) -> Answer:
    """Return what the occupants of an address must do. Only a sure address is told that no order holds it."""
    typed = text.clean_line(address[:MAX_LENGTH])
    place = territories_queries.find_commune_in_address(typed, inside=territories_queries.find_group(territory))
    place = place or territory
    matches = geocoder.geocode(typed, inside=place) if geocoder.has_addresses(place) else geocoder.GeocodeResult()
    home = _build_home(typed, place, matches.only)
    is_sure = home.found is not None and _is_plain(home.found) and _has_all_addresses(place)
    answer = _judge(home, is_doubtful=bool(matches.addresses) and not is_sure)
    if answer.verdict == Verdict.UNKNOWN and not is_sure:
        labels = [each.label for each in matches.addresses if each.label != typed]
        answer = replace(answer, suggestions=labels[:MAX_SUGGESTIONS])
    return _add_shelter(answer) if answer.may_have_to_leave else answer


def _build_home(typed: str, place: Territory, found: geocoder.Address | None) -> areas.Home:
    if found is not None and found.territory_id != place.pk:
        place = Territory.objects.get(pk=found.territory_id)
    return areas.Home(typed, place, found)


def _is_plain(found: geocoder.Address) -> bool:
    """Words that were left over may name another commune."""
    return found.score >= geocoder.EXACT_SCORE and not found.has_extra_text


@territories_queries.cache_by_revision
def _has_all_addresses(place: Territory) -> bool:
    """In a group, a street may have a namesake in a commune that has no address base."""
    if place.level == Level.COMMUNE:
        return True
    has_streets = Exists(Street.objects.filter(territory=OuterRef("pk")))
    return not territories_queries.list_communes(place).filter(~has_streets).exists()


def _judge(home: areas.Home, *, is_doubtful: bool) -> Answer:
    """A guess may raise an alarm, but it never lets anybody stay, go home or feel safe."""
    verdicts = _list_verdicts(home)
    applying = [each for each, verdict in verdicts if verdict]
    doubtful = [each for each, verdict in verdicts if verdict is None or (is_doubtful and not verdict)]
    alerts = [each for each in applying if isinstance(each, LocalizedAlert) and not each.is_evacuation]
    if order := next((each for each in applying if each.is_evacuation), None):
        return Answer(Verdict.LEAVE, home, [order, *(each for each in alerts if not each.says_to_stay)])
    order = next(filter(_is_order, applying), None)
    if order and not any(each.is_evacuation for each in doubtful):
        return Answer(Verdict.STAY, home, [order, *alerts], [each for each in doubtful if not _is_order(each)])
    if is_doubtful or any(map(_is_order, doubtful)):
        return Answer(Verdict.UNKNOWN, home, applying, doubtful)
    returns = public_orders.list_returns(home.place, banner.list_orders(home.place))
    if ended := next((each for each in returns if each.order.area.contains(home)), None):
        return Answer(Verdict.RETURN, home, alerts, doubtful, ended)
    return Answer(Verdict.NONE if home.found else Verdict.UNKNOWN, home, alerts, doubtful)


def _list_verdicts(home: areas.Home) -> list[tuple[Announcement, bool | None]]:
    """A group's order may reach a house of a commune whose pages do not show it, if its border is not known."""
    shown = banner.list_banner_alerts(home.place)
    known = {order.zone.pk for each in shown if isinstance(each, LocalizedOrder) for order in each.orders}
    hidden = [each for each in _list_in_force(home.place) if each.zone.pk not in known]
    return [
        *((each, _holds(each, home)) for each in shown),
        *((LocalizedOrder((each,), each.alert), True) for each in hidden if each.area.contains(home)),
    ]


def _list_in_force(place: Territory) -> list[public_orders.Order]:
    return [each for each in banner.list_orders(place) if each.zone.ended_at is None]


def _holds(announcement: Announcement, home: areas.Home) -> bool | None:
    parts = [each.area for each in announcement.orders] if isinstance(announcement, LocalizedOrder) else []
    if announcement.alert and announcement.alert.zone_id is None:
        parts.append(areas.build_alert_area(announcement.alert))
    return areas.combine({each.contains(home) for each in parts})


def _is_order(announcement: Announcement) -> bool:
    """An alert that says to leave counts as one, even if staff recorded no zone."""
    return isinstance(announcement, LocalizedOrder) or announcement.is_evacuation


def _add_shelter(answer: Answer) -> Answer:
    """Choose the nearest shelter that has room, outside every zone under an order to leave."""
    home = answer.home
    orders = [each for each in _list_in_force(home.place) if each.zone.is_evacuation]
    shelters = [
        each
        for each in list_public_shelters(home.place)
        if not each.is_full and not any(_holds_shelter(order.area, each, home.place) for order in orders)
    ]
    distances = [(_measure(home, each), each) for each in shelters]
    metres, shelter = min(distances, key=lambda each: each[0], default=(math.inf, None))
    return replace(answer, shelter=shelter, metres=metres if math.isfinite(metres) else None)


def _holds_shelter(area: areas.Area, shelter: PublicShelter, place: Territory) -> bool:
    """The list of people flags an evacuated shelter only while its crisis is open."""
    if shelter.point is not None:
        return area.holds_point(*shelter.point)
    return bool(area.contains(areas.Home(shelter.address, place, None)))


def _measure(home: areas.Home, shelter: PublicShelter) -> float:
    if home.found is None or shelter.point is None:
        return math.inf
    return tiles.distance_metres(home.found.lat, home.found.lon, *shelter.point)
