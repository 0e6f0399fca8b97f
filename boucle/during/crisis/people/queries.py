"""Whom "Next call" has to phone. Rounds, campaigns and alerts all feed this one queue."""

from django.db.models import Q, QuerySet
from django.db.models.functions import Coalesce

from boucle.during.cases import engine
from boucle.during.cases import queries as cases_queries
from boucle.during.cases.models import Case
from boucle.during.crisis.alerts.queries import select_to_pass_on
from boucle.during.crisis.alerts.subscribers.queries import select_waiting_calls
from boucle.during.crisis.models import AlertCall
from boucle.foundation.situations.models import Situation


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
