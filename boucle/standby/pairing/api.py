"""The site's endpoints that the standby laptop calls. An error response is JSON with an `error` message."""

import secrets
from collections.abc import Iterator
from datetime import datetime
from typing import Any

import orjson
from django import forms
from django.conf import settings
from django.http import FileResponse, Http404, HttpRequest, HttpResponseBase, JsonResponse, StreamingHttpResponse
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.csrf import csrf_exempt
from django.views.decorators.http import require_POST

from boucle.foundation.core import clock, ids
from boucle.foundation.core.params import parse_int
from boucle.foundation.core.shortcuts import or_404
from boucle.foundation.territories.basemap import tilefile
from boucle.standby.copies import queries, tables
from boucle.standby.journals import envelope
from boucle.standby.journals.actions import receive
from boucle.standby.models import Laptop, Receipt, RestorePoint, StandbyError
from boucle.standby.pairing import actions
from boucle.standby.restores import queries as restores_queries


class PositionForm(forms.Form):
    """What the laptop says of itself in each query string."""

    since = forms.DateTimeField(required=False)
    series = forms.UUIDField(required=False)
    mode = forms.CharField(required=False)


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
    return JsonResponse({"laptop": laptop.pk, "key": laptop.key, "site": ids.hash_secret(settings.SECRET_KEY)})


def _ping(request: HttpRequest) -> HttpResponseBase:
    """Note that the laptop is there, and tell it what the site holds."""
    laptop = _authenticate(request)
    position = _parse_position(request)
    points = list(RestorePoint.objects.values_list("uid", flat=True))  # read first: a restore may end at any moment
    is_behind = restores_queries.is_site_behind(position["since"])
    actions.record_call(laptop=laptop, is_in_use=position["is_in_use"], is_ahead=is_behind)
    if points and not is_behind:
        actions.drop_restore_points(uids=points)
    point = restores_queries.find_point(position["since"]) if is_behind else None
    return JsonResponse(
        {
            "version": tables.get_version(),
            "now": clock.now().timestamp(),
            "digests": tables.hash_digests(laptop.digests),
            "received": Receipt.objects.filter(takeover=position["series"]).count(),
            "is_behind": is_behind,
            "point": point
            and {"uid": point.uid, "made_at": point.made_at.timestamp(), "restored_at": point.restored_at.timestamp()},
        }
    )


def _stream_copy(request: HttpRequest) -> HttpResponseBase:
    """Stream the database rows that the laptop lacks.

    The request body has a digest of each range of rows that it holds, or one hash if those are the last ones sent.
    """
    laptop = _authenticate(request)
    position = _parse_position(request)
    known = orjson.loads(request.read())
    if isinstance(known, str):
        if known != tables.hash_digests(laptop.digests):
            raise StandbyError(_("The download was interrupted. The previous copy is kept."))
        known = laptop.digests
    served_at = actions.start_copy(laptop=laptop, since=position["since"])
    summary = {"copied_at": clock.now().isoformat(), "served_at": served_at.isoformat()}
    if position["mode"] != "active":  # the logo would weigh on every exchange
        summary |= queries.describe_site()

    def stream() -> Iterator[bytes]:
        digests = yield from queries.iter_copy(queries.iter_snapshot(), known, summary)
        actions.save_digests(laptop=laptop, digests=digests)

    return StreamingHttpResponse(stream(), content_type="application/x-ndjson")


def _stream_restore_point(request: HttpRequest) -> HttpResponseBase:
    """Stream the rows as they were just after the restore, in the form of a copy."""
    _authenticate(request)
    since = _parse_position(request)["since"]
    point = or_404(restores_queries.find_point(since) if since else None)
    lines = queries.iter_copy(restores_queries.iter_parts(point), orjson.loads(request.read()), {"uid": point.uid})
    return StreamingHttpResponse(lines, content_type="application/x-ndjson")


def _confirm_copy(request: HttpRequest) -> HttpResponseBase:
    """Record that the laptop has stored a copy. The laptop must confirm, because saving can fail after the download."""
    actions.record_copy(
        laptop=_authenticate(request),
        copied_at=datetime.fromisoformat(request.body.decode()),
        is_in_use=_parse_position(request)["is_in_use"],
    )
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


def _parse_position(request: HttpRequest) -> dict[str, Any]:
    form = PositionForm(request.GET)
    if not form.is_valid():
        raise StandbyError(envelope.format_version_error())
    since = form.cleaned_data["since"]
    mode = form.cleaned_data["mode"]
    return form.cleaned_data | {
        "since": since.isoformat() if since else "",
        "is_in_use": mode in ("active", "returning"),
    }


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
    "restore_point": _stream_restore_point,
    "confirm_copy": _confirm_copy,
    "basemap": _send_basemap,
    "journal": _receive_journals,
}
