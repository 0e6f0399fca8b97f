"""Saved searches, matched against each contribution when it is published.

Searches are never re-run: a new contribution looks up candidate alerts by its territories and stems, so the cost
depends on its length and not on the number of alerts.
"""

from collections.abc import Collection, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta

from django.db import transaction
from django.db.models import Q
from django.http import Http404, HttpRequest, HttpResponse, HttpResponseBase, QueryDict
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils import translation
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods

from boucle.commons.search import engine
from boucle.commons.search.enums import Sort
from boucle.commons.search.fulltext import vocabulary
from boucle.commons.search.global_search import filters
from boucle.commons.search.global_search.filters import PHASE_FILTER, GlobalFilter
from boucle.commons.search.indexing.actions import update
from boucle.commons.search.indexing.actions.update import IndexLookup
from boucle.commons.search.models import Alert, AlertHit, AlertKey
from boucle.foundation.core import clock, page_cache
from boucle.foundation.lifecycle import registry
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.lifecycle.models import Contribution, Transition
from boucle.foundation.messages import actions as messages_actions
from boucle.foundation.messages import rules
from boucle.foundation.messages.enums import Frequency
from boucle.foundation.messages.forms import BaseSubscriptionForm
from boucle.foundation.messages.models import Subscription
from boucle.foundation.situations.enums import PUBLIC_NATURES, Phase
from boucle.foundation.situations.views import layout

PHASES = tuple(Phase.values)
HIT_RETENTION = timedelta(days=90)  # after this, a republished fiche is notified again


@require_http_methods(["GET", "HEAD", "POST"])
def follow_search(request: HttpRequest, slug: str) -> HttpResponseBase:
    """Subscribe to a search by email.

    The response does not reveal whether the address is known. Exercises cannot be followed.
    """
    place = layout.get_open_territory_or_404(slug)
    requested, _warnings = filters.parse_global_filter(request.GET, place)
    search_filter = _build_alert_filter(requested)
    if search_filter.situation is not None and search_filter.situation.nature not in PUBLIC_NATURES:
        raise Http404
    layout.set_nearest_page_context(request, place)
    form = BaseSubscriptionForm(request.POST if request.method == "POST" else None)
    if form.is_bound and form.is_valid():
        if not rules.consume_rate_limit(request):
            form.add_error(None, _("Too many requests came from your network this hour. Try again later."))
        else:
            _save_search_from_form(form, search_filter)
            return redirect("messages:asked", slug=slug)
    return page_cache.mark_private(_render_follow_form(request, form, search_filter, requested))


def _render_follow_form(
    request: HttpRequest, form: BaseSubscriptionForm, search_filter: GlobalFilter, requested: GlobalFilter
) -> HttpResponse:
    back = reverse("search:everywhere", args=[search_filter.territory.slug])
    context = {
        "form": form,
        "asked": search_filter,
        "what": _describe_search(search_filter),
        "has_dates": bool(requested.first or requested.last),
        "back": back + (search_filter.to_query() if search_filter.is_narrowed else ""),
        "feed": back + search_filter.to_query(format="atom"),
    }
    return render(request, "search/follow.html", context, status=422 if form.errors else 200)


def _build_alert_filter(search_filter: GlobalFilter) -> GlobalFilter:
    """Drop the dates, sort and cursor: an alert is about future publications."""
    default_sort = Sort.RELEVANCE if search_filter.q else Sort.FRESHNESS
    return search_filter.changed(first=None, last=None, sort=default_sort, is_sort_chosen=False, view="", after=None)


def _save_search_from_form(form: BaseSubscriptionForm, search_filter: GlobalFilter) -> None:
    """Silently discard submissions that fill the honeypot."""
    if form.cleaned_data["website"]:
        return
    save_search(
        search_filter=search_filter,
        email=form.cleaned_data["email"],
        rhythm=Frequency(form.cleaned_data["rhythm"]),
        language=(translation.get_language() or "fr")[:2],
    )


@transaction.atomic
def save_search(*, search_filter: GlobalFilter, email: str, rhythm: Frequency, language: str) -> Subscription | None:
    """Create an unconfirmed subscription and its alert; None if the address is rate-limited."""
    alert_filter = _build_alert_filter(search_filter)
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
    """Store the search, keyed by the stems of its rarest word."""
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
    place = search_filter.narrowest.pk
    keys = [AlertKey(stem=stem, territory_id=place, alert=alert) for stem in (words[0] if words else [""])]
    AlertKey.objects.bulk_create(keys)
    return alert


def describe_alert(subscription: Subscription) -> str:
    """Describe a saved search in the active language."""
    query = QueryDict(subscription.search.removeprefix("?"))
    search_filter, _warnings = filters.parse_global_filter(query, subscription.territory)
    return _describe_search(search_filter)


def _describe_search(search_filter: GlobalFilter) -> str:
    """For example `« fontaine », Boire, autour de Bron (5 km)`; the territory is left out."""
    parts = [_("“%(words)s”") % {"words": search_filter.q}] if search_filter.q else []
    parts += [str(registry.get_kind(search_filter.kind).plural)] if search_filter.kind else []
    parts += [search_filter.theme.name] if search_filter.theme else []
    parts += [str(Phase(search_filter.phase).label)] if search_filter.phase else []
    parts += [search_filter.situation.name] if search_filter.situation else []
    parts += [_describe_place(search_filter)] if search_filter.ou and search_filter.place else []
    return ", ".join(parts) or _("all that is new")


def _describe_place(search_filter: GlobalFilter) -> str:
    assert search_filter.place is not None, "asked for where a place is known"
    if search_filter.point is None or search_filter.distance is None:
        return search_filter.place.name
    return _("around %(place)s (%(distance)s km)") % {
        "place": search_filter.place.name,
        "distance": search_filter.distance,
    }


def build_alert_url(subscription: Subscription) -> str:
    query = subscription.search.removesuffix("?") if subscription.search == "?" else subscription.search
    return reverse("search:everywhere", args=[subscription.territory.slug]) + query


@dataclass(frozen=True)
class NewContribution:
    """What alerts need to know about a newly published contribution."""

    kind: str
    situation_id: int | None
    territories: Collection[int]  # its own and the enclosing ones
    themes: Collection[int]  # its own and its ancestors
    phases: Collection[str]
    stems: Collection[str]
    tile: int


@transaction.atomic
def match_alerts(*, transition: Transition) -> int:
    """Record a hit for each alert that a new publication matches; return the count. Exercises never match."""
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
    """Return the contribution's crisis phases: its own if its kind has a phase filter, else its kind's."""
    kind = registry.get_kind(contribution.kind)
    narrow = kind.filters.get(PHASE_FILTER)
    all_phases = frozenset(PHASES)
    if narrow is not None:
        own = Contribution.objects.filter(pk=contribution.pk)
        return frozenset(phase for phase in all_phases if narrow(own, phase).exists())
    return frozenset([kind.phase]) if kind.phase else all_phases


def list_candidate_alerts(new: NewContribution, at: datetime) -> list[Alert]:
    """Return the alerts confirmed by `at` that match its kind, phase, theme, situation, territory and key stem."""
    keys = AlertKey.objects.filter(stem__in=["", *sorted(new.stems)], territory_id__in=list(new.territories))
    alerts = Alert.objects.filter(kind__in=["", new.kind], phase__in=["", *sorted(new.phases)])
    alerts = alerts.filter(Q(theme__isnull=True) | Q(theme__in=list(new.themes)))
    alerts = alerts.filter(Q(situation__isnull=True) | Q(situation=new.situation_id))
    return list(alerts.filter(subscription__confirmed_at__lte=at, pk__in=keys.order_by().values("alert")))


def _matches_alert(alert: Alert, new: NewContribution) -> bool:
    """Check what the candidate query could not: every word, and the circle."""
    return engine.matches_all(alert.words, new.stems) and _is_near_alert(alert, new.tile)


def _is_near_alert(alert: Alert, tile: int) -> bool:
    """An unlocated contribution matches anywhere in the territory."""
    if alert.lat is None or alert.lon is None or alert.kilometres is None or tile == engine.NO_TILE:
        return True
    return engine.Circle((alert.lat, alert.lon), alert.kilometres * 1000).contains(tile)


def list_pending_hits(subscription: Subscription, until: datetime, limit: int) -> list[Contribution]:
    """Return the matching contributions not yet notified and still public, newest first."""
    contributions = Contribution.objects.filter(
        alert_hits__alert=subscription.pk,
        alert_hits__told_at__isnull=True,
        state=State.PUBLISHED,
        nature__in=PUBLIC_NATURES,
        published_at__lte=until,
    )
    return list(contributions.select_related("territory", "theme").order_by("-published_at", "-id")[:limit])


@transaction.atomic
def mark_hits_notified(subscription: Subscription, contributions: Sequence[Contribution]) -> None:
    waiting = AlertHit.objects.filter(
        alert=subscription.pk, contribution__in=[contribution.pk for contribution in contributions]
    )
    waiting.update(told_at=clock.now())


def purge_alert_hits() -> int:
    """Delete old notified hits, and old pending ones that are no longer published; return the count."""
    old = clock.now() - HIT_RETENTION
    gone = Q(told_at__isnull=True, contribution__published_at__lt=old) & ~Q(contribution__state=State.PUBLISHED)
    count, _details = AlertHit.objects.filter(Q(told_at__lt=old) | gone).delete()
    return count
