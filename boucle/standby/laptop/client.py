"""The laptop's HTTP requests to the site."""

from collections.abc import Callable
from contextlib import suppress
from pathlib import Path
from typing import Any
from urllib.parse import urlencode

import orjson
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.foundation.core import http_client, http_errors
from boucle.foundation.core.languages import get_language_code
from boucle.foundation.server.backups import archive
from boucle.standby.laptop.state import State
from boucle.standby.models import StandbyError

PROBE_SECONDS, TRANSFER_SECONDS = 8.0, 3600.0
MAX_BYTES = 10**12


def download(current: State, endpoint: str, body: bytes, folder: Path, *, timeout: float = TRANSFER_SECONDS) -> Path:
    with (folder / endpoint).open("wb") as file:
        post(current, endpoint, body, timeout=timeout, on_chunk=file.write)
    return folder / endpoint


def post(
    current: State,
    endpoint: str,
    body: bytes,
    *,
    timeout: float = TRANSFER_SECONDS,
    on_chunk: Callable[[bytes], object] | None = None,
) -> Any:
    headers = {
        "Authorization": f"Bearer {current.laptop}:{current.key}",
        "Accept-Language": get_language_code(),
        "Content-Type": "application/octet-stream",
    }
    position = urlencode({"mode": current.mode, "since": current.since, "series": current.series_id})
    is_encrypted = current.site.startswith("https://")
    try:
        response = http_client.fetch(
            current.site + reverse("standby:api", args=[endpoint]) + f"?{position}",
            user_agent="Boucle standby laptop",
            method="POST",
            headers=headers,
            body=body,
            allows=lambda ip, port: is_encrypted or not http_client.is_public_ip(ip, port),
            timeout=timeout,
            max_bytes=MAX_BYTES,
            on_chunk=on_chunk,
        )
    except http_client.FetchError as error:
        if getattr(error.__cause__, "errno", None) in archive.DISK_FULL_ERRNOS:
            raise error.__cause__ or error from None
        if error.reason == "inner":
            raise StandbyError(_("The site’s address must start with https://.")) from error
        raise StandbyError(_format_unreachable(error.reason)) from error
    return None if on_chunk and response.status == 200 else _parse_response(response)


def _parse_response(response: http_client.Response) -> Any:
    with suppress(ValueError, KeyError, TypeError):  # a proxy's or a captive portal's page
        payload = orjson.loads(response.content)
        if response.status == 200:
            return payload
        raise StandbyError(payload["error"])
    raise StandbyError(_format_unreachable("broken" if response.status == 200 else str(response.status)))


def _format_unreachable(code: str) -> str:
    return f"{_('The site cannot be reached.')} {http_errors.format_error(code)}"
