"""Find and rank the volunteers' offers that fit a need (a request for help)."""

from dataclasses import dataclass

import numpy as np
from django.db.models import Count, Exists, F, OuterRef, Q, QuerySet

from boucle.during.mutual_aid.engine import pairing
from boucle.during.mutual_aid.enums import ACTIVE_STATUSES, MatchStatus, TrustLevel
from boucle.during.mutual_aid.matching import identity
from boucle.during.mutual_aid.models import Match, Need, Offer
from boucle.during.mutual_aid.policy.queries import get_required_trust, get_safe_trust
from boucle.foundation.core import clock
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.lifecycle.models import Contact, Contribution
from boucle.foundation.situations import queries as situations_queries

MAX_CANDIDATES = 5
SEARCH_RADII_DEGREES = (0.02, 0.08, 0.4)  # tried in turn until there are enough candidates
MAX_OFFERS_COMPARED = 3000
MAX_BLUR_DEGREES = 0.0025  # how far the forms move a position when they round it


@dataclass(frozen=True)
class Candidate:
    offer: Offer
    kilometres: float
    has_common_slot: bool

    @property
    def is_located(self) -> bool:
        return is_located(self.offer.contribution)


def is_located(row: Contribution) -> bool:
    """Return False if the stored position is only the commune's centre, meaning that the address is unknown."""
    pairs = ((row.lat, row.territory.lat), (row.lon, row.territory.lon))
    return any(own is not None and (centre is None or abs(own - centre) > MAX_BLUR_DEGREES) for own, centre in pairs)


def _select_available(need: Need) -> QuerySet[Offer]:
    is_open = Q(contribution__state__in=(State.PROPOSED, State.PUBLISHED))
    # Closing a situation archives its offers, but leaves its needs open.
    if situation := need.contribution.situation_id:
        is_open |= Q(contribution__state=State.ARCHIVED, contribution__situation=situation)
    helping = Count("matches", filter=Q(matches__status__in=ACTIVE_STATUSES), distinct=True)
    offers = Offer.objects.filter(
        Exists(Contact.objects.filter(contribution=OuterRef("pk"))),  # not yet purged
        Q(rests_until=None) | Q(rests_until__lte=clock.today()),
        is_open,
        is_enough=False,
        suspended_at=None,
    )
    return offers.annotate(helping=helping).filter(people__gt=F("helping"))


def is_available(offer: Offer, need: Need) -> bool:
    return _select_available(need).filter(pk=offer.pk).exists()


def _select_eligible(need: Need) -> QuerySet[Offer]:
    row = need.contribution
    themes = situations_queries.list_theme_subtree_ids(row.theme_id) if row.theme_id else []
    has_theme = Q(themes__in=themes) | Q(contribution__theme__in=themes) if themes else Q()
    # A volunteer who said yes may be asked again, if the match lapsed only because the requester was not reached.
    is_reusable = Q(status=MatchStatus.DONE) | Q(helper_agrees=True, needy_agrees=None, agreed_at=None)
    tried = Match.objects.filter(need=need).exclude(is_reusable)
    return (
        _select_available(need)
        .filter(
            has_theme,
            contribution__nature=row.nature,
        )
        .exclude(pk__in=tried.values("offer"))
        .exclude(pk__in=identity.list_blocked_offer_ids(need))
        .select_related("contribution__territory")
        .distinct()
    )


def list_candidates(need: Need, *, is_automatic: bool = False) -> list[Candidate]:
    """Return the offers that fit a need, best first.

    The best volunteers are nearby, free at a suitable time, and not often asked.
    """
    required = get_safe_trust(need) if is_automatic else get_required_trust(need)
    return _list_nearest(need, _select_eligible(need).filter(trust__gte=required))


def list_unverified_candidates(need: Need) -> list[Candidate]:
    """Return the offers that would fit if their verification level were high enough."""
    required = get_required_trust(need)
    return _list_nearest(need, _select_eligible(need).filter(trust__lt=required)) if required else []


def _list_nearest(need: Need, eligible: QuerySet[Offer]) -> list[Candidate]:
    row = need.contribution
    if row.lat is None or row.lon is None:
        return []
    found: list[Candidate] = []
    for radius in SEARCH_RADII_DEGREES:
        box = {
            "contribution__lat__range": (row.lat - radius, row.lat + radius),
            "contribution__lon__range": (row.lon - radius * 1.5, row.lon + radius * 1.5),
        }
        offers = list(eligible.filter(**box)[:MAX_OFFERS_COMPARED])
        found = _rank_candidates(need, offers) if offers else []
        if len(found) >= MAX_CANDIDATES:
            break
    return found


def _rank_candidates(need: Need, offers: list[Offer]) -> list[Candidate]:
    need_arrays = _build_need_arrays(need)
    offer_arrays = _build_offer_arrays(offers)
    best = pairing.rank_offers(need_arrays, offer_arrays, MAX_CANDIDATES).offer
    distances = pairing.compute_distances(need_arrays, offer_arrays, np.zeros_like(best), best)
    return [
        Candidate(offers[index], distance, bool(offers[index].moments & need.moments))
        for index, distance in zip(best.tolist(), distances.tolist(), strict=True)
    ]


def _build_need_arrays(need: Need) -> pairing.Needs:
    """Build the engine's arrays for a need.

    Verification levels are left out, because the query already checked them.
    """
    row = need.contribution
    waited = (clock.now() - row.created_at).total_seconds() / 86400
    values = (row.lat, row.lon, 1, need.moments, int(TrustLevel.NEW), waited)
    return pairing.Needs(*(np.array([value]) for value in values))


def _build_offer_arrays(offers: list[Offer]) -> pairing.Offers:
    """Build the engine's arrays for offers. Themes are left out, because the query already checked them."""
    rows = [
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
    return pairing.Offers(*(np.array(column) for column in zip(*rows, strict=True)))
