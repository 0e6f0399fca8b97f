"""The standby laptop's requests to the site: pairing, refreshing its copy of the database, and sending its changes."""

from contextlib import suppress
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

import orjson
from django.conf import settings
from django.utils.translation import gettext as _

from boucle.foundation.core import http_client, http_errors, ids
from boucle.foundation.server.backups import archive
from boucle.foundation.territories.basemap import tilefile
from boucle.standby.copies import actions as copies_actions
from boucle.standby.copies import tables
from boucle.standby.journals.actions import receive
from boucle.standby.laptop import client, state
from boucle.standby.laptop.actions import backups, exchange, modes
from boucle.standby.laptop.state import Mode, State
from boucle.standby.models import StandbyError

EXCHANGE_SECONDS, SLOW_LINK = 180, 5_000  # a link that dies must not hold up the next exchange; bytes a second
MAX_ROUNDS = 3


def pair(*, site: str, code: str) -> None:
    """Send a pairing code to the site at the URL `site`, and save the key received.

    The laptop's unsent changes are kept.
    """
    parts = urlsplit(http_client.normalize_url(site))
    if not parts.netloc:
        raise StandbyError(http_errors.format_error("address"))
    origin = f"{parts.scheme}://{parts.netloc}"
    payload = client.post(State(site=origin), "pair", code.encode() or b" ", timeout=client.PROBE_SECONDS)
    copy = state.load().copy
    if copy and origin != state.load().site and payload.get("site") != ids.hash_secret(copy["secret_key"]):
        with modes.report_disk_errors():
            _give_up_copy()  # it is another site's
    state.change(site=origin, laptop=payload["laptop"], key=payload["key"], error="")


def ping() -> Any:
    return client.post(state.load(), "ping", b" ", timeout=client.PROBE_SECONDS)


def synchronize() -> None:
    """Send the laptop's changes, if it has taken over, and fetch the site's.

    A StandbyError is saved for the laptop's screen, then raised.
    """
    if not state.load().key:
        return
    try:
        ping()  # fail fast, rather than wait behind a transfer whose link has died
        with state.lock("sync"), modes.report_disk_errors():
            if not any(_run_round() for _round in range(MAX_ROUNDS)):
                raise StandbyError(_("Both sides are changing the same things. The laptop tries again shortly."))
    except StandbyError as error:
        with suppress(OSError):  # saving the error fails if the disk is full
            state.change(error=str(error))
        raise


def accept_restore() -> None:
    """On standby, follow a site that was restored on purpose. The newer copy is backed up first."""
    with state.lock("sync"), modes.report_disk_errors():
        if state.load().mode == Mode.STANDBY and (site := ping()).get("is_behind"):
            _give_up_copy()
            state.change(abandoned=[[site["point"]["made_at"] if site["point"] else 0, site["now"]]])
    synchronize()


def _give_up_copy() -> None:
    backups.back_up_copy()
    state.change(copy=state.load().copy | {"served_at": ""})


def _run_round() -> bool:
    """Return False if another round is needed."""
    current = state.load()
    site = client.post(current, "ping", b" ", timeout=client.PROBE_SECONDS)
    if site.get("is_behind", False) != current.is_site_behind:
        state.change(is_site_behind=not current.is_site_behind)
    if site.get("is_behind"):
        _prepare_refill(current, site)
    if current.mode == Mode.ACTIVE:
        return _exchange(site)
    message = ""
    if current.mode == Mode.RETURNING:
        current = modes.write_journal()
        payload = client.post(current, "journal", modes.build_hand_back_file(current))
        state.change(acknowledged=current.number)
        message = receive.format_outcome(payload["changes"], payload["conflicts"])
    _check_version(site)
    copy = _refresh_copy(current, site)
    modes.return_to_standby(returned=current, message=message)
    if state.load().mode == Mode.STANDBY:
        _confirm_copy(copy)
        _refresh_basemap(state.load())
        backups.purge_backups()
    return True


def _check_version(site: dict[str, Any]) -> None:
    if site["version"] != tables.get_version():
        message = _("The site runs Boucle %(site)s and this laptop runs %(laptop)s. Install the same version on both.")
        raise StandbyError(message % {"site": site["version"], "laptop": tables.get_version()})


def _prepare_refill(current: State, site: dict[str, Any]) -> None:
    if current.mode == Mode.STANDBY:  # somebody must choose, because the restore may be meant to undo a mistake
        raise StandbyError(_("The site was restored from a backup. This laptop holds newer data, and keeps it."))
    _check_version(site)
    point = site["point"]
    if not point or any(start < point["made_at"] < end for start, end in current.abandoned):
        raise StandbyError(
            _(
                "The site has lost data, and cannot be compared with this laptop, which keeps everything. Carry on "
                "here. Ask the administrator to restore a backup from before the outage with: boucle restore FILE "
                "--yes --laptop"
            )
        )
    if point["uid"] == current.point:
        return
    with archive.temporary_folder(Path(settings.DATA)) as folder:
        base = folder / state.BASE_FILE
        copies_actions.create_empty_copy(path=base)
        if _apply_download(base, client.download(current, "restore_point", b"{}", folder))["uid"] != point["uid"]:
            raise StandbyError(_("The download was interrupted. The previous copy is kept."))
        modes.start_refill(base=base, point=point)


def _exchange(site: dict[str, Any]) -> bool:
    """Send and receive while the team works. No lock that the team needs is held during a transfer."""
    _check_version(site)
    with state.lock("mode"):
        if (current := state.load()).mode != Mode.ACTIVE:
            return False
        state.adopt_site_settings(current)
        exchange.write_journal(finished := exchange.finish_steps(), is_exchange=True)
        received = site["received"] if finished.series == current.series and not site["is_behind"] else 0
        current = exchange.finish_steps()
    if numbers := range(received + 1, current.number):
        file = modes.build_hand_back_file(current, numbers)
        client.post(current, "journal", file, timeout=EXCHANGE_SECONDS + len(file) / SLOW_LINK)
    copy = _refresh_copy(current, site)
    with state.lock("mode"):
        latest = state.load()
        if (latest.mode, latest.number) != (Mode.ACTIVE, current.number) or not exchange.take_in_copy(latest, copy):
            return False
    _confirm_copy(copy)
    return True


def _refresh_copy(current: State, site: dict[str, Any]) -> dict[str, Any]:
    path = state.get_path(state.COPY_FILE)
    version = tables.get_version()
    with archive.temporary_folder(Path(settings.DATA)) as folder:
        target = path if path.exists() and current.copy_version == version else folder / state.COPY_FILE
        if target != path:
            copies_actions.create_empty_copy(path=target)
        digests = copies_actions.load_digests(path=target)
        known = orjson.dumps(site["digests"] if site["digests"] == tables.hash_digests(digests) else digests)
        timeout = EXCHANGE_SECONDS if current.mode == Mode.ACTIVE and digests else client.TRANSFER_SECONDS
        download = client.download(current, "copy", known, folder, timeout=timeout)
        with state.lock("mode"):  # a takeover must find the copy and its time in agreement
            copy = _apply_download(target, download)
            if target != path:
                for suffix in ("-wal", "-shm"):
                    path.with_name(path.name + suffix).unlink(missing_ok=True)
                state.replace_durably(target, path)
            state.change(copy=current.copy | copy, copy_version=version, error="")
    return copy


def _apply_download(target: Path, download: Path) -> dict[str, Any]:
    with download.open("rb") as lines:
        try:
            return copies_actions.update_copy(path=target, lines=lines)
        except orjson.JSONDecodeError:
            raise StandbyError(_("The download was interrupted. The previous copy is kept.")) from None


def _confirm_copy(copy: dict[str, Any]) -> None:
    client.post(state.load(), "confirm_copy", copy["copied_at"].encode(), timeout=client.PROBE_SECONDS)


def _refresh_basemap(current: State) -> None:
    if (version := current.copy["basemap"]) and version != current.basemap:
        with archive.temporary_folder(Path(settings.DATA)) as folder:
            state.replace_durably(client.download(current, "basemap", b" ", folder), tilefile.get_path())
        state.change(basemap=version)
