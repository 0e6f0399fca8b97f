"""Find what has changed on the ground since an alert was written: a road has reopened, or a shelter has closed."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import datetime

from django.db.models import Q
from django.utils.translation import gettext as _

from boucle.during.crisis.alerts import named_shelters, queries
from boucle.during.crisis.enums import CapMessageType, Topic, ZoneKind
from boucle.during.crisis.geometry import shapes
from boucle.during.crisis.models import Notice, PublicAlert, Shelter, Zone
from boucle.foundation.core import clock, formatting
from boucle.foundation.situations.enums import PUBLIC_NATURES
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.addresses import street_lines, tokens
from boucle.foundation.territories.addresses.values import Stretch
from boucle.foundation.territories.models import Territory

SHELTER, FULL_SHELTER, EVACUATED_SHELTER = "shelter", "full shelter", "evacuated shelter"
CONFINED_SHELTER = "confined shelter"


@dataclass(frozen=True)
class PlaceChange:
    kind: str  # a ZoneKind, or one of the four above
    name: str
    at: datetime
    instead: str = ""  # a shelter that has room

    def __str__(self) -> str:
        template = {
            SHELTER: _("Since %(day)s at %(time)s, this shelter is closed: %(name)s."),
            FULL_SHELTER: _("This shelter is now full: %(name)s."),
            EVACUATED_SHELTER: _("This shelter is being evacuated: %(name)s. Do not go there."),
            CONFINED_SHELTER: _("Do not go to this shelter: %(name)s. If you are there, stay indoors."),
            ZoneKind.ROAD: _("Since %(day)s at %(time)s, this road is open again: %(name)s."),
            ZoneKind.FLOOD: _("Since %(day)s at %(time)s, this zone is no longer reported as flooded: %(name)s."),
            ZoneKind.EVACUATED: _("Since %(day)s at %(time)s, the evacuation of this zone has ended: %(name)s."),
        }[self.kind]
        day = formatting.format_compact_date(self.at)
        time = formatting.format_compact_time(self.at)
        change = template % {"day": day, "time": time, "name": self.name}
        instead = _("If you must leave, this shelter is open: %(shelter)s.")  # the alert may say to stay indoors
        return f"{change} {instead % {'shelter': self.instead}}" if self.instead else change


def list_changes(alert: PublicAlert, steps: Sequence[str] = ()) -> list[PlaceChange]:
    """Return the changes to show next to a published alert, whose own text cannot be edited.

    They name one shelter to go to instead, unless the `steps` shown beside them already do.
    """
    if alert.type == CapMessageType.CANCEL or not getattr(alert, "may_be_outdated", True):  # set by `list_shown`
        return []
    territory = alert.room.situation.territory
    found = [each for each in _get_changes(territory, alert) if each.at <= clock.now()]
    if shelters := [at for at, each in enumerate(found) if each.kind not in ZoneKind.values]:
        found[shelters[-1]] = replace(found[shelters[-1]], instead=named_shelters.find_replacement(territory, steps))
    return found


def list_named_places(alert: PublicAlert, zone: Zone) -> list[str]:
    """Return the zone's streets that the alert names, or the zone's own name if the alert is about that zone."""
    where = zone.title.partition(":")[2].strip()
    if streets := [each.label for each in zone.list_stretches() if _concerns(alert, each)]:
        return streets
    drawing = shapes.load_shape(zone.geometry) if zone.is_drawn and zone.geometry else None
    is_same_area = drawing is not None and alert.polygon == shapes.format_alert_polygon(drawing)
    return [where] if is_same_area or _is_named(alert, where) else []


def _name_unavailability(shelter: Shelter) -> str:
    if shelter.closed_at:
        return SHELTER
    if shelter.is_evacuated:
        return EVACUATED_SHELTER
    return CONFINED_SHELTER if shelter.is_confined else FULL_SHELTER


@territories_queries.cache_by_revision
def _get_changes(territory: Territory, alert: PublicAlert) -> tuple[PlaceChange, ...]:
    shelters = [
        PlaceChange(
            _name_unavailability(each),
            each.name,
            each.closed_at or each.opened_at,
        )
        for each in named_shelters.list_unavailable(alert)
    ]
    closures = [*_list_zone_closures(territory, alert), *_list_road_notices(territory, alert)]
    in_force = {(kind, _build_key(name)) for kind, name, end in closures if end is None or end > clock.now()}
    ended = {
        (kind, _build_key(name)): PlaceChange(kind, name, end)
        for kind, name, end in closures
        if end is not None and (kind, _build_key(name)) not in in_force
    }
    return tuple(sorted([*shelters, *ended.values()], key=lambda each: each.at))


def _list_zone_closures(territory: Territory, alert: PublicAlert) -> list[tuple[str, str, datetime | None]]:
    """Return (zone kind, place name, end time) for each place that the alert names and that lies in a zone."""
    zones = Zone.objects.filter(
        Q(ended_at=None) | Q(ended_at__gte=_get_first_written_at(alert)),
        territories_queries.match_within([territory.pk], "room__situation__territory"),
        room__situation__nature__in=PUBLIC_NATURES,
    ).filter(kind__in=(ZoneKind.ROAD, ZoneKind.FLOOD, ZoneKind.EVACUATED))
    return [(zone.kind, name, zone.ended_at) for zone in zones for name in list_named_places(alert, zone)]


def _list_road_notices(territory: Territory, alert: PublicAlert) -> list[tuple[str, str, datetime | None]]:
    """Return (kind, street, end time) for each road closure that the alert names and that has no zone on the map.

    Such a closure exists only as a public notice, which staff published after verifying residents' reports.
    """
    notices = Notice.objects.filter(
        Q(pk__in=Notice.objects.published().values("pk")) | Q(until__range=(_get_first_written_at(alert), clock.now())),
        territories_queries.match_within([territory.pk], "contribution__territory"),
        topic=Topic.ROAD,
        is_denial=False,
        signal__isnull=False,
        contribution__nature__in=PUBLIC_NATURES,
    )
    rows = notices.values_list("contribution__address", "until")
    return [(ZoneKind.ROAD, name, end) for name, end in rows if _is_named(alert, street_lines.cut_qualifiers(name))]


def _get_first_written_at(alert: PublicAlert) -> datetime:
    """Return when the alert's first version was written. Later versions usually repeat its text."""
    return queries.find_first_version(alert).written_at


def _concerns(alert: PublicAlert, stretch: Stretch) -> bool:
    """An alert for one side of a street names that street, and yet says nothing of the other side."""
    own = [each for each in alert.list_stretches() if each.street_key == stretch.street_key]
    return any(map(stretch.overlaps, own)) if own else _is_named(alert, stretch.street)


def _build_key(name: str) -> str:
    return tokens.build_street_key(street_lines.cut_qualifiers(name))


def _is_named(alert: PublicAlert, name: str) -> bool:
    words = named_shelters.normalize(name)
    return bool(words.strip()) and words in named_shelters.build_search_text(alert)
