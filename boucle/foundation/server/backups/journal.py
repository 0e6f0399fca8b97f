"""The journal of endings: a signed file beside the backups, which outlives the database."""

import json
import logging
import os
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from datetime import datetime, timedelta
from pathlib import Path
from uuid import UUID

from django.conf import settings
from django.db import DatabaseError
from django.utils.translation import gettext as _

from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.personal_data.actions.endings import compute_digest
from boucle.foundation.personal_data.models import Ending
from boucle.foundation.server.backups import archive
from boucle.foundation.server.backups.archive import BackupError

logger = logging.getLogger("boucle.copies")
REFRESH_INTERVAL = timedelta(minutes=10)  # its date tells a restore until when it can be trusted


@dataclass(frozen=True)
class Journal:
    endings: dict[UUID, Ending]
    written_at: datetime


def build_path(folder: Path) -> Path:
    """The name depends on the secret key, so that a new site does not overwrite the journal of a lost one."""
    return folder / f"endings-{compute_digest('journal')[:8]}.txt"


def read_file(folder: Path) -> Journal | None:
    path = build_path(folder)
    if not path.exists():
        return None
    signature, _newline, body = path.read_text(encoding="ascii", errors="replace").strip().partition("\n")
    if signature != compute_digest(body):
        message = _(
            "The journal %(path)s is truncated or altered. Put back a whole copy, or move it to restore without it."
        )
        raise BackupError(message % {"path": path})
    content = json.loads(body)
    endings = {
        UUID(uid): Ending(uid=UUID(uid), at=datetime.fromisoformat(at), kind=kind, content=values)
        for uid, at, kind, values in content["endings"]
    }
    return Journal(endings, datetime.fromisoformat(content["written_at"]))


def read_database(made_at: datetime) -> Journal | None:
    """Return the endings of the database in place, unless it is lost, damaged, or new since the backup `made_at`."""
    try:
        if not User.objects.filter(joined_at__lte=made_at).exists():
            return None
        return Journal(Ending.objects.in_bulk(field_name="uid"), clock.now())
    except DatabaseError:
        logger.debug("no endings in the replaced database", exc_info=True)
        return None


def write_file(folder: Path) -> None:
    """Keep what the file already holds: this database may be older than it."""
    path = build_path(folder)
    try:
        former = read_file(folder)
    except BackupError:
        logger.warning("damaged journal set aside", exc_info=True)
        path.replace(path.with_suffix(".damaged"))
        former = None
    now = clock.now()
    endings = (former.endings if former else {}) | Ending.objects.in_bulk(field_name="uid")
    rows = [[str(each.uid), each.at.isoformat(), each.kind, each.content] for each in endings.values()]
    body = json.dumps({"written_at": now.isoformat(), "endings": rows})
    folder.mkdir(parents=True, exist_ok=True)
    with archive.temporary_folder(folder) as scratch, (scratch / path.name).open("w", encoding="ascii") as file:
        file.write(f"{compute_digest(body)}\n{body}\n")
        file.flush()
        os.fsync(file.fileno())
        (scratch / path.name).chmod(0o600)
        (scratch / path.name).replace(path)


@contextmanager
def use_key(backed_up: Path) -> Iterator[bool]:
    """Hash with a backup's secret key, as its site did. Yield whether that is this site's key."""
    own = settings.SECRET_KEY
    if backed_up.exists():
        settings.SECRET_KEY = backed_up.read_text(encoding="utf-8")
    try:
        yield own == settings.SECRET_KEY
    finally:
        settings.SECRET_KEY = own
