"""The printed map of a crisis: its zones and shelters, never a person's address."""

from collections.abc import Iterable
from dataclasses import replace
from datetime import datetime

from django.utils.translation import gettext as _

from boucle.before.plans.printing import annexes
from boucle.commons.maps.queries import drawing
from boucle.during.crisis.enums import ZoneKind
from boucle.during.crisis.group.queries import list_commune_crises
from boucle.during.crisis.models import Room, Shelter, Zone
from boucle.during.crisis.queries import is_exercise
from boucle.foundation.documents.blocks import Part
from boucle.foundation.lifecycle.enums import State

PUBLIC_STATES = (State.PUBLISHED, State.ARCHIVED)


def list_public_parts(room: Room, at: datetime) -> list[Part]:
    """Map what was in force and announced to the public at that time."""
    ids = [room.pk, *(each.pk for each in list_commune_crises(room.situation))]
    zones = Zone.objects.filter(room__in=ids, created_at__lte=at).exclude(ended_at__lte=at)
    shelters = Shelter.objects.filter(room__in=ids, opened_at__lte=at).exclude(closed_at__lte=at)
    if is_exercise(room):  # nothing is announced, but an outage may still show a real sensitive site
        return list_parts(room, zones.exclude(kind=ZoneKind.OUTAGE), shelters)
    zones = zones.filter(notice__contribution__state__in=PUBLIC_STATES, notice__contribution__created_at__lte=at)
    return list_parts(room, zones, shelters.filter(fiche__state__in=PUBLIC_STATES))


def list_parts(room: Room, zones: Iterable[Zone], shelters: Iterable[Shelter]) -> list[Part]:
    """Return the map and its legend, or nothing if nothing is located. What cannot be drawn is named above it."""
    areas = []
    places = []
    missing = []
    for zone in zones:
        if zone.geometry:
            areas.append(drawing.Area(zone.title, zone.get_kind_display(), zone.geometry))
        else:
            missing.append(zone.title)
    for shelter in shelters:
        if shelter.lat is not None and shelter.lon is not None:
            places.append((shelter.name, _("Shelter"), (shelter.lat, shelter.lon)))
        else:
            missing.append(shelter.name)
    drawn = drawing.draw_map(room.situation.territory, areas, places) if areas or places else None
    note = _("Not on the map: %(names)s") % {"names": " · ".join(missing)} if missing else ""
    return [replace(annexes.build_map_part(drawn), title=_("Zones and shelters"), facts=note)] if drawn else []
