"""Back up the laptop's data before it can be overwritten. `boucle restore` reads these files."""

from datetime import timedelta
from pathlib import Path

from django.conf import settings

from boucle.foundation.core import clock
from boucle.foundation.server.backups import age, archive, dump, staging
from boucle.standby.copies import actions as copies_actions
from boucle.standby.laptop import state

FOLDER = "kept"
MAX_COUNT = 5
RETENTION = timedelta(days=30)


def back_up_database() -> None:
    state.adopt_site_settings(state.load())
    dump.create_backup(target=state.get_path(FOLDER) / f"laptop-{clock.now():%Y-%m-%d-%H%M%S-%f}{age.get_extension()}")


def back_up_copy() -> None:
    with archive.temporary_folder(Path(settings.DATA)) as folder:
        copies_actions.build_database(path=state.get_path(state.COPY_FILE), target=folder / state.COPY_FILE)
        with staging.use_sqlite_file(folder / state.COPY_FILE):
            back_up_database()


def purge_backups() -> None:
    for rank, path in enumerate(sorted(state.get_path(FOLDER).glob("laptop-*"), reverse=True)):
        if rank >= MAX_COUNT or path.stat().st_mtime < (clock.now() - RETENTION).timestamp():
            path.unlink()
