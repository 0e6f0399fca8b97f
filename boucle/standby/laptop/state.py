"""The laptop's mode and files, shared by its processes through `laptop.json` and file locks."""

import fcntl
import json
import os
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import asdict, dataclass, field, replace
from enum import StrEnum
from pathlib import Path
from typing import Any

from django.conf import settings
from django.utils import timezone

from boucle.foundation.core import clock
from boucle.standby.pairing.queries import MAX_SILENCE

DEFAULT_PORT = 8100
STATE_FILE, COPY_FILE, BASE_FILE = "laptop.json", "copy.sqlite3", "base.sqlite3"


class Mode(StrEnum):
    STANDBY = "standby"  # only refreshes its copy of the site
    ACTIVE = "active"  # runs the crisis workspace
    RETURNING = "returning"  # accepts no input, and waits for the site to merge its journal


@dataclass(frozen=True)
class State:
    mode: str = Mode.STANDBY
    site: str = ""  # its URL
    laptop: int = 0  # the id of its Laptop row on the site
    key: str = ""
    # Describes the site as of the last copy; empty if that copy is unusable.
    copy: dict[str, Any] = field(default_factory=dict)
    copy_version: str = ""
    basemap: str = ""
    takeover: str = ""  # a UUID, new each time the laptop goes from standby to active
    base: dict[str, Any] = field(default_factory=dict)  # `copy` and `key`, as of the takeover or the last exchange
    base_file: str = BASE_FILE  # the rows with which the next journal is compared
    series: str = ""  # a UUID for the journals that start from the same copy; empty for a takeover's first series
    point: str = ""  # the site's restore point, if the series starts from it
    # Periods of the site's history, as timestamps, that a restore undid and that the laptop does not hold.
    abandoned: list[list[float]] = field(default_factory=list)
    is_site_behind: bool = False  # the site was restored, and lacks data that the laptop has
    exchanged_at: float = 0  # a timestamp, by the laptop's clock
    number: int = 0  # of the current journal
    acknowledged: int = 0  # number of the last journal that the site has received
    outcome: str = ""  # of the last hand-back
    error: str = ""  # of the last exchange with the site
    host: str = ""  # where the server listens
    port: int = DEFAULT_PORT

    @property
    def series_id(self) -> str:
        return self.series or self.takeover

    @property
    def since(self) -> str:
        """Return when the site served the copy on which the laptop's data rests."""
        return str((self.copy if self.mode == Mode.STANDBY else self.base).get("served_at", ""))

    @property
    def is_linked(self) -> bool:
        return not self.error and 0 <= clock.now().timestamp() - self.exchanged_at < MAX_SILENCE.total_seconds()


def get_path(name: str) -> Path:
    return Path(settings.DATA) / name


def get_journal_path(current: State, number: int) -> Path:
    return get_path(f"journal-{current.series_id}-{number}.json.gz")


def is_laptop() -> bool:
    return get_path(STATE_FILE).exists()


def load() -> State:
    return State(**json.loads(get_path(STATE_FILE).read_bytes())) if is_laptop() else State()


def change(**values: Any) -> State:
    with lock("state"):
        changed = replace(load(), **values)
        write_atomically(get_path(STATE_FILE), json.dumps(asdict(changed)).encode())
    return changed


def write_atomically(path: Path, content: bytes) -> None:
    partial = path.with_name(f"{path.name}.partial")
    try:
        partial.touch(mode=0o600)
        partial.write_bytes(content)
        replace_durably(partial, path)
    finally:
        partial.unlink(missing_ok=True)


def replace_durably(source: Path, target: Path) -> None:
    """Rename a file so that a power cut leaves either the old one or the whole new one."""
    _fsync(source)
    source.replace(target)
    _fsync(target.parent)


def _fsync(path: Path) -> None:
    descriptor = os.open(path, os.O_RDONLY)
    try:
        os.fsync(descriptor)
    finally:
        os.close(descriptor)


@contextmanager
def lock(name: str, *, is_shared: bool = False) -> Iterator[None]:
    with get_path(f"{name}.lock").open("a") as file:
        fcntl.flock(file, fcntl.LOCK_SH if is_shared else fcntl.LOCK_EX)
        yield


@contextmanager
def hold_mode() -> Iterator[State]:
    """Yield the laptop's state. If the laptop is active, hold a shared lock during the block.

    The journal of changes is written under the same lock, so it cannot miss a write made in the block.
    """
    if (current := load()).mode != Mode.ACTIVE:
        yield current
        return
    with lock("writers", is_shared=True):
        adopt_site_settings(current := load())
        yield current


def adopt_site_settings(current: State) -> None:
    """Use the site's secret key and time zone in this process, if the laptop has copied them."""
    site = current.base or current.copy
    settings.SECRET_KEY = site.get("secret_key", settings.SECRET_KEY)
    if (zone := site.get("time_zone", settings.TIME_ZONE)) != settings.TIME_ZONE:
        settings.TIME_ZONE = zone
        timezone.get_default_timezone.cache_clear()  # type: ignore[attr-defined]  # the stubs omit its cache
