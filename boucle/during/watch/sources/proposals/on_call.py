"""Find the people to notify first when a scenario is proposed."""

from django.db.models import F
from django.utils.translation import gettext as _

from boucle.before.plans.activation import recipients
from boucle.before.plans.models import Plan
from boucle.foundation.accounts import queries as accounts_queries
from boucle.foundation.accounts.enums import Post
from boucle.foundation.accounts.models import Scope, User
from boucle.foundation.core import clock

MAX_NAMED_COORDINATORS = 2


def find_duty_person(plan: Plan) -> recipients.ListedPerson | None:
    """Return the first person in the plan's directory whose on-call period includes now.

    If there is none, return the first person of the call order who is not off duty, or None.
    """
    people = [each for each in recipients.list_people(plan) if each.is_on_call(clock.now())]
    on_duty = [each for each in people if each.on_call] or [each for each in people if each.is_on_call_list]
    return next(iter(on_duty), None)


def list_on_call(plan: Plan) -> list[User]:
    """Return the coordinators to notify, since only a coordinator can activate the plan.

    They come from the nearest territory where a coordinator is present. Deputies are returned only if no regular
    coordinator of that territory is present.
    """
    present = Scope.objects.filter(accounts_queries.match_present(), post=Post.COORDINATOR, user__is_active=True)
    around = present.filter(territory__inward__inside=plan.territory_id).select_related("user")
    scopes = list(around.annotate(distance=F("territory__inward__distance")))
    closest = min(((scope.distance, scope.is_deputy) for scope in scopes), default=None)
    return [scope.user for scope in scopes if (scope.distance, scope.is_deputy) == closest]


def format_coordinators(plan: Plan) -> str:
    """Return a sentence that names the coordinators to phone, with their numbers."""
    users = sorted(list_on_call(plan), key=lambda user: not user.phone)[:MAX_NAMED_COORDINATORS]
    names = ", ".join(f"{user} {user.phone}".strip() for user in users)
    return _("phone %(coordinators)s.") % {"coordinators": names} if names else ""
