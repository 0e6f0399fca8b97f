"""What the channels hold about a case."""

from django.db.models import QuerySet

from boucle.during.cases.engine import matching
from boucle.during.cases.models import Case
from boucle.during.cases.queries import match_group
from boucle.during.crisis.models import AlertCall
from boucle.during.mutual_aid.enums import Outcome
from boucle.during.mutual_aid.models import Callee, Need
from boucle.during.mutual_aid.queries.needs import select_open_needs
from boucle.foundation.core import phones
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.situations.enums import PUBLIC_NATURES
from boucle.foundation.territories.queries import match_within


def select_callees(case: Case) -> QuerySet[Callee]:
    """Select the case's entries in the running welfare calls."""
    running = Callee.objects.filter(match_group(case, "case__"), campaign__ended_at=None)
    return running.select_related("campaign", "owner").order_by("-pk")


def exclude_own_calls(callees: QuerySet[Callee], case: Case) -> QuerySet[Callee]:
    """Keep the emergencies and visits of calls outside a crisis, which this case's status does not show."""
    return callees.exclude(match_group(case, "case__")).exclude(outcome=Outcome.WAITING)


def select_alert_calls(case: Case) -> QuerySet[AlertCall]:
    return AlertCall.objects.filter(match_group(case, "case__"), is_reached=False)


def list_similar_requests(case: Case) -> list[tuple[Need, Contact]]:
    """Return the open requests for help that have the case's name or phone number, and are not linked to it yet."""
    territory = case.situation.territory
    if case.situation.nature not in PUBLIC_NATURES or not (case.name or case.phones):
        return []
    inside = select_open_needs().filter(match_within([territory.pk], "contribution__territory"))
    needs = {need.pk: need for need in inside.filter(case=None)}
    numbers = set(case.phones.split("\n"))
    return [
        (needs[each.contribution_id or 0], each)
        for each in Contact.objects.authors().filter(contribution__in=needs)
        if matching.Name(each.name).is_same(matching.Name(case.name))
        or numbers.intersection(phones.list_numbers(each.phone, territory.country))
    ]
