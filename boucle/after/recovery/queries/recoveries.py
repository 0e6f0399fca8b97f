"""Recoveries: those under way, those that may be started, and their figures."""

from typing import Any
from urllib.parse import urlencode

from django.db.models import Count, Exists, F, OuterRef, Prefetch, Q, QuerySet, Sum

from boucle.after.recovery.enums import CostKind, Damage
from boucle.after.recovery.models import Cost, Receipt, Recovery, Visit
from boucle.after.recovery.queries import files
from boucle.before.plans.entries.presets import ACTIVE_STATES
from boucle.before.plans.models import Return
from boucle.during.crisis.models import Team
from boucle.foundation.accounts import queries as accounts_queries
from boucle.foundation.accounts.enums import Right
from boucle.foundation.accounts.models import Scope, User
from boucle.foundation.situations.enums import PUBLIC_NATURES
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories.enums import GroupAccess, Level
from boucle.foundation.territories.models import Territory
from boucle.foundation.territories.queries import match_granting, match_within
from boucle.foundation.territories.queries.group_rows import cache_by_group

MAX_OFFERED = 10


def select_recoveries() -> QuerySet[Recovery]:
    return Recovery.objects.select_related("territory", "situation")


def select_operated(user: User) -> QuerySet[Recovery]:
    scopes = accounts_queries.list_scopes(user).filter(can_operate=True, theme=None)
    return select_recoveries().filter(match_granting(scopes.values_list("territory", flat=True), GroupAccess.ACT))


def _get_area(recovery: Recovery) -> list[int]:
    return [recovery.territory_id]


@cache_by_group(_get_area)
def list_under_way(place: Territory) -> QuerySet[Recovery]:
    return select_recoveries().filter(match_within([place.pk]), closed_at=None)


def select_startable_communes(situation: Situation, user: User) -> QuerySet[Territory]:
    """Select the communes of a real crisis that the user coordinates, and that have no recovery from it."""
    if situation.merged_into_id or situation.nature not in PUBLIC_NATURES:
        return Territory.objects.none()
    started = situation.recoveries.values("territory")
    inside = _select_coordinated_communes(user).filter(match_within([situation.territory_id], "pk"))
    return inside.exclude(pk__in=started).order_by("name")


def _select_coordinated_communes(user: User) -> QuerySet[Territory]:
    return accounts_queries.list_coordinated_territories(user).filter(level=Level.COMMUNE)


def list_startable(user: User) -> list[Situation]:
    places = accounts_queries.list_coordinated_territories(user)
    crises = Situation.objects.public().filter(territory__inward__inside__in=places)
    started = Recovery.objects.filter(territory=OuterRef("pk"), situation=OuterRef(OuterRef("pk")))
    communes = _select_coordinated_communes(user).filter(~Exists(started), outward__outside=OuterRef("territory"))
    latest = crises.select_related("territory").annotate(has_communes=Exists(communes)).distinct()[:MAX_OFFERED]
    return [each for each in latest if vars(each)["has_communes"] and not each.merged_into_id]


def list_steps(commune: Territory) -> list[Return]:
    """Return the recovery steps of the commune's plans, each title once."""
    steps = Return.objects.filter(section__plan__territory=commune, section__contribution__state__in=ACTIVE_STATES)
    return list({each.title: each for each in steps.order_by("section", "position", "pk")}.values())


def select_staff(recovery: Recovery) -> QuerySet[User]:
    covers = accounts_queries.match_covering(recovery.territory_id, None)
    scopes = Scope.objects.filter(covers, accounts_queries.match_right(Right.OPERATE))
    return User.objects.filter(pk__in=scopes.values("user"), is_active=True).order_by("name", "pk")


def exclude_bare_streets(visits: QuerySet[Visit]) -> QuerySet[Visit]:
    """A street that the address base lacks stands as one door, until one of its houses is listed."""
    with_houses = visits.exclude(door__address=F("door__street")).values("door__street")
    return visits.exclude(door__address=F("door__street"), visited_at=None, door__street__in=with_houses)


def count_doors(recovery: Recovery) -> dict[str, int]:
    return exclude_bare_streets(recovery.visits.all()).aggregate(total=Count("pk"), visited=Count("visited_at"))


def list_streets(visits: QuerySet[Visit]) -> list[dict[str, Any]]:
    rows = (
        exclude_bare_streets(visits)
        .values("team__name", street=F("door__street"))
        .annotate(total=Count("pk"), remaining=Count("pk", filter=Q(visited_at=None)))
    )
    return [dict(each) for each in rows.order_by("street")]


def find_survey(team: Team, wanted_street: str) -> dict[str, Any]:
    """Return what a team's page shows of the survey: its streets, and the doors of one. Empty if it has none."""
    visits = team.visits.filter(recovery__closed_at=None)
    streets = list_streets(visits)
    if not streets:
        return {}
    street = next((each for each in streets if each["street"] == wanted_street), streets[0])
    for each in streets:
        each["url"] = build_street_path(team, each["street"])
        each["is_current"] = each is street
    return {
        "template": "recovery/team.html",
        "streets": streets,
        "visits": list(exclude_bare_streets(visits).filter(door__street=street["street"]).select_related("door")),
        "marks": Damage.choices,
        "offline_urls": " ".join(each["url"] for each in streets),
    }


def build_street_path(team: Team, street: str) -> str:
    return f"{team.path}?{urlencode({'street': street})}"


def select_costs(recovery: Recovery) -> QuerySet[Cost]:
    return recovery.costs.prefetch_related(Prefetch("receipts", Receipt.objects.defer("content")))


def count_unnotified(recovery: Recovery) -> int:
    """Count the households that some decision has not reached."""
    decided = recovery.recognitions.exclude(decision="")
    return len({pk for each in decided for pk in files.select_unnotified(each).values_list("pk", flat=True)})


def sum_costs(recovery: Recovery) -> dict[str, Any]:
    """Damage is an estimate, which its repair's invoice would repeat, so it is never added to what was spent."""
    return recovery.costs.aggregate(
        spent=Sum("amount", filter=Q(kind__in=(CostKind.EXPENSE, CostKind.REQUISITION)), default=0),
        damage=Sum("amount", filter=Q(kind=CostKind.DAMAGE), default=0),
        volunteered=Sum("hours", filter=Q(kind=CostKind.VOLUNTEERS), default=0),
        unpriced=Count("pk", filter=Q(amount=None) & ~Q(kind=CostKind.VOLUNTEERS)),
    )
