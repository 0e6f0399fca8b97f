"""Stop a member who lacks the required second factor, unless the town needs them now."""

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.urls import ResolverMatch

from boucle.foundation.accounts import queries
from boucle.foundation.accounts.enums import Access, Right
from boucle.foundation.accounts.models import User
from boucle.foundation.accounts.views import second_factor
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories.models import Within

# An emergency may arrive while no crisis is open, and a laptop has no phone to enrol.
NEVER_STOPPED = {"crisis", "live", "open_items", "standby", "tasks"}
MAX_PLACES = 5


def ask_if_lacking(request: HttpRequest, match: ResolverMatch, user: User, access: Access) -> HttpResponse | None:
    """Only the opening of a page is stopped, so that nothing typed is lost."""
    is_spared = request.method != "GET" or access == Access.ACCOUNT or match.namespace in NEVER_STOPPED
    if is_spared or not second_factor.is_lacking(request, user) or _is_in_crisis(user):
        return None
    places = [scope.territory for scope in queries.list_scopes(user).filter(queries.match_right(Right.OPERATE))]
    context = {"places": list(dict.fromkeys(places))[:MAX_PLACES]}
    return render(request, "site/second_factor.html", context, status=403)


def _is_in_crisis(user: User) -> bool:
    """An administrator with no territory of their own may have to mend the SMS or the email of any."""
    running = Situation.objects.running()
    if user.is_staff:
        return running.exists()
    own = queries.list_scopes(user).values("territory")
    around = Within.objects.filter(inside__in=own).values("outside")
    inside = Within.objects.filter(outside__in=own).values("inside")
    return running.filter(territory__in=around).exists() or running.filter(territory__in=inside).exists()
