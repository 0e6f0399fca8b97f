"""Alerts and warnings for the banner on every public page, cached until the territory's public data changes."""

from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import NamedTuple

from django.db.models import Exists, OuterRef, Q, QuerySet
from django.utils.translation import gettext as _

from boucle.during.crisis.alerts import display, evacuations, queries
from boucle.during.crisis.enums import CapMessageType, CapSeverity
from boucle.during.crisis.models import ExternalAlert, PublicAlert, Zone
from boucle.during.crisis.sources import queries as sources_queries
from boucle.foundation.core import clock
from boucle.foundation.core.counts import exist_together
from boucle.foundation.situations.enums import Nature
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.models import Territory

ALL_CLEAR_PERIOD = timedelta(hours=12)  # a night, so that people read it when they wake up


@dataclass(frozen=True)
class AllClear:
    text: str
    at: datetime
    language: str = ""  # empty means the language of the page


class SiteContent(NamedTuple):
    has_alerts: bool
    has_warnings: bool
    has_closed_crises: bool


def list_banner_alerts(territory: Territory | None) -> list[display.LocalizedAlert]:
    """Return the alerts in force, then those that expired without being renewed or lifted."""
    if territory is None or not _has_banner_content(territory):
        return []
    return [display.localize_for_public(alert) for alert in _list_shown(territory) if queries.is_shown(alert)]


def list_current_ends(territory: Territory) -> list[display.LocalizedAlert]:
    """Return the cancellations that have not expired."""
    cancels = (each for each in _list_shown(territory) if each.type == CapMessageType.CANCEL)
    return [display.LocalizedAlert(each) for each in cancels if each.expires_at > clock.now()]


def list_unannounced_evacuations(territory: Territory, alerts: list[display.LocalizedAlert]) -> list[str]:
    """Return the names of the evacuated zones that no alert orders to leave, and that the first does not leave out."""
    shown = [each.alert for each in alerts]
    zones = (zone for zone in evacuations.list_public_zones(territory) if not _is_announced(zone))
    names = []
    for zone in zones:
        area = evacuations.describe_zone(zone)
        owner = zone.room.situation.territory
        if not any(area in each.exclusions for each in shown[:1]):
            names.append(area["name"] if owner == territory else f"{area['name']} ({owner.name})")
    return names


def list_banner_warnings(territory: Territory | None) -> list[sources_queries.LocalizedAlert]:
    """Return the official warnings in force, most severe first. Minor ones appear only on the alerts page."""
    if territory is None or not _check_site_content(territories_queries.find_group(territory)).has_warnings:
        return []
    now = clock.now()
    return [
        sources_queries.localize_alert(each)
        for each in _get_warnings(territory)
        if each.expires_at and each.expires_at > now
    ]


def list_all_clears(territory: Territory) -> list[AllClear]:
    """Return the alerts lifted and the crises closed within `ALL_CLEAR_PERIOD`, latest first.

    An all-clear is left out if it contradicts an alert that is still shown.
    """
    if not _has_banner_content(territory):
        return []
    shown = [each.alert for each in list_banner_alerts(territory)]
    found = [
        AllClear(text.headline, cancel.sent_at, text.language)
        for cancel in _list_recent_cancels(territory)
        if cancel.sent_at and not any(each.event == cancel.event and each.pk > cancel.pk for each in shown)
        if not queries.is_contradicted(cancel, shown)
        for text in [display.LocalizedAlert(cancel).first]
    ]
    found += [
        AllClear(_("End of the crisis: %(name)s") % {"name": each.name}, each.closed_at)
        for each in _list_recently_closed(territory)
        if each.closed_at and not any(alert.room_id == each.pk for alert in shown)
    ]
    since = clock.now() - ALL_CLEAR_PERIOD
    latest = {each.text: each for each in sorted(found, key=lambda each: each.at) if each.at > since}
    return sorted(latest.values(), key=lambda each: each.at, reverse=True)


def _is_announced(zone: Zone) -> bool:
    """A group's zone may be announced by an alert that only one of its communes gets."""
    alerts = list_banner_alerts(zone.room.situation.territory)
    return evacuations.is_announced(zone, [each.alert for each in alerts])


def _get_alert_area(alert: PublicAlert) -> list[int]:
    return [each.pk for each in alert.communes.all()] or [alert.room.situation.territory_id]


def _get_situation_area(situation: Situation) -> list[int]:
    return [each.pk for each in situation.communes.all()] or [situation.territory_id]


@territories_queries.cache_by_group(_get_alert_area)
def _list_shown(place: Territory) -> list[PublicAlert]:
    return queries.list_shown(place)


@territories_queries.cache_by_group(_get_alert_area)
def _list_recent_cancels(place: Territory) -> QuerySet[PublicAlert]:
    since = clock.now() - ALL_CLEAR_PERIOD
    return queries.select_public(place).filter(type=CapMessageType.CANCEL, sent_at__gt=since)


@territories_queries.cache_by_group(_get_situation_area)
def _list_recently_closed(place: Territory) -> list[Situation]:
    """Leave out a crisis whose territory has a running one of the same name, or that spared the whole of `place`."""
    namesakes = Situation.objects.running().filter(territory=OuterRef("territory"), name=OuterRef("name"))
    closed = Situation.objects.filter(
        territories_queries.match_overlapping(place.pk),
        Q(communes=None) | Q(communes__in=territories_queries.list_descendant_ids(place)),
        nature=Nature.REAL,
        closed_at__gt=clock.now() - ALL_CLEAR_PERIOD,
    )
    return list(closed.exclude(Exists(namesakes)).distinct().prefetch_related("communes"))


def _has_banner_content(place: Territory) -> bool:
    return any(_check_site_content(territories_queries.find_group(place)))


@territories_queries.cache_by_revision
def _check_site_content(group: Territory) -> SiteContent:
    """Look at the whole site: this query is far quicker to build than the territory's, and a false yes is harmless."""
    since = clock.now() - ALL_CLEAR_PERIOD
    is_recent = Q(expires_at__gt=since) | Q(sent_at__gt=since) | Q(room__situation__closed_at=None)
    alerts = PublicAlert.objects.filter(is_recent, sent_at__isnull=False)
    warnings = ExternalAlert.objects.filter(is_here=True, is_over=False)
    return SiteContent(*exist_together([alerts, warnings, Situation.objects.filter(closed_at__gt=since)]))


@territories_queries.cache_by_revision
def _get_warnings(place: Territory) -> tuple[ExternalAlert, ...]:
    return tuple(each for each in sources_queries.list_warnings(place) if each.severity != CapSeverity.MINOR)
