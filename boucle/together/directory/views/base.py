"""Lookups and checks shared by directory views."""

from django.http import Http404, HttpRequest

from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.views import current_user
from boucle.foundation.actors.models import Actor
from boucle.foundation.actors.queries import lookups
from boucle.foundation.lifecycle import queries as lifecycle_queries
from boucle.foundation.lifecycle import rules as lifecycle_rules
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.situations.views import layout
from boucle.foundation.territories.models import Territory


def get_visible_actor(request: HttpRequest, reference: str) -> Actor:
    """Set the page context and return the actor. Raise Http404 unless the user may see the actor."""
    actor = lookups.find_by_reference(reference)
    if actor is None or not lifecycle_rules.can_see(
        actor.contribution, lifecycle_rules.Principal(user=current_user.get_member_or_none(request))
    ):
        raise Http404
    layout.set_page_territory(request, lookups.find_home_territory(actor.contribution))
    return actor


def find_subject(request: HttpRequest) -> Contribution | None:
    """Return the public library article that `?about=` gives as the subject of an introduction."""
    found = lifecycle_queries.find_by_reference(request.GET.get("about", ""))
    return found if found is not None and found.kind == "sheet" and found.is_public else None


def enter_coordinated_territory(request: HttpRequest, slug: str) -> Territory:
    territory = layout.get_served_territory_or_404(slug)
    accounts_rules.check_coordinate(request.user, territory.pk)
    layout.set_page_territory(request, territory)
    return territory
