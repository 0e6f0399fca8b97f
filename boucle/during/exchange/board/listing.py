"""Needs as a dispatcher sees them: what awaits them first, then what is late, then the rest."""

from django.db.models import Case, Count, F, Q, QuerySet, When
from django.urls import reverse

from boucle.during.exchange import queries
from boucle.during.exchange.enums import OPEN, Stage
from boucle.during.exchange.models import Need, Notification, Offer
from boucle.foundation.accounts import queries as accounts
from boucle.foundation.accounts.enums import Right
from boucle.foundation.core import clock
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.lifecycle.registry import Shortage
from boucle.foundation.situations.models import Theme
from boucle.foundation.territories.models import Territory

PAGE_SIZE = 50
THERE = (State.PROPOSED, State.PUBLISHED)


def select_needs(place: Territory, user: accounts.Somebody) -> QuerySet[Need]:
    """In a territory and inside, where this person may see them."""
    return Need.objects.filter(
        accounts.covered(user, Right.SEE, territory="contribution__territory", theme="contribution__theme"),
        contribution__territory__outward__outside=place,
    ).select_related("contribution__territory", "contribution__theme")


def select_board(place: Territory, user: accounts.Somebody) -> QuerySet[Need]:
    """Emergencies, then reports (even on closed needs), then by deadline; possible spam comes last."""
    is_open = queries.UNRESOLVED_NEED
    needs = queries.annotate_warnings(select_needs(place, user))
    rank = Case(
        When(is_open & Q(urgent_since__isnull=False), then=0),
        When(Q(is_reported=True) | Q(is_on_hold=True), then=1),
        When(needs_review=True, due_at__gt=clock.now(), then=3),
        default=2,
    )
    listed = needs.filter(is_open | Q(is_reported=True)).select_related("owner")
    return listed.order_by(rank, F("urgent_since").asc(nulls_last=True), "due_at", "pk")


def select_callbacks(place: Territory, user: accounts.Somebody) -> QuerySet[Notification]:
    return queries.select_callbacks().filter(need__in=select_needs(place, user).values("pk"))


def list_over(place: Territory, user: accounts.Somebody) -> QuerySet[Need]:
    return select_needs(place, user).exclude(stage__in=OPEN).order_by("-ended_at")[:30]


def list_shortages(place: Territory, user: accounts.Somebody) -> list[Shortage]:
    """Where the call for volunteers should go, the largest gaps first."""
    wanted = (
        select_needs(place, user)
        .filter(stage__in=(Stage.WAITING, Stage.UNMET), contribution__theme__isnull=False)
        .exclude(contribution__state=State.WITHDRAWN)
        .order_by()
        .values_list("contribution__territory__name", "contribution__theme")
        .annotate(count=Count("pk"))
    )
    if not wanted:
        return []
    helpers = Offer.objects.filter(
        contribution__territory__outward__outside=place,
        contribution__state__in=THERE,
        is_enough=False,
        suspended_at=None,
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
