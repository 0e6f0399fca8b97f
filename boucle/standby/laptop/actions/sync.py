"""The standby laptop's requests to the site: pairing, refreshing its copy of the database, and sending its changes."""

from collections.abc import Callable
from contextlib import suppress
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

import orjson
from django.conf import settings
from django.urls import reverse
from django.utils import translation
from django.utils.translation import gettext as _

from boucle.foundation.core import http_client, http_errors
from boucle.foundation.running.backups import archive
from boucle.foundation.territories.basemap import tilefile
from boucle.standby.copies import actions as copies_actions
from boucle.standby.copies import tables
from boucle.standby.journals.actions import receive
from boucle.standby.laptop import state
from boucle.standby.laptop.actions import modes
from boucle.standby.laptop.state import Mode, State
from boucle.standby.models import StandbyError

PROBE_SECONDS, TRANSFER_SECONDS = 8.0, 3600.0
MAX_BYTES = 10**12


def pair(*, site: str, code: str) -> None:
    """Send a pairing code to the site at the URL `site`, and save the key received.

    The laptop's unsent changes are kept.
    """
    parts = urlsplit(http_client.normalize_url(site))
    if not parts.netloc:
        raise StandbyError(http_errors.format_error("address"))
    origin = f"{parts.scheme}://{parts.netloc}"
    payload = _post(State(site=origin), "pair", code.encode() or b" ", timeout=PROBE_SECONDS)
    state.change(site=origin, laptop=payload["laptop"], key=payload["key"], error="")


def synchronize() -> None:
    """Send the laptop's changes if it is in returning mode, then refresh its copy of the site.

    Do nothing if the laptop is active or unpaired. A StandbyError is saved for the laptop's screen, then raised.
    """
    if (current := state.load()).mode == Mode.ACTIVE or not current.key:
        return
    try:
        site = _post(current, "ping", b" ", timeout=PROBE_SECONDS)  # fail fast, before a long transfer
        with state.lock("sync"), modes.report_disk_errors():
            _hand_back_and_refresh(site["version"])
    except StandbyError as error:
        with suppress(OSError):  # saving the error fails if the disk is full
            state.change(error=str(error))
        raise


def _hand_back_and_refresh(site_version: str) -> None:
    current = state.load()
    if current.mode == Mode.RETURNING:
        current = modes.write_journal()
        payload = _post(current, "journal", modes.build_hand_back_file(current))
        state.change(
            acknowledged=current.number, outcome=receive.format_outcome(payload["changes"], payload["conflicts"])
        )
    if site_version != tables.get_version():
        message = _("The site runs Boucle %(site)s and this laptop runs %(laptop)s. Install the same version on both.")
        raise StandbyError(message % {"site": site_version, "laptop": tables.get_version()})
    if current.mode != Mode.ACTIVE:
        _refresh_copy(current)
        modes.return_to_standby(returned=current)
        _refresh_basemap(state.load())


def _refresh_copy(current: State) -> None:
    path, version = state.get_path(state.COPY_FILE), tables.get_version()
    with archive.temporary_folder(Path(settings.DATA)) as folder:
        target = path if path.exists() and current.copy_version == version else folder / state.COPY_FILE
        if target != path:
            copies_actions.create_empty_copy(path=target)
        known = orjson.dumps(copies_actions.load_digests(path=target))
        with _download(current, "copy", known, folder).open("rb") as lines:
            try:
                site = copies_actions.update_copy(path=target, lines=lines)
            except orjson.JSONDecodeError:
                raise StandbyError(_("The download was interrupted. The previous copy is kept.")) from None
        with state.lock("mode"):
            if target != path:
                for suffix in ("-wal", "-shm"):
                    path.with_name(path.name + suffix).unlink(missing_ok=True)
                state.replace_durably(target, path)
            state.change(copy=site, copy_version=version, error="")
        _post(current, "confirm_copy", site["copied_at"].encode(), timeout=PROBE_SECONDS)


def _refresh_basemap(current: State) -> None:
    if (version := current.copy["basemap"]) and version != current.basemap:
        with archive.temporary_folder(Path(settings.DATA)) as folder:
            state.replace_durably(_download(current, "basemap", b" ", folder), tilefile.get_path())
        state.change(basemap=version)


def _download(current: State, endpoint: str, body: bytes, folder: Path) -> Path:
    with (folder / endpoint).open("wb") as file:
        _post(current, endpoint, body, on_chunk=file.write)
    return folder / endpoint


def _post(
    current: State,
    endpoint: str,
    body: bytes,
    *,
    timeout: float = TRANSFER_SECONDS,
    on_chunk: Callable[[bytes], object] | None = None,
) -> Any:
    headers = {
        "Authorization": f"Bearer {current.laptop}:{current.key}",
        "Accept-Language": translation.get_language() or settings.LANGUAGE_CODE,
        "Content-Type": "application/octet-stream",
    }
    is_encrypted = current.site.startswith("https://")
    try:
        response = http_client.fetch(
            current.site + reverse("standby:api", args=[endpoint]),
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
