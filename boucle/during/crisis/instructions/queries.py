"""Load the orders that `engine.decide` weighs."""

from collections.abc import Iterable
from datetime import timedelta

from django.db.models import Exists, OuterRef, Q, QuerySet

from boucle.during.cases.models import Case
from boucle.during.crisis.enums import ORDER_KINDS, CapMessageType, ZoneKind
from boucle.during.crisis.instructions import areas, engine, responses
from boucle.during.crisis.instructions.engine import Instruction, Order, Orders, Ruling
from boucle.during.crisis.models import PublicAlert, Zone
from boucle.foundation.core import clock
from boucle.foundation.situations.enums import PUBLIC_NATURES
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories.addresses.areas import Area
from boucle.foundation.territories.queries import match_overlapping

RETURN_PERIOD = timedelta(hours=48)  # people who slept far away may not look before the next day
RETENTION = timedelta(days=7)  # of an order that has ended, once its crisis is closed
INSTRUCTIONS: dict[str, Instruction] = {
    ZoneKind.EVACUATED: Instruction.LEAVE,
    ZoneKind.CONFINED: Instruction.STAY,
    ZoneKind.READY: Instruction.READY,
}
SENT_SUCCESSORS = PublicAlert.objects.filter(follows=OuterRef("pk"), sent_at__isnull=False)


def load_orders(situation: Situation, *changed: Order, has_alerts: bool = False) -> Orders:
    """Return the orders of every crisis that overlaps this one, even a closed one. An exercise has only its own.

    The `changed` orders take the place of the stored ones. With `has_alerts`, those that have no zone count too.
    """
    return gather([*list_orders(match_rooms(situation), has_alerts=has_alerts), *changed])


def list_orders(rooms: Q, *, has_alerts: bool) -> list[Order]:
    zones = Zone.objects.filter(rooms, match_recent()).select_related("room__situation__territory")
    alerts = filter(is_evacuation, _select_without_zone(rooms)) if has_alerts else ()
    return [*map(build_order, zones.order_by("-pk")), *map(build_alert_order, alerts)]


def gather(orders: Iterable[Order]) -> Orders:
    """Of two versions of an order, the later counts."""
    return Orders({each.key: each for each in orders}.values(), returns_since=clock.now() - RETURN_PERIOD)


def match_rooms(situation: Situation) -> Q:
    if situation.nature not in PUBLIC_NATURES:
        return Q(room=situation.pk)
    return Q(room__situation__in=Situation.objects.public().filter(match_overlapping(situation.territory_id)))


def match_recent() -> Q:
    is_recent = Q(ended_at=None) | Q(ended_at__gt=clock.now() - RETENTION)
    return Q(kind__in=ORDER_KINDS) & (is_recent | Q(room__situation__closed_at=None))


def match_shown() -> Q:
    """Match the alerts that the public sees: those in force, and the expired ones of an open situation.

    Expired alerts stay visible because residents would take their disappearance for an all-clear.
    """
    is_unlifted = Q(room__situation__closed_at=None) & ~Q(type=CapMessageType.CANCEL)
    return ~Exists(SENT_SUCCESSORS) & (Q(expires_at__gt=clock.now()) | is_unlifted)


def get_key(zone: Zone) -> str:
    return zone.uid.hex


def build_order(zone: Zone, area: Area | None = None) -> Order:
    area = area or areas.build_zone_area(zone)
    return Order(get_key(zone), INSTRUCTIONS[zone.kind], area, zone.created_at, zone.ended_at, zone=zone)


def build_alert_order(alert: PublicAlert) -> Order:
    started_at = alert.sent_at or alert.written_at
    return Order(alert.uid.hex, Instruction.LEAVE, areas.build_alert_area(alert), started_at, alert=alert)


def decide_case(case: Case, orders: Orders) -> Ruling:
    """A row that was linked to the case may have the address that puts it under an order to leave."""
    answer = engine.decide(case.location, orders, case.outside_of)
    if answer.instruction == Instruction.LEAVE or not case.is_evacuating:
        return answer
    linked = (engine.decide(each.location, orders, case.outside_of) for each in case.merged.all() if each.address)
    return next((each for each in linked if each.instruction == Instruction.LEAVE), answer)


def list_responses(alert: PublicAlert) -> set[str]:
    """Return the CAP response types of the alert's preset instructions, and those that its own words order."""
    first = alert.texts[0]
    return {*alert.responses, *responses.detect_responses([first["headline"], *first["steps"]])}


def is_evacuation(alert: PublicAlert) -> bool:
    return alert.type != CapMessageType.CANCEL and responses.EVACUATE in list_responses(alert)


def _select_without_zone(rooms: Q) -> QuerySet[PublicAlert]:
    alerts = PublicAlert.objects.filter(rooms, match_shown(), zone=None, sent_at__isnull=False)
    return alerts.select_related("room__situation__territory")
