"""What approving a draft alert does to an order."""

from collections.abc import Sequence
from copy import copy
from dataclasses import asdict, dataclass, field, replace
from typing import Any

import shapely

from boucle.before.town.models import HazardZone
from boucle.during.crisis.alerts import evacuations, initial_data, queries
from boucle.during.crisis.alerts.engine import phrases
from boucle.during.crisis.enums import CapMessageType, ZoneKind
from boucle.during.crisis.geometry import areas, shapes
from boucle.during.crisis.instructions import areas as zone_areas
from boucle.during.crisis.instructions import queries as instructions_queries
from boucle.during.crisis.maps.drafts import ZoneDraft, build_zone
from boucle.during.crisis.models import PublicAlert, Room, Zone
from boucle.foundation.core import clock, ids
from boucle.foundation.core.languages import site_gettext
from boucle.foundation.territories.addresses import coverage
from boucle.foundation.territories.addresses.values import Stretch
from boucle.foundation.territories.enums import Level
from boucle.foundation.territories.models import Territory

MAX_NAMED_STREETS = 3  # in the name of a drawing


@dataclass(frozen=True)
class Proposal:
    """What an order needs besides its alert's hazard and area. It is stored in `PublicAlert.proposal`."""

    kind: str
    shelter_id: int | None = None
    refuge_id: int | None = None  # a shelter of the town that approval opens
    kept_streets: list[str] = field(default_factory=list)  # of a return: those that stay under the order
    lifted_ids: list[int] = field(default_factory=list)  # of a return: the lesser orders that end with it

    def serialize(self) -> dict[str, Any]:
        return asdict(self)


def get_proposal(alert: PublicAlert) -> Proposal | None:
    return Proposal(**alert.proposal) if alert.proposal else None


def infer_proposal(alert: PublicAlert) -> Proposal | None:
    """However it was written, an alert that tells an area to leave is an order, and lifting it is the return."""
    if alert.zone is not None:
        return Proposal(alert.zone.kind, alert.zone.shelter_id)
    has_area = alert.streets or alert.polygon or alert.circle
    return Proposal(ZoneKind.EVACUATED.value) if has_area and instructions_queries.is_evacuation(alert) else None


def build_zone_draft(alert: PublicAlert, kind: str) -> ZoneDraft:
    """Return the area of the alert's order. An order never shrinks but by a return, so it keeps what it had."""
    territory = alert.room.situation.territory
    zone = alert.zone
    hazard = phrases.find_event_code(alert.event)
    shape = _load_shape(alert)
    if shape is None and not (zone and zone.is_drawn):
        known = zone.list_stretches() if zone else []
        shown = alert.follows.list_stretches() if alert.follows else known  # only what its author saw is corrected
        kept = zone_areas.drop_corrected(known, alert.list_stretches())
        known = [each for each in known if each in kept or each not in shown]
        added = [_add_commune(each, alert) for each in zone_areas.list_uncovered(alert.list_stretches(), by=known)]
        return build_street_draft(kind, [*zone_areas.list_uncovered(known, by=added), *added], hazard)
    if zone and zone.geometry:
        former = shapes.load_shape(zone.geometry)
        shape = shapely.unary_union([former, shape]) if shape and not queries.has_area_of(alert, zone) else former
    where = alert.centre if alert.polygon else ""
    where = where or name_shape(territory, shape)
    return ZoneDraft(ids.uuid7(), ZoneKind(kind), where, shape=shape, is_drawn=True, hazard=hazard)


def build_street_draft(kind: str, streets: list[Stretch], hazard: str) -> ZoneDraft:
    return ZoneDraft(ids.uuid7(), ZoneKind(kind), ", ".join(each.label for each in streets), streets, hazard=hazard)


def split_streets(order: Zone, kept_labels: Sequence[str]) -> tuple[list[Stretch], list[Stretch]]:
    """Return the streets that a return leaves under the order, and those that it releases."""
    stretches = order.list_stretches()
    kept = [each for each in stretches if each.label in kept_labels]
    return kept, [each for each in stretches if each.label not in kept_labels]


def _add_commune(street: Stretch, alert: PublicAlert) -> Stretch:
    """In a group of communes, several may have a street of that name."""
    communes = [] if alert.room.situation.territory.level == Level.COMMUNE else list(alert.communes.all())
    if len(communes) != 1 or street.communes != (communes[0].code,) or communes[0].name in street.label:
        return street
    return replace(street, label=f"{street.label} ({communes[0].name})")


def _load_shape(alert: PublicAlert) -> shapes.Shape | None:
    """The alert's polygon only approximates a hazard zone, whose own outline is used."""
    if circle := areas.parse_circle(alert.circle):
        return areas.draw_circle(circle)
    if hazard_zone_id := initial_data.find_hazard_zone(alert):
        return shapes.load_hazard_zone(HazardZone.objects.get(pk=hazard_zone_id).geometry)
    return areas.parse_polygon(alert.polygon) if alert.polygon else None


def name_shape(territory: Territory, shape: shapes.Shape) -> str:
    """Name a drawing by its main streets. The map and the address check give its exact limits."""
    counts = coverage.count_addresses(territory, shapes.add_margin(shape))
    names = ", ".join(name for name, _count in counts.most_common(MAX_NAMED_STREETS))
    return site_gettext("around %(streets)s") % {"streets": names} if names else site_gettext("area shown on the map")


def list_exclusions(alert: PublicAlert, proposal: Proposal) -> list[evacuations.Exclusion]:
    """Those who must leave are told neither to stay in nor to go home: the gravest order wins."""
    is_end = alert.type == CapMessageType.CANCEL
    if proposal.kind == ZoneKind.EVACUATED and not is_end:
        return []
    room = alert.room
    own = alert.zone if is_end else build_zone(room, build_zone_draft(alert, proposal.kind))
    assert own is not None
    others = _list_overlapping(room, own, ZoneKind.EVACUATED)
    if proposal.kept_streets and own.is_evacuation:
        others.append(Zone(room=room, streets=proposal.kept_streets, stretches=own.stretches))
    return list(map(evacuations.describe_zone, others))


def list_overtaken(order: Zone) -> list[Zone]:
    """Return the room's lesser orders in force whose whole area this evacuation holds."""
    if not order.is_evacuation:
        return []
    area = zone_areas.build_zone_area(order)
    lesser = order.room.zones.filter(kind__in=(ZoneKind.CONFINED, ZoneKind.READY), ended_at=None)
    return [each for each in lesser if area.covers(zone_areas.build_zone_area(each))]


def set_stay_steps(end: PublicAlert, order: Zone, proposal: Proposal) -> None:
    """Make a return say not to go back yet to the homes that are now under another order, to stay in.

    If they all are, it does not say that anybody may go home. It replaces what an earlier call wrote.
    """
    if not order.is_evacuation:
        return
    released = Zone(room=order.room)
    released.set_stretches(split_streets(order, proposal.kept_streets)[1])
    released.geometry = order.geometry
    released.is_drawn = order.is_drawn
    confined = _list_overlapping(order.room, released, ZoneKind.CONFINED)
    staying = [each for each in confined if each.pk not in proposal.lifted_ids]
    for text in end.texts:
        _remove_stay_step(text)
        if staying:
            _add_stay_step(text, staying, is_wholly_held=_is_wholly_held(released, by=staying))


def _remove_stay_step(text: dict[str, Any]) -> None:
    if former := text.pop("general_steps", None):
        go_home = phrases.list_step_labels([phrases.GO_HOME], text["language"])
        text["steps"] = [*go_home, *(each for each in text["steps"] if each not in (*go_home, *former))]


def _add_stay_step(text: dict[str, Any], staying: Sequence[Zone], *, is_wholly_held: bool) -> None:
    language = text["language"]
    dropped = phrases.list_step_labels([phrases.GO_HOME] if is_wholly_held else [], language)
    [inside] = phrases.list_step_labels(["inside"], language)
    stay_away = phrases.get_phrase("stay_away", language)
    step = phrases.join_with_colon(", ".join(each.where for each in staying), f"{inside} {stay_away}", language)
    text["steps"] = [*(each for each in text["steps"] if each not in (*dropped, step)), step]
    text["general_steps"] = [step]  # a household's own message has its own instruction instead


def _is_wholly_held(zone: Zone, by: Sequence[Zone]) -> bool:
    """Several orders may share its streets between them."""
    area = zone_areas.build_zone_area(zone)
    others = [zone_areas.build_zone_area(each) for each in by]
    streets = [street for each in others if not each.is_drawn for street in each.stretches]
    is_named = not area.is_drawn and not zone_areas.list_uncovered(area.stretches, by=streets)
    return is_named or any(each.covers(area) for each in others)


def name_what_ends(end: PublicAlert, order: Zone) -> None:
    """The end of an order says "the alert is over" only if no other alert or order holds in its area."""
    staying = _list_overlapping(end.room, order, ZoneKind.CONFINED)
    is_held = bool(queries.list_overlapping(end)) or any(not each.alerts.exists() for each in staying)
    partial = f"{order.kind}_over"
    wrong, right = ("over", partial) if is_held else (partial, "over")
    for text in end.texts:
        former, new = (phrases.get_phrase(each, text["language"]) for each in (wrong, right))
        text["headline"] = text["headline"].replace(former, new, 1)


def list_outcome(alert: PublicAlert, proposal: Proposal) -> list[Zone]:
    """Return the orders that approving a draft would give, change or end, unsaved. The draft's own comes first."""
    zone = alert.zone
    if alert.type != CapMessageType.CANCEL:
        given = build_zone(alert.room, build_zone_draft(alert, proposal.kind))
        given.uid = zone.uid if zone else given.uid
        return [given]
    assert zone is not None
    lifted = [each for each in list_overtaken(zone) if each.pk in proposal.lifted_ids]
    ended = copy(zone)
    for each in (*lifted, ended):
        each.ended_at = clock.now()
    if not proposal.kept_streets:
        return [ended, *lifted]
    kept = copy(zone)
    stretches = split_streets(zone, proposal.kept_streets)
    kept.set_stretches(stretches[0])
    ended.set_stretches(stretches[1])
    ended.uid = ids.uuid7()
    return [ended, kept, *lifted]


def _list_overlapping(room: Room, zone: Zone, kind: ZoneKind) -> list[Zone]:
    """Return the other orders in force of this kind that hold part of a zone."""
    others = (each for each in queries.select_orders_in_force(room.situation, kind) if each != zone)
    return [each for each in others if zone_areas.build_zone_area(zone).overlaps(zone_areas.build_zone_area(each))]
