"""Download a publisher's answers into a folder, within its quotas."""

import time
from collections.abc import Callable
from dataclasses import dataclass, field
from http import HTTPStatus
from pathlib import Path
from urllib.parse import urlencode, urlsplit

from django.conf import settings
from django.utils.translation import gettext as _

from boucle.foundation.core import http_client, http_errors
from boucle.foundation.core.errors import NotAllowedError

MAX_FILE_BYTES = 1_000_000_000
ANSWER_SECONDS, FILE_SECONDS = 60, 3600
PAUSE_SECONDS = 0.25  # between two requests: Géorisques publishes no quota
DEFAULT_WAIT_SECONDS, MAX_WAIT_SECONDS, MAX_ATTEMPTS = 20, 90, 3  # after "too many requests"


class NotFoundError(NotAllowedError):
    pass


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
        error = _build_error(host, _("The service returned HTTP error %(status)d.") % {"status": response.status})
        raise NotFoundError(str(error)) if response.status == HTTPStatus.NOT_FOUND else error

    def _fetch_patiently(self, url: str, path: Path, seconds: int) -> http_client.Response:
        for attempt in range(1, MAX_ATTEMPTS + 1):
            response = self._fetch(url, path, seconds)
            if response.status != HTTPStatus.TOO_MANY_REQUESTS:
                return response
            asked = response.headers.get("retry-after", "")
            wait = int(asked) if asked.isdecimal() else DEFAULT_WAIT_SECONDS
            if wait > MAX_WAIT_SECONDS or attempt == MAX_ATTEMPTS:
                break
            self.on_progress(http_errors.format_error("429"))
            time.sleep(wait)
        raise _build_error(str(urlsplit(url).hostname), http_errors.format_error("429"))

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


def _build_error(host: str, reason: str) -> NotAllowedError:
    message = _("The download from %(host)s failed. %(reason)s Try again, or upload a file.")
    return NotAllowedError(message % {"host": host, "reason": reason})
