"""Query a room's orders, and what its plan and its map suggest for the next one."""

import re
from typing import Any

from django.db.models import Exists, OuterRef, Q, QuerySet

from boucle.before.plans.entries import presets
from boucle.before.plans.models import Section
from boucle.before.town.enums import Ownership
from boucle.before.town.models import Means
from boucle.during.crisis.alerts import evacuations
from boucle.during.crisis.enums import OrderKind, ZoneKind
from boucle.during.crisis.models import MunicipalOrder, Room
from boucle.during.crisis.shelters import queries as shelters_queries
from boucle.foundation.core import clock
from boucle.foundation.core.text import fold
from boucle.foundation.territories.enums import Level
from boucle.foundation.territories.models import Territory

ORDER_TITLE = re.compile(r"\b(?:arrete|ordonnance)\b")


def select_in_force(room: Room) -> QuerySet[MunicipalOrder]:
    is_repealed = Exists(MunicipalOrder.objects.filter(repeals=OuterRef("pk")))
    return room.orders.filter(Q(ends_at=None) | Q(ends_at__gt=clock.now()), ~is_repealed, repeals=None)


def select_requisitionable(room: Room) -> QuerySet[Means]:
    return presets.select_usable_entries(Means, room.situation.territory).filter(ownership=Ownership.PRIVATE)


def list_plan_laws(territory: Territory, topic: str) -> list[str]:
    """Return the "Vu…" lines of the plan's own model order whose title matches `topic`, without those left blank."""
    sections = Section.objects.filter(plan__territory=territory, contribution__state__in=presets.ACTIVE_STATES)
    for section in sections.select_related("contribution"):
        title = fold(section.contribution.title)
        if ORDER_TITLE.search(title) and re.search(topic, title):
            staff_text = section.staff_texts.order_by("-number").first()
            text = f"{section.contribution.text}\n{staff_text.text if staff_text else ''}"
            lines = (line.replace("*", "").strip("-• ") for line in text.splitlines())
            return [line for line in lines if re.match(r"(?i)vu\s", line) and not re.search(r"…|\.\.\.|\[", line)]
    return []


def build_initial(room: Room, kind: OrderKind) -> dict[str, Any]:
    territory = room.situation.territory
    initial = {"commune": territory.name if territory.level == Level.COMMUNE else "", "reason": room.situation.name}
    if last := room.orders.first():
        initial |= {"commune": last.commune, "signatory": last.signatory}
    places: list[str] = []
    if kind == OrderKind.EVACUATION:
        places = [each["name"] for each in evacuations.list_evacuated(room).values()]
        initial["shelter"] = _suggest_shelter(room)
    elif kind == OrderKind.ROAD:
        zones = room.zones.filter(kind=ZoneKind.ROAD, ended_at=None)
        places = [", ".join(zone.streets) or zone.title for zone in zones]
    ordered = list(select_in_force(room).filter(kind=kind).values_list("subject", flat=True))
    return initial | {"subject": ", ".join(each for each in places if not any(each in done for done in ordered))}


def _suggest_shelter(room: Room) -> str:
    opened = shelters_queries.list_available(room)
    return " ; ".join(", ".join(filter(None, [each.name, each.address])) for each in opened[:2])
