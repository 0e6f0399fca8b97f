"""Create a backup, verifying it before it gets its final name."""

import shutil
from importlib import metadata
from pathlib import Path
from typing import Any

from django.conf import settings
from django.db import connection
from django.utils.translation import gettext as _

from boucle.foundation.core import clock
from boucle.foundation.running.backups import archive, postgresql, sqlite, tables
from boucle.foundation.running.backups.archive import BackupError
from boucle.foundation.territories.basemap import sharing


def create_backup(*, target: Path) -> dict[str, Any]:
    """Write a backup as a .tar.gz readable only by its owner, and return its manifest."""
    names = tables.list_content_tables()
    if not names:
        raise BackupError(_("There is nothing to back up yet: the database is empty."))
    target.parent.mkdir(parents=True, exist_ok=True)
    with archive.temporary_folder(target.parent) as folder:
        engine = sqlite if connection.vendor == "sqlite" else postgresql
        facts = {"engine": connection.vendor, "made_at": clock.now().isoformat(), "version": metadata.version("boucle")}
        facts |= engine.dump_database(folder, names)
        sharing.synchronize()  # this server may not have downloaded the basemap yet
        (folder / archive.KEY_FILE).write_text(settings.SECRET_KEY, encoding="utf-8")
        for name in (archive.SETTINGS_FILE, archive.BASEMAP_FILE):
            if (Path(settings.DATA) / name).exists():
                shutil.copyfile(Path(settings.DATA) / name, folder / name)
        packed = archive.create_archive(folder, facts)
        manifest = verify_backup(source=packed)
        packed.replace(target)
    return manifest


def verify_backup(*, source: Path) -> dict[str, Any]:
    with archive.temporary_folder(Path(settings.DATA)) as folder:
        return archive.extract_and_verify(source, folder)
