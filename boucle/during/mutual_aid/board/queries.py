"""Queries of the dispatcher's board: needs by priority, callbacks and volunteer shortages."""

from dataclasses import dataclass

from django.db.models import Case, Count, Exists, F, OuterRef, Q, QuerySet, When
from django.urls import reverse

from boucle.during.mutual_aid.enums import OPEN_STAGES, Stage
from boucle.during.mutual_aid.matching import wording
from boucle.during.mutual_aid.models import Need, Notification, Offer
from boucle.during.mutual_aid.queries import callbacks as callbacks_queries
from boucle.during.mutual_aid.queries.needs import UNRESOLVED_NEED, annotate_warnings
from boucle.foundation.accounts import queries as accounts_queries
from boucle.foundation.accounts.enums import Right
from boucle.foundation.core import clock
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.situations.models import Theme
from boucle.foundation.territories.models import Territory

PAGE_SIZE = 20
ACTIVE_STATES = (State.PROPOSED, State.PUBLISHED)


@dataclass(frozen=True)
class Shortage:
    commune: str
    theme: str
    needs: int
    offers: int
    address: str  # URL of the dispatcher's board


def _select_needs(territory: Territory, user: accounts_queries.AnyUser) -> QuerySet[Need]:
    return Need.objects.filter(
        accounts_queries.build_permission_filter(
            user, Right.SEE, territory="contribution__territory", theme="contribution__theme"
        ),
        contribution__territory__outward__outside=territory,
    ).select_related("contribution__territory", "contribution__theme")


def select_board_needs(territory: Territory, user: accounts_queries.AnyUser) -> QuerySet[Need]:
    """Return the needs for the dispatcher's board, in priority order.

    Emergencies come first. Next come the needs whose match was reported or is on hold; a reported need is listed even
    if closed. The others follow by deadline, and possible spam comes last.
    """
    is_open = UNRESOLVED_NEED
    needs = annotate_warnings(_select_needs(territory, user))
    rank = Case(
        When(is_open & Q(urgent_since__isnull=False), then=0),
        When(Q(is_reported=True) | Q(is_on_hold=True), then=1),
        When(needs_review=True, due_at__gt=clock.now(), then=3),
        default=2,
    )
    listed = needs.filter(is_open | Q(is_reported=True)).select_related("owner")
    return listed.order_by(rank, F("urgent_since").asc(nulls_last=True), "due_at", "pk")


def select_callbacks(territory: Territory, user: accounts_queries.AnyUser) -> QuerySet[Notification]:
    callbacks = callbacks_queries.select_callbacks().filter(
        Exists(_select_needs(territory, user).filter(pk=OuterRef("need")))
    )
    return callbacks.select_related("need__contribution__territory", *wording.RELATED)


def select_closed_needs(territory: Territory, user: accounts_queries.AnyUser) -> QuerySet[Need]:
    return _select_needs(territory, user).exclude(stage__in=OPEN_STAGES).order_by("-ended_at", "-pk")


def list_shortages(place: Territory, user: accounts_queries.AnyUser) -> list[Shortage]:
    return [gap for gap in list_demand(place, user) if gap.needs > gap.offers]


def list_demand(place: Territory, user: accounts_queries.AnyUser) -> list[Shortage]:
    """Count the waiting needs and the offers by commune and theme, the largest gap first."""
    demand = (
        _select_needs(place, user)
        .filter(stage__in=(Stage.WAITING, Stage.UNMET), contribution__theme__isnull=False)
        .exclude(contribution__state=State.WITHDRAWN)
        .order_by()
        .values_list("contribution__territory__name", "contribution__theme")
        .annotate(count=Count("pk"))
    )
    if not demand:
        return []
    helpers = Offer.objects.filter(
        contribution__territory__outward__outside=place,
        contribution__state__in=ACTIVE_STATES,
        is_enough=False,
        suspended_at=None,
    ).order_by()
    offers = {
        (commune, theme): number
        for commune, theme, number in helpers.values_list("contribution__territory__name", "themes").annotate(
            count=Count("pk")
        )
    }
    url = reverse("mutual_aid:board", args=[place.slug])
    names = {theme.pk: theme.name for theme in Theme.objects.all()}
    gaps = [
        Shortage(commune, names.get(theme, ""), count, offers.get((commune, theme), 0), url)
        for commune, theme, count in demand
    ]
    return sorted(gaps, key=lambda gap: (gap.offers - gap.needs, gap.commune, gap.theme))[:20]
