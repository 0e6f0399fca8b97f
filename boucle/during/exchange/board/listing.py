"""Needs as a dispatcher sees them: what awaits them first, then what is late, then the rest."""

from dataclasses import dataclass
from datetime import timedelta

from django.db.models import BooleanField, Case, Count, Exists, OuterRef, Q, QuerySet, When
from django.urls import reverse

from boucle.during.exchange.enums import OPEN, Stage
from boucle.during.exchange.models import Match, Need, Offer
from boucle.foundation.accounts import queries as accounts
from boucle.foundation.accounts.enums import Right
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.lifecycle.registry import Shortage
from boucle.foundation.situations.models import Theme
from boucle.foundation.territories.models import Territory

MOST = 300
SLOW = timedelta(days=2)  # without anybody, a need is late
THERE = (State.PROPOSED, State.PUBLISHED)
SEEN = (*THERE, State.ARCHIVED)  # a situation that closed archives its needs: how each ended stays


@dataclass(frozen=True)
class ShownNeed:
    need: Need
    is_late: bool
    is_reported: bool


def select_needs(place: Territory, user: accounts.Somebody) -> QuerySet[Need]:
    """In a territory and inside, where this person may see them."""
    return Need.objects.filter(
        accounts.covered(user, Right.SEE, territory="contribution__territory", theme="contribution__theme"),
        contribution__territory__outward__outside=place,
        contribution__state__in=SEEN,
    ).select_related("contribution__territory", "contribution__theme")


def list_open(place: Territory, user: accounts.Somebody) -> list[ShownNeed]:
    """Reported ones first, whether they are over or not, then late ones, then by their day and their age."""
    needs = select_needs(place, user).annotate(
        is_reported=Exists(Match.objects.filter(need=OuterRef("pk"), is_reported=True)),
        waits=Case(When(stage=Stage.WAITING, then=True), default=False, output_field=BooleanField()),
    )
    ordered = needs.filter(Q(stage__in=OPEN) | Q(is_reported=True)).order_by(
        "-is_reported", "due_at", "-waits", "contribution__created_at"
    )
    return [ShownNeed(need, need.is_late, need.is_reported) for need in ordered[:MOST]]


def count_open(place: Territory, user: accounts.Somebody) -> int:
    return select_needs(place, user).filter(stage__in=OPEN).count()


def list_over(place: Territory, user: accounts.Somebody) -> QuerySet[Need]:
    return select_needs(place, user).exclude(stage__in=OPEN).order_by("-ended_at")[:30]


def list_shortages(place: Territory, user: accounts.Somebody) -> list[Shortage]:
    """Where the call for volunteers should go, the largest gaps first."""
    wanted = (
        select_needs(place, user)
        .filter(stage__in=(Stage.WAITING, Stage.UNMET))
        .order_by()
        .values_list("contribution__territory__name", "contribution__theme")
        .annotate(count=Count("pk"))
    )
    if not wanted:
        return []
    helpers = Offer.objects.filter(
        contribution__territory__outward__outside=place, contribution__state__in=THERE, is_enough=False
    ).order_by()
    offers = {
        (commune, theme): number
        for commune, theme, number in helpers.values_list("contribution__territory__name", "themes").annotate(
            count=Count("pk")
        )
    }
    address = reverse("exchange:board", args=[place.slug])
    names = {theme.pk: theme.name for theme in Theme.objects.all()}
    gaps = [
        Shortage(commune, names.get(theme, ""), count, offers.get((commune, theme), 0), address)
        for commune, theme, count in wanted
    ]
    return sorted(gaps, key=lambda gap: (gap.offers - gap.needs, gap.commune, gap.theme))[:20]
