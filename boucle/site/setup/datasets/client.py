"""Download a publisher's answers into a folder, within its quotas."""

import time
from collections.abc import Callable
from dataclasses import dataclass, field
from http import HTTPStatus
from pathlib import Path
from urllib.parse import urlencode, urlsplit

from django.conf import settings
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.foundation.core import http_client, http_errors
from boucle.foundation.core.errors import NotAllowedError

MAX_FILE_BYTES = 1_000_000_000
ANSWER_SECONDS, FILE_SECONDS = 60, 3600
PAUSE_SECONDS = 0.25  # between two requests: Géorisques publishes no quota
DEFAULT_WAIT_SECONDS = 30  # Overpass blocks a client that comes back sooner
MAX_WAIT_SECONDS = 90
MAX_ATTEMPTS = 3
CUT_ANSWER = gettext_lazy("The service’s answer stops before its end. Try again later, or upload a file.")


@dataclass
class Client:
    folder: Path
    on_progress: Callable[[str], None]
    count: int = 0
    exhausted: set[str] = field(default_factory=set)  # hosts whose quota is used up

    def build_path(self, suffix: str = "") -> Path:
        self.count += 1
        return self.folder / f"{self.count}{suffix}"

    def save(self, url: str, query: dict[str, object] | None = None, *, suffix: str = "", seconds: int = 0) -> Path:
        """Download one answer. Raise NotAllowedError, with a message for the user, unless it arrives whole."""
        address = f"{url}?{urlencode(query)}" if query else url
        host = str(urlsplit(url).hostname)
        if host in self.exhausted:
            raise _build_error(host, http_errors.format_error("429"))
        time.sleep(PAUSE_SECONDS if self.count else 0)
        path = self.build_path(suffix)
        response = self._fetch_patiently(address, path, seconds or ANSWER_SECONDS)
        if response.headers.get("x-ratelimit-remaining") == "0":
            self.exhausted.add(host)
        if response.status == HTTPStatus.OK:
            return path
        raise _build_error(host, _describe_status(response.status))

    def _fetch_patiently(self, url: str, path: Path, seconds: int) -> http_client.Response:
        response = self._fetch(url, path, seconds)
        for _retry in range(MAX_ATTEMPTS - 1):
            asked = response.headers.get("retry-after", "")
            wait = int(asked) if asked.isdecimal() else DEFAULT_WAIT_SECONDS
            if wait > MAX_WAIT_SECONDS or not _is_temporary(response.status, path):
                break
            self.on_progress(_("The publisher is busy. Trying again in %(seconds)d s…") % {"seconds": wait})
            time.sleep(wait)
            response = self._fetch(url, path, seconds)
        return response

    def _fetch(self, url: str, path: Path, seconds: int) -> http_client.Response:
        with path.open("wb") as file:

            def write(chunk: bytes) -> None:
                file.write(chunk)
                progress = {"number": self.count, "size": file.tell() // 10**6}
                self.on_progress(_("Downloading file %(number)s: %(size)d MB…") % progress)

            agent = f"Boucle (+{settings.ORIGIN})"
            try:
                return http_client.fetch(
                    url, user_agent=agent, on_chunk=write, timeout=seconds, max_bytes=MAX_FILE_BYTES
                )
            except http_client.FetchError as error:
                is_offline = error.reason == "name"
                reason = (
                    _("This server may have no Internet access.")
                    if is_offline
                    else http_errors.format_error(error.reason)
                )
                raise _build_error(str(urlsplit(url).hostname), reason) from error


def _is_temporary(status: int, body: Path) -> bool:
    is_lost = status == HTTPStatus.OK and not body.stat().st_size
    return is_lost or status == HTTPStatus.TOO_MANY_REQUESTS or status >= HTTPStatus.INTERNAL_SERVER_ERROR


def _describe_status(status: int) -> str:
    if status == HTTPStatus.TOO_MANY_REQUESTS:
        return http_errors.format_error("429")
    return _("The service returned HTTP error %(status)d.") % {"status": status}


def _build_error(host: str, reason: str) -> NotAllowedError:
    message = _("The download from %(host)s failed. %(reason)s Try again, or upload a file.")
    return NotAllowedError(message % {"host": host, "reason": reason})
