"""Describe saved searches (alerts), and find those that a newly published contribution may match.

A saved search is never run again. Instead, each new contribution looks up the alerts that share its territories and
stems. The cost therefore does not grow with the number of alerts.
"""

from collections.abc import Collection
from dataclasses import dataclass
from datetime import datetime

from django.db.models import Q
from django.http import QueryDict
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.commons.search.enums import Sort
from boucle.commons.search.global_search import filters
from boucle.commons.search.global_search.filters import PHASE_FILTER, GlobalFilter
from boucle.commons.search.indexing.actions import update
from boucle.commons.search.indexing.actions.update import IndexLookup
from boucle.commons.search.models import Alert, AlertKey
from boucle.foundation.lifecycle import registry
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.messages.models import Subscription
from boucle.foundation.situations.enums import PUBLIC_NATURES, Phase

PHASES = tuple(Phase.values)


def build_alert_filter(search_filter: GlobalFilter) -> GlobalFilter:
    """Return the filter without its dates, sort and cursor, since an alert is about future publications."""
    default_sort = Sort.RELEVANCE if search_filter.q else Sort.FRESHNESS
    return search_filter.changed(first=None, last=None, sort=default_sort, is_sort_chosen=False, view="", after=None)


def describe_alert(subscription: Subscription) -> str:
    query = QueryDict(subscription.search.removeprefix("?"))
    search_filter, _warnings = filters.parse_global_filter(query, subscription.territory)
    return describe_search(search_filter)


def describe_search(search_filter: GlobalFilter) -> str:
    parts = [_("“%(words)s”") % {"words": search_filter.q}] if search_filter.q else []
    parts += [str(registry.get_kind(search_filter.kind).plural)] if search_filter.kind else []
    parts += [search_filter.theme.name] if search_filter.theme else []
    parts += [str(Phase(search_filter.phase).label)] if search_filter.phase else []
    parts += [search_filter.situation.name] if search_filter.situation else []
    parts += [_describe_place(search_filter)] if search_filter.ou and search_filter.place else []
    return ", ".join(parts) or _("everything new")


def _describe_place(search_filter: GlobalFilter) -> str:
    assert search_filter.place is not None, "asked for where a place is known"
    if search_filter.point is None or search_filter.distance is None:
        return search_filter.place.name
    return _("around %(place)s (%(distance)s km)") % {
        "place": search_filter.place.name,
        "distance": search_filter.distance,
    }


def build_alert_url(subscription: Subscription) -> str:
    query = "" if subscription.search == "?" else subscription.search
    return reverse("search:global", args=[subscription.territory.slug]) + query


@dataclass(frozen=True)
class NewContribution:
    kind: str
    situation_id: int | None
    territories: Collection[int]  # the contribution's territory and its ancestors
    themes: Collection[int]  # the contribution's theme and its ancestors
    phases: Collection[str]
    stems: Collection[str]
    tile: int


def build_new_contribution(contribution: Contribution) -> NewContribution:
    lookup = IndexLookup()
    lookup.load([contribution])
    document = update.build_document(contribution, lookup)
    return NewContribution(
        kind=contribution.kind,
        situation_id=contribution.situation_id,
        territories=lookup.outward[contribution.territory_id],
        themes=lookup.list_theme_ids(contribution.theme_id),
        phases=_compute_phases(contribution),
        stems=frozenset(f"{document.title} {document.body} {document.names}".split()),
        tile=document.tile,
    )


def _compute_phases(contribution: Contribution) -> frozenset[str]:
    """Return the crisis phases (before, during, after) that a contribution applies to.

    Some kinds store a phase on each contribution, and offer a filter on it. Other kinds have a single fixed phase. A
    kind with neither applies to every phase.
    """
    kind = registry.get_kind(contribution.kind)
    phase_filter = kind.filters.get(PHASE_FILTER)
    all_phases = frozenset(PHASES)
    if phase_filter is not None:
        own = Contribution.objects.filter(pk=contribution.pk)
        return frozenset(phase for phase in all_phases if phase_filter(own, phase).exists())
    return frozenset([kind.phase]) if kind.phase else all_phases


def list_candidate_alerts(new: NewContribution, at: datetime) -> list[Alert]:
    """Return the alerts that may match a new contribution. Only alerts confirmed by the time `at` are included."""
    keys = AlertKey.objects.filter(stem__in=["", *sorted(new.stems)], territory_id__in=list(new.territories))
    alerts = Alert.objects.filter(kind__in=["", new.kind], phase__in=["", *sorted(new.phases)])
    alerts = alerts.filter(Q(theme__isnull=True) | Q(theme__in=list(new.themes)))
    alerts = alerts.filter(Q(situation__isnull=True) | Q(situation=new.situation_id))
    return list(alerts.filter(subscription__confirmed_at__lte=at, pk__in=keys.order_by().values("alert")))


def list_pending_hits(subscription: Subscription, until: datetime, limit: int) -> list[Contribution]:
    """Return the contributions that matched the subscription's saved search and have not been emailed yet."""
    contributions = Contribution.objects.filter(
        alert_hits__alert=subscription.pk,
        alert_hits__notified_at__isnull=True,
        state=State.PUBLISHED,
        nature__in=PUBLIC_NATURES,
        published_at__lte=until,
    )
    return list(contributions.select_related("territory", "theme").order_by("-published_at", "-id")[:limit])
