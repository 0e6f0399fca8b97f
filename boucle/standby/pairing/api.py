"""The site's endpoints that the standby laptop calls. An error response is JSON with an `error` message."""

import secrets
from datetime import datetime

import orjson
from django.http import FileResponse, Http404, HttpRequest, HttpResponseBase, JsonResponse, StreamingHttpResponse
from django.views.decorators.cache import never_cache
from django.views.decorators.csrf import csrf_exempt
from django.views.decorators.http import require_POST

from boucle.foundation.core.params import parse_int
from boucle.foundation.core.shortcuts import or_404
from boucle.foundation.territories.basemap import tilefile
from boucle.standby.copies import queries, tables
from boucle.standby.journals import envelope
from boucle.standby.journals.actions import receive
from boucle.standby.models import Laptop, StandbyError
from boucle.standby.pairing import actions


@csrf_exempt
@never_cache
@require_POST
def dispatch(request: HttpRequest, endpoint: str) -> HttpResponseBase:
    """Answer the standby laptop: pairing, copies and hand-backs."""
    handle = or_404(ENDPOINTS.get(endpoint))
    try:
        return handle(request)
    except StandbyError as error:
        return JsonResponse({"error": str(error)}, status=403)


def _pair(request: HttpRequest) -> HttpResponseBase:
    """Exchange a pairing code for the laptop's key."""
    laptop = actions.redeem_pairing_code(code=request.body.decode(errors="replace"))
    return JsonResponse({"laptop": laptop.pk, "key": laptop.key})


def _ping(request: HttpRequest) -> HttpResponseBase:
    """Check the laptop's key, and give the site's version."""
    _authenticate(request)
    return JsonResponse({"version": tables.get_version()})


def _stream_copy(request: HttpRequest) -> HttpResponseBase:
    """Stream the database rows that the laptop lacks.

    The request body has a digest of each range of rows that it holds.
    """
    _authenticate(request)
    return StreamingHttpResponse(queries.iter_copy(orjson.loads(request.read())), content_type="application/x-ndjson")


def _confirm_copy(request: HttpRequest) -> HttpResponseBase:
    """Record that the laptop has stored a copy. The laptop must confirm, because saving can fail after the download."""
    actions.record_copy(laptop=_authenticate(request), copied_at=datetime.fromisoformat(request.body.decode()))
    return JsonResponse({})


def _send_basemap(request: HttpRequest) -> HttpResponseBase:
    _authenticate(request)
    if not tilefile.get_path().exists():
        raise Http404
    return FileResponse(tilefile.get_path().open("rb"))


def _receive_journals(request: HttpRequest) -> HttpResponseBase:
    _authenticate(request)
    changes, conflicts = receive.receive_file(file=request.read())
    return JsonResponse({"changes": changes, "conflicts": conflicts})


def _authenticate(request: HttpRequest) -> Laptop:
    number, _colon, key = request.headers.get("Authorization", "").removeprefix("Bearer ").partition(":")
    laptop = Laptop.objects.exclude(key="").filter(pk=parse_int(number, 0), revoked_at=None).first()
    if laptop is None or not secrets.compare_digest(laptop.key.encode(), key.encode()):
        raise StandbyError(envelope.format_revoked_error())
    return laptop


ENDPOINTS = {
    "pair": _pair,
    "ping": _ping,
    "copy": _stream_copy,
    "confirm_copy": _confirm_copy,
    "basemap": _send_basemap,
    "journal": _receive_journals,
}
