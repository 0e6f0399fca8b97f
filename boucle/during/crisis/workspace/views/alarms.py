"""Let a staff page follow new emergencies, and record that one has been opened."""

from django.core.exceptions import PermissionDenied
from django.http import HttpRequest, HttpResponse, HttpResponseBase, JsonResponse
from django.middleware.csrf import get_token
from django.urls import reverse

from boucle.during.crisis.open_items import alarms, worklist
from boucle.during.crisis.views import staff_view
from boucle.foundation.accounts import rules
from boucle.foundation.accounts.enums import Right
from boucle.foundation.accounts.models import User
from boucle.foundation.accounts.views import current_user
from boucle.foundation.core import clock
from boucle.foundation.core.languages import get_language_code
from boucle.foundation.core.params import parse_int
from boucle.foundation.live.queries import sign_ticket_until
from boucle.foundation.open_items import actions as open_items_actions
from boucle.foundation.open_items.models import Item

TICKET_SECONDS = 45  # alarms.js asks for another every 15 s, which checks the member's rights again


@staff_view("GET", "POST")
def follow_alarms(request: HttpRequest) -> HttpResponseBase:
    """Say where to poll. If `page` shows an unopened emergency, add the token with which to post that it is open."""
    user = current_user.get_member(request)
    territory_ids = tuple(sorted(set(worklist.list_visible_territory_ids(user))))
    has_access = bool(territory_ids) or user.is_staff or user.scopes.exists()
    if not has_access:
        raise PermissionDenied
    if not territory_ids:
        return JsonResponse({})
    audience = alarms.Screens(territory_ids, parse_int(request.GET.get("exercise", ""), 0), get_language_code())
    opened = _list_opened(user, audience, request.GET.get("page", ""))
    if request.method == "POST":
        open_items_actions.record_opening(opened)
        return HttpResponse(status=204)
    ticket = sign_ticket_until(audience.channel, int(clock.now().timestamp()) + TICKET_SECONDS)
    return JsonResponse({"poll": reverse("live:follow", args=[ticket]), "token": get_token(request) if opened else ""})


def _list_opened(user: User, audience: alarms.Screens, path: str) -> list[Item]:
    """Somebody who cannot act on an emergency does not take it off the others' screens."""
    items = alarms.list_on_page(audience, path) if path else []
    return [item for item in items if rules.can(user, Right.OPERATE, territory_id=item.territory_id, theme_id=None)]
