"""What stands above every public page while an alert is in force: found once for each revision of a territory."""

from django.db.models import Exists

from boucle.during.watch.alerts import lists, sayings
from boucle.during.watch.enums import CapMessageType, CapSeverity
from boucle.during.watch.models import OutsideAlert, PublicAlert
from boucle.during.watch.sources import queries as sources
from boucle.foundation.core import clock
from boucle.foundation.territories import queries as territories
from boucle.foundation.territories.models import Territory


def list_shown_alerts(place: Territory | None) -> list[sayings.Reading]:
    """In force now, the newest first; the news that one is over is on the page of alerts."""
    if place is None or not _has_any(place):
        return []
    now = clock.now()
    return [sayings.Reading(alert) for alert in keep_alerts(place) if alert.expires_at > now]


def list_shown_warnings(place: Territory | None) -> list[sources.SaidAlert]:
    """Official warnings in force, the worst first; minor ones are only on the page of alerts."""
    if place is None or not _has_any(place):
        return []
    now = clock.now()
    return [sources.read_alert(each) for each in _get_warnings(place) if each.expires_at and each.expires_at > now]


@territories.keep_by_revision
def _has_any(place: Territory) -> bool:
    """One query for both kinds: on most days every public page needs no more."""
    alerts = lists.list_public(place).filter(expires_at__gt=clock.now())
    return Territory.objects.filter(Exists(alerts) | Exists(sources.select_warnings(place)), pk=place.pk).exists()


@territories.keep_by_revision
def _get_warnings(place: Territory) -> tuple[OutsideAlert, ...]:
    return tuple(each for each in sources.list_warnings(place) if each.severity != CapSeverity.MINOR)


@territories.keep_by_revision
def keep_alerts(place: Territory) -> tuple[PublicAlert, ...]:
    """Sending, updating and ending an alert move the revision."""
    return tuple(alert for alert in lists.list_going_on(place) if alert.type != CapMessageType.CANCEL)
