"""Import log entries from a file, and serve the session status that log pages cached by older releases request."""

from django.http import HttpRequest, HttpResponseBase, JsonResponse
from django.middleware.csrf import get_token
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_safe

from boucle.commons.imports.views import import_page
from boucle.during.crisis.log.offline import importer
from boucle.during.crisis.views import RoomContext, build_page_context, get_room_context, room_view
from boucle.foundation.core import clock
from boucle.foundation.offline import queries as offline_queries


@require_safe
@never_cache
def session_status(request: HttpRequest, number: int) -> HttpResponseBase:
    """Return the signed-in user's opaque identifier, a CSRF token and the server time.

    A log page saved by an earlier release needs them to send its entries.
    """
    if not request.user.is_authenticated:
        return JsonResponse({}, status=401)
    ctx = get_room_context(request, number)
    now = round(clock.now().timestamp() * 1000)
    return JsonResponse(
        {"reader": offline_queries.compute_user_fingerprint(ctx.user), "token": get_token(request), "now": now}
    )


@room_view("GET", "POST")
def import_entries(request: HttpRequest, ctx: RoomContext) -> HttpResponseBase:
    """Import log entries from a file when their device cannot sync them."""
    lede = _("A file saved from an offline device, or a spreadsheet with the columns “when” and “what”.")
    return import_page(
        request,
        importer.LogImporter(ctx.room, ctx.user, ctx.role),
        back_url=reverse("crisis:log", args=[ctx.room.pk]),
        template="crisis/offline/import.html",
        context={**build_page_context(ctx), "title": _("Import a file of entries"), "lede": lede},
    )
