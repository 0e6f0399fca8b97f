"""Import log entries from a file, and serve the session status that log pages cached by older releases request."""

from typing import BinaryIO, cast

from django.http import HttpRequest, HttpResponseBase, JsonResponse
from django.middleware.csrf import get_token
from django.utils.translation import gettext as _
from django.utils.translation import ngettext
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_safe

from boucle.during.watch.log.offline import importer
from boucle.during.watch.log.offline.importer import RowResult
from boucle.during.watch.views import RoomContext, get_room_context, render_room, room_view
from boucle.foundation.core import clock
from boucle.foundation.lifecycle.rules import NotAllowedError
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


@require_http_methods(["GET", "HEAD", "POST"])
@room_view
def import_entries(request: HttpRequest, number: int) -> HttpResponseBase:
    """Import log entries from a file when their device cannot sync them."""
    ctx = get_room_context(request, number)
    error_message, results = "", None
    notes: list[str] = []
    if request.method == "POST":
        try:
            results = _import_upload(request, ctx, notes)
        except NotAllowedError as error:
            error_message = str(error)
    rejected = [result for result in results or [] if result.error]
    context = {
        "error_message": error_message,
        "summary": _format_import_summary(results) if results else "",
        "refused": rejected,
        "notes": notes,
    }
    return render_room(request, ctx, "watch/offline/import.html", context, status=422 if error_message else 200)


def _import_upload(request: HttpRequest, ctx: RoomContext, notes: list[str]) -> list[RowResult]:
    upload = request.FILES.get("file")
    if upload is None:
        raise NotAllowedError(_("Choose a file first."))
    content = cast(BinaryIO, upload.file)
    return importer.import_entries(
        room=ctx.room, file=content, name=upload.name or "", user=ctx.user, role=ctx.role, notes=notes
    )


def _format_import_summary(results: list[RowResult]) -> str:
    new = sum(result.number is not None and not result.is_duplicate for result in results)
    duplicates = sum(result.is_duplicate for result in results)
    parts = [ngettext("%(count)d entry imported", "%(count)d entries imported", new) % {"count": new}]
    if duplicates:
        parts.append(
            ngettext("%(count)d was there already", "%(count)d were there already", duplicates) % {"count": duplicates}
        )
    return "; ".join(parts)
