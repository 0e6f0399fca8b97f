"""Save a search as an email alert, record the new contributions that match it (its hits), and purge old hits."""

from collections.abc import Sequence
from datetime import timedelta

from django.db import transaction
from django.db.models import Q

from boucle.commons.search import engine
from boucle.commons.search.fulltext import vocabulary
from boucle.commons.search.global_search.alerts import (
    NewContribution,
    build_alert_filter,
    build_new_contribution,
    list_candidate_alerts,
)
from boucle.commons.search.global_search.filters import GlobalFilter
from boucle.commons.search.indexing.actions import update
from boucle.commons.search.models import Alert, AlertHit, AlertKey
from boucle.foundation.core import clock
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.lifecycle.models import Contribution, Transition
from boucle.foundation.messages import actions as messages_actions
from boucle.foundation.messages.enums import Frequency
from boucle.foundation.messages.models import Subscription
from boucle.foundation.situations.enums import PUBLIC_NATURES

HIT_RETENTION = timedelta(days=90)  # after this, a fiche that is published again triggers a new alert


@transaction.atomic
def save_search(*, search_filter: GlobalFilter, email: str, rhythm: Frequency, language: str) -> Subscription | None:
    """Create an unconfirmed subscription and its alert. Return None if the email address has too many already."""
    alert_filter = build_alert_filter(search_filter)
    subscription = messages_actions.subscribe(
        email=email,
        territory=alert_filter.territory,
        theme=alert_filter.theme,
        search=alert_filter.to_query() or "?",
        rhythm=rhythm,
        language=language,
    )
    if subscription is not None:
        _create_alert(subscription, alert_filter)
    return subscription


def _create_alert(subscription: Subscription, search_filter: GlobalFilter) -> Alert:
    words = vocabulary.expand_alert_query(search_filter.q)
    lat, lon = search_filter.point if search_filter.point and search_filter.distance else (None, None)
    alert = Alert.objects.create(
        subscription=subscription,
        kind=search_filter.kind,
        phase=search_filter.phase,
        theme=search_filter.theme,
        situation=search_filter.situation,
        lat=lat,
        lon=lon,
        kilometres=search_filter.distance if lat is not None else None,
        words=words,
    )
    place = search_filter.search_territory.pk
    keys = [AlertKey(stem=stem, territory_id=place, alert=alert) for stem in (words[0] if words else [""])]
    AlertKey.objects.bulk_create(keys)
    return alert


@transaction.atomic
def match_alerts(*, transition: Transition) -> int:
    """Record a hit for each alert that a new publication matches, and return the count. Exercises never match."""
    if not Alert.objects.exists():  # skip the indexing work below
        return 0
    contribution = next(update.iter_published([transition.contribution_id], [transition.contribution.kind]), None)
    if contribution is None or contribution.nature not in PUBLIC_NATURES:
        return 0
    new = build_new_contribution(contribution)
    alerts = [alert for alert in list_candidate_alerts(new, transition.at) if _matches_alert(alert, new)]
    AlertHit.objects.bulk_create(
        [AlertHit(alert=alert, contribution=contribution) for alert in alerts], ignore_conflicts=True
    )
    return len(alerts)


def _matches_alert(alert: Alert, new: NewContribution) -> bool:
    """Return whether the contribution has all of the alert's words and lies within the alert's radius."""
    return engine.matches_all(alert.words, new.stems) and _is_near_alert(alert, new.tile)


def _is_near_alert(alert: Alert, tile: int) -> bool:
    if alert.lat is None or alert.lon is None or alert.kilometres is None or tile == engine.NO_TILE:
        return True
    return engine.Circle((alert.lat, alert.lon), alert.kilometres * 1000).contains(tile)


@transaction.atomic
def mark_hits_notified(subscription: Subscription, contributions: Sequence[Contribution]) -> None:
    waiting = AlertHit.objects.filter(
        alert=subscription.pk, contribution__in=[contribution.pk for contribution in contributions]
    )
    waiting.update(notified_at=clock.now())


def purge_alert_hits() -> int:
    old = clock.now() - HIT_RETENTION
    gone = Q(notified_at__isnull=True, contribution__published_at__lt=old) & ~Q(contribution__state=State.PUBLISHED)
    count, _details = AlertHit.objects.filter(Q(notified_at__lt=old) | gone).delete()
    return count
