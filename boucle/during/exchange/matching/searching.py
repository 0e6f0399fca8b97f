"""Which offers fit a need, with the reason for each."""

from dataclasses import dataclass

import numpy as np
from django.db.models import Count, Exists, F, OuterRef, Q, QuerySet

from boucle.during.exchange.deciding.queries import find_least_trust
from boucle.during.exchange.engine import pairing
from boucle.during.exchange.enums import RUNNING, Standing, Trust
from boucle.during.exchange.matching import people
from boucle.during.exchange.models import Match, Need, Offer
from boucle.foundation.core import clock
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.situations import queries as situations

PROPOSED = 5
WIDTHS = (0.02, 0.08, 0.4)  # degrees around a need that are looked at, one after the other, until there are enough
MOST = 3000  # offers that are compared


@dataclass(frozen=True)
class Candidate:
    offer: Offer
    kilometres: float
    suits: bool  # a moment of both


def select_free(need: Need) -> QuerySet[Offer]:
    """Offers that are open today, of people who can still help somebody."""
    is_open = Q(contribution__state__in=(State.PROPOSED, State.PUBLISHED))
    if situation := need.contribution.situation_id:  # closing it archives its offers, but leaves its needs open
        is_open |= Q(contribution__state=State.ARCHIVED, contribution__situation=situation)
    helping = Count("matches", filter=Q(matches__standing__in=RUNNING), distinct=True)
    offers = Offer.objects.filter(
        Exists(Contact.objects.filter(contribution=OuterRef("pk"))),  # not yet purged
        Q(rests_until=None) | Q(rests_until__lte=clock.today()),
        is_open,
        is_enough=False,
        suspended_at=None,
    )
    return offers.annotate(helping=helping).filter(people__gt=F("helping"))


def is_free(offer: Offer, need: Need) -> bool:
    return select_free(need).filter(pk=offer.pk).exists()


def select_fitting(need: Need) -> QuerySet[Offer]:
    """Of the need's theme, by people who can still help somebody and were not asked for it before."""
    row = need.contribution
    themes = situations.theme_and_descendants_ids(row.theme_id) if row.theme_id else []
    has_theme = Q(themes__in=themes) | Q(contribution__theme__in=themes) if themes else Q()
    # A volunteer who said yes may be asked again if the requester could not be reached in time.
    is_reusable = Q(standing=Standing.DONE) | Q(helper_agrees=True, needy_agrees=None, agreed_at=None)
    tried = Match.objects.filter(need=need).exclude(is_reusable)
    return (
        select_free(need)
        .filter(
            has_theme,
            contribution__nature=row.nature,
        )
        .exclude(pk__in=tried.values("offer"))
        .exclude(pk__in=people.list_apart(need))
        .select_related("contribution__territory")
        .distinct()
    )


def find_candidates(need: Need) -> list[Candidate]:
    """The best offers, the best first: near, at a moment that suits, not always the same people."""
    return find_nearest(need, select_fitting(need).filter(trust__gte=find_least_trust(need)))


def find_strangers(need: Need) -> list[Candidate]:
    """Those who would fit, if somebody knew them well enough for what the need is about."""
    least = find_least_trust(need)
    return find_nearest(need, select_fitting(need).filter(trust__lt=least)) if least else []


def find_nearest(need: Need, fitting: QuerySet[Offer]) -> list[Candidate]:
    """Looked for around the need, wider and wider until five come from far enough to reach it."""
    row = need.contribution
    if row.lat is None or row.lon is None:
        return []
    found: list[Candidate] = []
    for width in WIDTHS:
        box = {
            "contribution__lat__range": (row.lat - width, row.lat + width),
            "contribution__lon__range": (row.lon - width * 1.5, row.lon + width * 1.5),
        }
        offers = list(fitting.filter(**box)[:MOST])
        found = rank_candidates(need, offers) if offers else []
        if len(found) >= PROPOSED:
            break
    return found


def rank_candidates(need: Need, offers: list[Offer]) -> list[Candidate]:
    asked, given = read_need(need), read_offers(offers)
    best = pairing.rank_offers(asked, given, PROPOSED).offer
    distances = pairing.measure_distances(asked, given, np.zeros_like(best), best)
    return [
        Candidate(offers[at], distance, bool(offers[at].moments & need.moments))
        for at, distance in zip(best.tolist(), distances.tolist(), strict=True)
    ]


def read_need(need: Need) -> pairing.Needs:
    """Without the trust that it asks for: the offers were chosen by it already."""
    row = need.contribution
    waited = (clock.now() - row.created_at).total_seconds() / 86400
    one = (row.lat, row.lon, 1, need.moments, int(Trust.NEW), waited)
    return pairing.Needs(*(np.array([value]) for value in one))


def read_offers(offers: list[Offer]) -> pairing.Offers:
    """Their themes fit already."""
    lines = [
        (
            offer.contribution.lat,
            offer.contribution.lon,
            1,
            offer.moments,
            offer.trust,
            offer.reach,
            offer.people - getattr(offer, "helping", 0),
            getattr(offer, "helping", 0),
            offer.times_asked,
        )
        for offer in offers
    ]
    return pairing.Offers(*(np.array(column) for column in zip(*lines, strict=True)))
