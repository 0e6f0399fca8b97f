"""Find the people to notify first when a scenario is proposed."""

from django.utils.translation import gettext as _

from boucle.before.plans.activation import recipients
from boucle.before.plans.models import Plan
from boucle.foundation.accounts import queries as accounts_queries
from boucle.foundation.accounts.models import User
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
    """Return the coordinators to notify, since only a coordinator can activate the plan."""
    return accounts_queries.list_nearest_coordinators(plan.territory_id)


def format_coordinators(plan: Plan) -> str:
    """Return a sentence that names the coordinators to phone, with their numbers."""
    users = sorted(list_on_call(plan), key=lambda user: not user.phone)[:MAX_NAMED_COORDINATORS]
    names = ", ".join(f"{user} {user.phone}".strip() for user in users)
    return _("phone %(coordinators)s.") % {"coordinators": names} if names else ""
