"""Query a room's orders, and what its plan and its map suggest for the next one."""

import re
from dataclasses import dataclass
from typing import Any

from django.db.models import Exists, OuterRef, Q, QuerySet
from django.utils.text import Truncator

from boucle.before.plans.entries import presets
from boucle.before.plans.models import Section
from boucle.before.town.enums import Ownership
from boucle.before.town.models import Equipment
from boucle.during.crisis.alerts import evacuations
from boucle.during.crisis.alerts.queries import is_widening
from boucle.during.crisis.enums import CapMessageType, DecreeKind, ZoneKind
from boucle.during.crisis.models import Decree, Room, Zone
from boucle.during.crisis.shelters import queries as shelters_queries
from boucle.foundation.core import clock
from boucle.foundation.core.text import fold
from boucle.foundation.territories.enums import Level
from boucle.foundation.territories.models import Territory

MAX_SUBJECT_LENGTH = 500
ORDER_TITLE = re.compile(r"\b(?:arrete|ordonnance|model \w+ order)\b")
CITED_LAW = re.compile(r"(?i)(?:vu|having regard to)\s")


def select_in_force(room: Room) -> QuerySet[Decree]:
    is_repealed = Exists(Decree.objects.filter(repeals=OuterRef("pk")))
    return room.orders.filter(Q(ends_at=None) | Q(ends_at__gt=clock.now()), ~is_repealed, repeals=None)


@dataclass(frozen=True)
class Draft:
    """A municipal order that an evacuation or a return calls for. Its text is written when it is opened."""

    kind: DecreeKind
    subject: str
    query: str  # of its form


def list_drafts(room: Room) -> list[Draft]:
    zones = list(room.zones.filter(kind=ZoneKind.EVACUATED))
    issued = list(select_in_force(room).filter(kind=DecreeKind.EVACUATION)) if zones else []
    lifted = [decree for decree in issued if any(_lifts(zone, decree) for zone in zones)]
    missing = [zone for zone in zones if zone.ended_at is None and not any(_covers(each, zone) for each in issued)]
    return [
        *(Draft(DecreeKind.EVACUATION, zone.where, f"zone={zone.pk}") for zone in missing),
        *(Draft(DecreeKind.RETURN, decree.subject, f"lifts={decree.pk}") for decree in lifted),
    ]


def _lifts(zone: Zone, decree: Decree) -> bool:
    """Once some of its streets have returned, an order is lifted, and issued again for the others."""
    if zone.ended_at is None or zone.ended_at < decree.issued_at:
        return False
    return decree.zone_id == zone.pk or any(fold(name) in fold(decree.subject) for name in zone.streets or [zone.where])


def _covers(decree: Decree, zone: Zone) -> bool:
    """Staff may reword an order's subject, so its zone is trusted until the zone is widened."""
    if decree.zone_id != zone.pk:
        return all(fold(name) in fold(decree.subject) for name in zone.streets or [zone.where])
    later = zone.alerts.filter(sent_at__gt=decree.issued_at).exclude(type=CapMessageType.CANCEL)
    return not any(map(is_widening, later.select_related("follows", "zone")))


def build_zone_initial(zone: Zone) -> dict[str, Any]:
    room = zone.room
    shelter = zone.shelter
    initial = build_initial(room, DecreeKind.EVACUATION)
    if shelter is not None and shelter.closed_at is None:
        initial["shelter"] = ", ".join(filter(None, [shelter.name, shelter.address]))
    return initial | {"subject": Truncator(zone.where).chars(MAX_SUBJECT_LENGTH)}


def select_requisitionable(room: Room) -> QuerySet[Equipment]:
    return presets.select_usable_entries(Equipment, room.situation.territory).filter(ownership=Ownership.PRIVATE)


def list_plan_laws(territory: Territory, topic: str) -> list[str]:
    """Return the "Vu…" lines of the plan's own model order whose title matches `topic`, without those left blank."""
    sections = Section.objects.filter(plan__territory=territory, contribution__state__in=presets.ACTIVE_STATES)
    for section in sections.select_related("contribution"):
        title = fold(section.contribution.title)
        if ORDER_TITLE.search(title) and re.search(topic, title):
            staff_text = section.staff_texts.order_by("-number").first()
            text = f"{section.contribution.text}\n{staff_text.text if staff_text else ''}"
            lines = (line.replace("*", "").strip("-• ") for line in text.splitlines())
            return [line for line in lines if CITED_LAW.match(line) and not re.search(r"…|\.\.\.|\[", line)]
    return []


def build_initial(room: Room, kind: DecreeKind) -> dict[str, Any]:
    territory = room.situation.territory
    initial = {"commune": territory.name if territory.level == Level.COMMUNE else "", "reason": room.situation.name}
    if last := room.orders.first():
        initial |= {"commune": last.commune, "signatory": last.signatory}
    places: list[str] = []
    if kind == DecreeKind.EVACUATION:
        places = [each["name"] for each in evacuations.list_evacuated(room).values()]
        initial["shelter"] = _suggest_shelter(room)
    elif kind == DecreeKind.ROAD:
        zones = room.zones.filter(kind=ZoneKind.ROAD, ended_at=None)
        places = [", ".join(zone.streets) or zone.title for zone in zones]
    ordered = list(select_in_force(room).filter(kind=kind).values_list("subject", flat=True))
    return initial | {"subject": ", ".join(each for each in places if not any(each in done for done in ordered))}


def _suggest_shelter(room: Room) -> str:
    opened = shelters_queries.list_available(room)
    return " ; ".join(", ".join(filter(None, [each.name, each.address])) for each in opened[:2])
