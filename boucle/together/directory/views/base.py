"""Lookups and checks shared by directory views."""

from django.http import Http404, HttpRequest, QueryDict

from boucle.foundation.accounts.views import current_user
from boucle.foundation.actors.models import Actor
from boucle.foundation.actors.queries import lookups
from boucle.foundation.guard import actions as guard_actions
from boucle.foundation.guard import rules as guard_rules
from boucle.foundation.lifecycle import rules as lifecycle_rules
from boucle.foundation.lifecycle.views import form_actions
from boucle.foundation.situations.views import layout


def get_visible_actor(request: HttpRequest, reference: str) -> Actor:
    """Set the page context and return the actor. Raise Http404 unless the user may see the actor."""
    actor = lookups.find_by_reference(reference)
    if actor is None or not lifecycle_rules.can_see(
        actor.contribution, lifecycle_rules.Principal(user=current_user.get_member_or_none(request))
    ):
        raise Http404
    layout.set_nearest_page_context(request, lookups.find_home_territory(actor.contribution))
    return actor


def record_submission(request: HttpRequest) -> tuple[guard_rules.Visitor, QueryDict | None]:
    """Count a POST towards the rate limit of the visitor's network. Return the visitor and the form data."""
    visitor = guard_rules.get_visitor(request)
    if request.method == "POST":
        guard_actions.record_submission(network=visitor.network)
    return visitor, form_actions.get_post_data(request)
