"""Run `collectstatic` only if a source file has changed. It would otherwise add half a second to each start."""

import hashlib
from pathlib import Path

from django.conf import settings
from django.contrib.staticfiles.finders import get_finders
from django.core.management import call_command

FINGERPRINT_FILE = "collected.txt"  # stored in STATIC_ROOT, so that it is deleted with the static files


def collect_if_changed() -> None:
    stamp = Path(settings.STATIC_ROOT) / FINGERPRINT_FILE
    sources = _compute_fingerprint()
    if stamp.exists() and stamp.read_text(encoding="ascii") == sources:
        return
    stamp.unlink(missing_ok=True)  # so that an interrupted run is repeated at the next start
    call_command("collectstatic", interactive=False, verbosity=0)
    stamp.write_text(sources, encoding="ascii")


def _compute_fingerprint() -> str:
    digest = hashlib.sha256()
    for finder in get_finders():
        for name, storage in finder.list([]):
            stat = Path(storage.path(name)).stat()
            digest.update(f"{name}\0{stat.st_size}\0{stat.st_mtime_ns}\n".encode())
    return digest.hexdigest()
