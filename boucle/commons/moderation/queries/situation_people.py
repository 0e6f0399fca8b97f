"""A territory's coordinators and the referents who may decide on a fiche."""

from django.db.models import F, Q

from boucle.foundation.accounts import queries as accounts_queries
from boucle.foundation.accounts.enums import Post, Right
from boucle.foundation.accounts.models import Scope, User
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.territories.models import Territory


def list_coordinators(territory: Territory) -> list[User]:
    """Return the territory's coordinators who are not absent. If there are none, try each enclosing territory."""
    scopes = Scope.objects.filter(
        accounts_queries.match_present(), post=Post.COORDINATOR, territory__inward__inside=territory
    ).annotate(distance=F("territory__inward__distance"))
    found = list(scopes.select_related("user").order_by("distance", "user_id", "id"))
    closest = [scope for scope in found if scope.distance == found[0].distance]
    return list({scope.user_id: scope.user for scope in closest}.values())


def list_decider_scopes(contribution: Contribution) -> list[Scope]:
    """Return the scope (post, territory and theme) of each available user who may decide on the contribution.

    The closest territories come first. A user with several scopes appears once.
    """
    place = accounts_queries.match_covering(contribution.territory_id, contribution.theme_id)
    scopes = Scope.objects.filter(
        place, accounts_queries.match_present(), accounts_queries.match_right(Right.DECIDE), Q(user__is_active=True)
    )
    closest_first = ("territory__inward__distance", F("theme").asc(nulls_last=True), "is_deputy", "id")
    here = scopes.filter(territory__inward__inside=contribution.territory_id)
    found = here.select_related("user", "territory", "theme").order_by(*closest_first)
    return list({scope.user_id: scope for scope in reversed(list(found))}.values())[::-1]
