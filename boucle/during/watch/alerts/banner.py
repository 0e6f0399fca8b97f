"""Alerts and warnings for the banner on every public page, cached per territory revision."""

from django.db.models import Exists

from boucle.during.watch.alerts import display, queries
from boucle.during.watch.enums import CapMessageType, CapSeverity
from boucle.during.watch.models import ExternalAlert, PublicAlert
from boucle.during.watch.sources import queries as sources_queries
from boucle.foundation.core import clock
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.models import Territory


def list_banner_alerts(territory: Territory | None) -> list[display.LocalizedAlert]:
    """Return the alerts in force, then the lapsed ones. Cancellations appear only on the alerts page."""
    if territory is None or not _has_alerts_or_warnings(territory):
        return []
    now = clock.now()
    alerts = (each for each in _get_cached_alerts(territory) if each.expires_at > now or queries.is_lapsed(each))
    return [display.localize_for_public(alert) for alert in alerts]


def list_banner_warnings(territory: Territory | None) -> list[sources_queries.LocalizedAlert]:
    """Return the official warnings in force, most severe first. Minor ones appear only on the alerts page."""
    if territory is None or not _has_alerts_or_warnings(territory):
        return []
    now = clock.now()
    return [
        sources_queries.localize_alert(each)
        for each in _get_warnings(territory)
        if each.expires_at and each.expires_at > now
    ]


@territories_queries.cache_by_revision
def _has_alerts_or_warnings(place: Territory) -> bool:
    """Return whether the territory has any alert or official warning, in a single query."""
    alerts = queries.select_public(place).filter(queries.match_shown())
    return Territory.objects.filter(
        Exists(alerts) | Exists(sources_queries.select_warnings(place)), pk=place.pk
    ).exists()


@territories_queries.cache_by_revision
def _get_warnings(place: Territory) -> tuple[ExternalAlert, ...]:
    return tuple(each for each in sources_queries.list_warnings(place) if each.severity != CapSeverity.MINOR)


@territories_queries.cache_by_revision
def _get_cached_alerts(place: Territory) -> tuple[PublicAlert, ...]:
    """Return the alerts from a per-revision cache. Sending, updating or cancelling an alert bumps the revision."""
    return tuple(alert for alert in queries.list_shown(place) if alert.type != CapMessageType.CANCEL)
