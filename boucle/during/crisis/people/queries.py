"""Who is asked for news: the residents' form, and the one queue of "Next call", which rounds and alerts feed."""

from datetime import UTC, datetime, timedelta
from functools import reduce
from operator import or_
from typing import Any

from django.db.models import Case as Switch
from django.db.models import Exists, OuterRef, Q, QuerySet, Subquery, Value, When
from django.db.models.functions import Coalesce, Greatest

from boucle.during.cases import engine
from boucle.during.cases import queries as cases_queries
from boucle.during.cases.enums import LIFTED, CaseStatus
from boucle.during.cases.models import Case
from boucle.during.crisis.alerts import banner
from boucle.during.crisis.alerts.queries import select_to_pass_on
from boucle.during.crisis.alerts.subscribers.queries import select_waiting_calls
from boucle.during.crisis.enums import ORDER_KINDS, CapMessageType, ZoneKind
from boucle.during.crisis.models import AlertCall, PublicAlert, Room
from boucle.foundation.core import clock
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories.models import Territory
from boucle.foundation.territories.queries import cache_by_group, match_overlapping
from boucle.foundation.voice import queries as voice_queries
from boucle.foundation.voice.enums import Outcome, Purpose
from boucle.foundation.voice.models import Call

RESIDENTS_PURPOSES = (Purpose.INSTRUCTION, Purpose.WELFARE)
RETRY_AFTER_PROBLEM = timedelta(minutes=5)  # meanwhile the machine tries others, in case the fault was this number's
LONG_AGO = datetime(2000, 1, 1, tzinfo=UTC)
# Of France, Belgium and their visitors. They only order the calls, so they need not be complete.
MOBILE_PREFIXES = "+336 +337 +3245 +3246 +3247 +3248 +3249 +26269 +59069 +59469 +59669 +316 +491 +447".split()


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


def select_to_ring(room: Room) -> QuerySet[Case]:
    """Select, most urgent first, those whom the machine has not tried since there was something new to tell or ask."""
    situation = room.situation
    is_free = Q(taken_until=None) | Q(taken_until__lte=clock.now())
    waiting = select_to_phone(situation).filter(is_free, situation=situation)
    if not room.has_automatic_rounds:
        has_order = room.zones.filter(kind__in=ORDER_KINDS, ended_at=None).exists()
        may_be_under_order = Q(contact__isnull=False, status=CaseStatus.TO_WARN) if has_order else Q(pk__in=[])
        waiting = waiting.filter(~Q(instruction="") | match_awaiting_alert(situation) | may_be_under_order)
    tried = _select_recent_calls().exclude(outcome=Outcome.CANCELLED, key="")
    tried = tried.filter(Q(problem="") | Q(ended_at__gt=clock.now() - RETRY_AFTER_PROBLEM))
    return rank_for_calls(_with_due_time(waiting).filter(~Exists(tried)))


def leave_out_ringing(cases: QuerySet[Case]) -> QuerySet[Case]:
    """A person's call would find the line busy. Once the provider fails, its calls no longer count."""
    if not voice_queries.has_provider() or voice_queries.find_failed_call():
        return cases
    ringing = voice_queries.select_ringing().filter(purpose__in=RESIDENTS_PURPOSES)
    return cases.exclude(pk__in=ringing.values("reference"))


def rank_for_calls(cases: QuerySet[Case]) -> QuerySet[Case]:
    """An order in force comes before the end of one. Then come those whom the machine missed, and landlines."""
    ranked = cases_queries.rank(cases)
    is_good_news = Switch(When(Q(instruction__in=LIFTED) & ~Q(pk__in=_select_under_new_alert()), then=1), default=0)
    order = [is_good_news, *ranked.query.order_by]
    if not voice_queries.has_provider():
        return ranked.order_by(*order)
    has_mobile = reduce(or_, (Q(phones__contains=each) for each in MOBILE_PREFIXES))
    by_phone = (Exists(_select_recent_calls()).desc(), Switch(When(has_mobile, then=1), default=0))
    street_at = order.index("street")
    return _with_due_time(ranked).order_by(*order[:street_at], *by_phone, *order[street_at:])


def _select_under_new_alert() -> QuerySet[Any]:
    """Those who were let back home may since have been told to stay in."""
    warnings = select_alert_calls().exclude(alert__type=CapMessageType.CANCEL)
    return warnings.values_list(Coalesce("case__merged_into", "case"))


def _select_recent_calls() -> QuerySet[Call]:
    """For a subquery of `_with_due_time`."""
    own = Call.objects.filter(purpose__in=RESIDENTS_PURPOSES, reference=OuterRef("pk"))
    return own.filter(created_at__gte=OuterRef("due_at"))


def _with_due_time(cases: QuerySet[Case]) -> QuerySet[Case]:
    """Add the time of the last order, round, return, alert or expiry of good news."""
    own_alerts = AlertCall.objects.filter(Q(case=OuterRef("pk")) | Q(case__merged_into=OuterRef("pk")))
    last_alert = Subquery(own_alerts.exclude(due_since=None).order_by("-due_since").values("due_since")[:1])
    expired_at = Switch(When(expires_at__lte=clock.now(), then="expires_at"))
    orders = PublicAlert.objects.filter(is_silent=False, zone__isnull=False).exclude(sent_at=None).order_by("-sent_at")
    own_update = Subquery(orders.filter(zone=OuterRef("zone")).values("sent_at")[:1])
    # Only an evacuation links its cases. Any other order may hold somebody of the register.
    others = orders.filter(room=OuterRef("situation")).exclude(zone__kind=ZoneKind.EVACUATED)
    is_registered = When(contact__isnull=False, zone=None, then=Subquery(others.values("sent_at")[:1]))
    last_update = Switch(is_registered, default=own_update)
    times = ("since", "zone__ended_at", last_alert, last_update, expired_at)
    return cases.alias(due_at=Greatest(*(Coalesce(each, Value(LONG_AGO)) for each in times)))
