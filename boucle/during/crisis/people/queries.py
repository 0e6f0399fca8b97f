"""Who is asked for news: the residents' form, and the one queue of "Next call", which rounds and alerts feed."""

from django.db.models import Q, QuerySet
from django.db.models.functions import Coalesce

from boucle.during.cases import engine
from boucle.during.cases import queries as cases_queries
from boucle.during.cases.models import Case
from boucle.during.crisis.alerts import banner
from boucle.during.crisis.alerts.queries import select_to_pass_on
from boucle.during.crisis.alerts.subscribers.queries import select_waiting_calls
from boucle.during.crisis.models import AlertCall, Room
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories.models import Territory
from boucle.foundation.territories.queries import cache_by_group, match_overlapping


def asks_for_news(place: Territory) -> bool:
    """Return whether residents are asked where they are: under an order or after it, or in a round for everybody."""
    orders = [each for each in banner.list_orders(place) if each.concerns(place)]
    if any(each.zone.ended_at is None or not each.zone.room.situation.is_closed for each in orders):
        return True
    return any(each.is_evacuation for each in banner.list_banner_alerts(place)) or bool(_list_asking_rooms(place))


def _get_room_area(room: Room) -> list[int]:
    return [room.situation.territory_id]


@cache_by_group(_get_room_area)
def _list_asking_rooms(place: Territory) -> QuerySet[Room]:
    crises = Situation.objects.running().public().filter(match_overlapping(place.pk))
    return Room.objects.filter(situation__in=crises, asks_news=True).select_related("situation")


def select_to_phone(situation: Situation) -> QuerySet[Case]:
    """Select those of whom staff need news, and those to whom they must read an alert.

    An emergency is left to whoever deals with it: a caller's claim would silence its reminders.
    """
    needs_news = Q(pk__in=cases_queries.select_to_call(situation).values("pk"))
    needs_alert = match_awaiting_alert(situation) & ~Q(status__in=engine.EMERGENCIES)
    return cases_queries.select_cases(situation).filter(needs_news | needs_alert)


def match_awaiting_alert(situation: Situation) -> Q:
    calls = select_alert_calls().filter(alert__room=situation.pk)
    return Q(pk__in=calls.values_list(Coalesce("case__merged_into", "case")))


def select_alert_calls() -> QuerySet[AlertCall]:
    """Select the calls still to make about alerts that are neither lifted nor replaced."""
    return select_waiting_calls().filter(alert__in=select_to_pass_on())
