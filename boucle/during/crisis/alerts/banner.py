"""Orders, alerts and warnings for the banner on every public page, cached until its territory changes."""

from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import NamedTuple

from django.db.models import Exists, OuterRef, Q, QuerySet
from django.utils.translation import gettext as _

from boucle.during.crisis.alerts import display, public_orders, queries
from boucle.during.crisis.enums import CapMessageType, CapSeverity
from boucle.during.crisis.instructions.queries import match_recent
from boucle.during.crisis.models import ExternalAlert, PublicAlert, Zone
from boucle.during.crisis.sources import queries as sources_queries
from boucle.foundation.core import clock
from boucle.foundation.core.counts import exist_together
from boucle.foundation.situations.enums import Nature
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.models import Territory

ALL_CLEAR_PERIOD = timedelta(hours=12)  # a night, so that people read it when they wake up
MAX_RETURNS = 5

Announcement = display.LocalizedAlert | public_orders.LocalizedOrder


@dataclass(frozen=True)
class AllClear:
    text: str
    at: datetime
    language: str = ""  # empty means the language of the page


class SiteContent(NamedTuple):
    has_alerts: bool
    has_warnings: bool
    has_closed_crises: bool
    has_orders: bool


def list_banner_alerts(territory: Territory | None) -> list[Announcement]:
    """Return the orders and alerts in force, gravest first, then the alerts that expired without being lifted."""
    if territory is None or not _has_banner_content(territory):
        return []
    alerts = [each for each in _list_shown(territory) if queries.is_shown(each)]
    return public_orders.merge(territory, list_orders(territory), alerts)


def list_orders(territory: Territory) -> list[public_orders.PublicOrder]:
    has_orders = _check_site_content(territories_queries.find_group(territory)).has_orders
    return public_orders.list_orders(territory) if has_orders else []


def list_returns(territory: Territory) -> list[AllClear]:
    """Return the recent ends of orders, without the streets that another order still holds."""
    returns = public_orders.list_returns(territory, list_orders(territory))
    if returns and any(map(_empties_commune, list_banner_alerts(territory))):
        return []
    latest = {each.text: each.at for each in reversed(returns) if each.names}
    return [AllClear(text, at) for text, at in reversed(latest.items())][:MAX_RETURNS]


def list_current_ends(territory: Territory) -> list[display.LocalizedAlert]:
    """Return the cancellations that have not expired."""
    cancels = (each for each in _list_shown(territory) if each.type == CapMessageType.CANCEL)
    current = (each for each in cancels if each.expires_at > clock.now())
    return [display.LocalizedAlert(each) for each in current if not _is_under_order(each, territory)]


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
    """Return the returns, then the alerts lifted and the crises closed within `ALL_CLEAR_PERIOD`, latest first.

    An all-clear is left out if it contradicts an order or an alert that is still shown.
    """
    if not _has_banner_content(territory):
        return []
    announced = list_banner_alerts(territory)
    shown = [each.alert for each in announced if each.alert]
    found = [
        AllClear(text.headline, cancel.sent_at, text.language)
        for cancel in _list_recent_cancels(territory)
        if cancel.sent_at and not any(each.event == cancel.event and each.pk > cancel.pk for each in shown)
        if not (cancel.zone_id or queries.is_contradicted(cancel, shown) or _is_under_order(cancel, territory))
        for text in [display.LocalizedAlert(cancel).first]
    ]
    found += [
        AllClear(_("End of the crisis: %(name)s") % {"name": each.name}, each.closed_at)
        for each in _list_recently_closed(territory)
        if each.closed_at and not any(other.room_id == each.pk for other in announced)
    ]
    since = clock.now() - ALL_CLEAR_PERIOD
    latest = {each.text: each for each in sorted(found, key=lambda each: each.at) if each.at > since}
    return [*list_returns(territory), *sorted(latest.values(), key=lambda each: each.at, reverse=True)]


def _empties_commune(announcement: Announcement) -> bool:
    """An alert that tells whole communes to leave has no zone."""
    if not isinstance(announcement, display.LocalizedAlert):
        return False
    return announcement.is_evacuation and not announcement.is_partial


def _is_under_order(cancel: PublicAlert, territory: Territory) -> bool:
    """Return whether an order still holds part of the area whose alert was lifted."""
    orders = list_orders(territory)
    own = [each for each in orders if public_orders.is_about(cancel, each)]
    return any(each.overlaps(other) for each in own for other in orders if other.zone.ended_at is None)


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
    closed = Situation.objects.filter(closed_at__gt=since)
    return SiteContent(*exist_together([alerts, warnings, closed, Zone.objects.filter(match_recent())]))


@territories_queries.cache_by_revision
def _get_warnings(place: Territory) -> tuple[ExternalAlert, ...]:
    return tuple(each for each in sources_queries.list_warnings(place) if each.severity != CapSeverity.MINOR)
