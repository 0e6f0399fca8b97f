"""What the channels hold about a case."""

from typing import Any

from django.db.models import Q

from boucle.during.cases import engine
from boucle.during.cases.enums import CaseKind, CaseStatus
from boucle.during.cases.losses import Losses
from boucle.during.cases.models import Case
from boucle.during.cases.queries import match_group, select_history
from boucle.during.crisis.alerts.display import AlertText, build_alert_texts
from boucle.during.crisis.alerts.queries import find_order_alert, select_orders_in_force
from boucle.during.crisis.enums import ZoneKind
from boucle.during.crisis.maps.impact import Impact
from boucle.during.crisis.models import PublicAlert, Shelter, Stay
from boucle.during.crisis.people.queries import select_alert_calls
from boucle.during.crisis.shelters.queries import list_available, select_confined_cases
from boucle.during.mutual_aid.models import Need
from boucle.during.mutual_aid.queries.callees import read_case, select_callees
from boucle.during.mutual_aid.queries.needs import select_open_needs
from boucle.foundation.core import person_names, phones
from boucle.foundation.core.person_names import Name
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.situations.enums import PUBLIC_NATURES
from boucle.foundation.territories.enums import GroupAccess
from boucle.foundation.territories.queries import match_granting


def describe_calls(case: Case) -> dict[str, Any]:
    """Return the context of `crisis/people/script.html`: what to say to a case."""
    running = select_callees().filter(match_group(case, "case__"), campaign__ended_at=None)
    callee = running.order_by("-pk").first()
    awaited = select_alert_calls().filter(match_group(case, "case__"))
    calls = list(awaited.select_related("alert", "subscriber").order_by("-alert"))
    to_read = dict.fromkeys([*_list_confinement_alerts(case), *(call.alert for call in calls)])
    languages = {call.subscriber.language for call in calls}
    has_left = case.kind == CaseKind.PERSON and case.evacuated > 0
    order = case.zone if case.is_evacuating and not has_left else None
    return {
        **(_describe_obstacles(case) if case.instruction else {}),
        "callee": read_case(callee) if callee else None,
        "alerts": [text for alert in to_read for text in _list_texts(alert, languages)],
        "awaits_alert": bool(calls),
        "order": order,
        "order_shelters": sorted(list_available(order.room), key=lambda each: each != order.shelter) if order else [],
        "is_return_to_tell": case.is_lifted and not case.is_displaced and not _is_back_home(case),
        "is_unchecked": case.contact_id is not None and case.source in engine.SELF_DECLARED,
    }


def _describe_obstacles(case: Case) -> dict[str, Any]:
    """Return the deaths and unfit homes of a case's household, and the shelter that it may not leave."""
    confined = select_confined_cases(case.situation.room)
    found = Losses(case.situation, confined).find(case.key, case.phones.splitlines(), case.location)
    roots = [each.root_id for each in found]
    stays = Stay.objects.filter(Q(case__in=roots) | Q(case__merged_into__in=roots), left_at=None)
    return {
        "losses": found,
        "confined": Shelter.objects.filter(households__in=stays).exclude(confinements=None).first(),
    }


def _list_confinement_alerts(case: Case) -> list[PublicAlert]:
    """Return the alerts of the orders to stay in that may cover the case's address."""
    zones = select_orders_in_force(case.situation, ZoneKind.CONFINED)
    covering = (zone for zone in zones if Impact(zone).contains(case.location) is not False)
    return list(filter(None, map(find_order_alert, covering)))


def _list_texts(alert: PublicAlert, languages: set[str]) -> list[AlertText]:
    """Return the alert's main text, then its translations into the languages that the subscribers chose."""
    main, *others = build_alert_texts(alert)
    return [main, *(each for each in others if each.language in languages)]


def _is_back_home(case: Case) -> bool:
    lifted_at = case.zone.ended_at if case.zone else None
    return bool(lifted_at) and select_history(case).filter(status=CaseStatus.WELL, at__gte=lifted_at).exists()


def list_similar_requests(case: Case) -> list[tuple[Need, Contact]]:
    """Return the open requests for help that have the case's name or phone number, and are not linked to it yet."""
    territory = case.situation.territory
    if case.situation.nature not in PUBLIC_NATURES or not (case.name or case.phones):
        return []
    inside = select_open_needs().filter(match_granting([territory.pk], GroupAccess.ACT, "contribution__territory"))
    needs = {need.pk: need for need in inside.filter(case=None)}
    numbers = set(case.phones.split("\n"))
    return [
        (needs[each.contribution_id or 0], each)
        for each in Contact.objects.authors().filter(contribution__in=needs)
        if (case.name and Name(each.name).words and person_names.may_be_same(each.name, case.name))
        or numbers.intersection(phones.list_numbers(each.phone, territory.country))
    ]
