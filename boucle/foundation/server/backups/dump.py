"""Create a backup, verifying it before it gets its final name."""

import shutil
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from importlib import metadata
from pathlib import Path
from typing import Any

from django.conf import settings
from django.db import OperationalError, connection
from django.utils.translation import gettext as _

from boucle.foundation.core import clock
from boucle.foundation.server.backups import age, archive, postgresql, sqlite, staging, tables
from boucle.foundation.server.backups.archive import BackupError
from boucle.foundation.territories.basemap import sharing


def create_backup(*, target: Path, scratch: Path | None = None, also_for: age.Keys = ()) -> dict[str, Any]:
    """Write a backup readable only by its owner, and return its manifest.

    If the site has a public key, encrypt it for that key and those of `also_for`. Its clear temporary files then go in
    `scratch` or the data folder. Otherwise they go beside the target, which works when the data disk is full.
    """
    public_keys = [age.get_public_key(), *also_for] if age.is_enabled() else []
    scratch = (scratch or Path(settings.DATA)) if public_keys else target.parent
    with _readable_database(scratch):
        return _write_backup(target, scratch, public_keys)


def verify_backup(*, source: Path, scratch: Path | None = None, keys: age.Keys = ()) -> dict[str, Any]:
    """Extract and check a backup in a temporary folder of `scratch`, which defaults to the data folder."""
    with archive.temporary_folder(scratch or Path(settings.DATA)) as folder:
        return age.open_backup(source, folder, keys)


@contextmanager
def _readable_database(scratch: Path) -> Iterator[None]:
    """Use a snapshot in `scratch` if SQLite cannot open the database, as on a full disk when the site is stopped."""
    with ExitStack() as stack:
        try:
            connection.ensure_connection()
        except OperationalError:
            if connection.vendor != "sqlite":
                raise
            scratch.mkdir(parents=True, exist_ok=True)
            snapshot = sqlite.create_snapshot(stack.enter_context(archive.temporary_folder(scratch)))
            stack.enter_context(staging.use_sqlite_file(snapshot))
        yield


def _write_backup(target: Path, scratch: Path, public_keys: list[str]) -> dict[str, Any]:
    names = tables.list_content_tables()
    if not names:
        raise BackupError(_("There is nothing to back up yet: the database is empty."))
    target.parent.mkdir(parents=True, exist_ok=True)
    with archive.temporary_folder(scratch) as folder:
        engine = sqlite if connection.vendor == "sqlite" else postgresql
        facts = {"engine": connection.vendor, "made_at": clock.now().isoformat(), "version": metadata.version("boucle")}
        facts |= engine.dump_database(folder, names)
        sharing.synchronize()  # this server may not have downloaded the basemap yet
        (folder / archive.KEY_FILE).write_text(settings.SECRET_KEY, encoding="utf-8")
        for name in (archive.SETTINGS_FILE, archive.BASEMAP_FILE):
            if (Path(settings.DATA) / name).exists():
                shutil.copyfile(Path(settings.DATA) / name, folder / name)
        _record_public_key(folder / archive.SETTINGS_FILE)
        packed = archive.create_archive(folder, facts)
        manifest = verify_backup(source=packed, scratch=scratch)
        if public_keys:
            age.encrypt(packed, target, public_keys)
        else:
            packed.replace(target)
    return manifest


def _record_public_key(settings_file: Path) -> None:
    """A new server must go on encrypting, even if this one has its key from the environment."""
    if not age.is_enabled():
        return
    merged = archive.merge_settings(settings_file, {age.SETTING: age.get_public_key()})
    settings_file.write_text(merged, encoding="utf-8")
