"""Queue dataset imports, and run them in the worker while recording their progress."""

import logging
import re
import shutil
import time
from dataclasses import dataclass
from datetime import timedelta
from http import HTTPStatus
from pathlib import Path
from typing import IO, Any
from urllib.parse import urlsplit

from django.conf import settings
from django.db import transaction
from django.utils.translation import gettext as _

from boucle.during.crisis.sources import error_messages
from boucle.foundation.core import clock, http_client, ids, wakeup
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.server.backups import archive
from boucle.foundation.territories.basemap import loader
from boucle.foundation.territories.enums import Dataset, LoadStatus
from boucle.foundation.territories.models import DatasetLoad
from boucle.site.setup.datasets import publishers, queries
from boucle.site.setup.datasets.actions import loaders

logger = logging.getLogger("boucle.datasets")
MAX_FILE_BYTES = 1_000_000_000
DOWNLOAD_SECONDS = 3600
PROGRESS_SECONDS = 2
UPLOAD_WAIT = timedelta(hours=1)
SUFFIX = re.compile(r"(\.(osm|pbf|geojson|json|csv|gz|bz2|zip))+$")  # the street importer picks its format by suffix


def get_upload_folder() -> Path:
    return Path(settings.DATA) / "uploads"


def request_load(*, dataset: Dataset, file: IO[bytes] | None = None) -> None:
    """Queue the import of a dataset, from `file` or else by download from its publisher.

    Raise NotAllowedError if the dataset is already queued or being imported.
    """
    upload = _save_upload(file) if file else ""
    with transaction.atomic():
        current = DatasetLoad.objects.select_for_update().filter(dataset=dataset).first()
        if current is not None and queries.is_busy(current):
            _delete_upload(upload)
            raise NotAllowedError(_("This data is already being loaded."))
        _delete_upload(current.upload if current else "")
        DatasetLoad(dataset=dataset, status=LoadStatus.QUEUED, upload=upload, updated_at=clock.now()).save()
        wakeup.wake_workers()


def _save_upload(file: IO[bytes]) -> str:
    suffix = SUFFIX.search(file.name.lower()[-24:])
    name = f"{ids.uuid7()}{suffix[0] if suffix else ''}"
    get_upload_folder().mkdir(exist_ok=True)
    with (get_upload_folder() / name).open("wb") as copy:
        shutil.copyfileobj(file, copy)
    return name


def _delete_upload(name: str) -> None:
    if name:
        (get_upload_folder() / name).unlink(missing_ok=True)


@dataclass
class _ProgressRecorder:
    dataset: str
    next_at: float = 0

    def __call__(self, message: str) -> None:
        if time.monotonic() >= self.next_at:
            self.next_at = time.monotonic() + PROGRESS_SECONDS
            self.save(LoadStatus.RUNNING, message)

    def save(self, status: LoadStatus, message: str) -> None:
        DatasetLoad.objects.filter(pk=self.dataset).update(status=status, message=message[:500], updated_at=clock.now())


def run_next_load() -> bool:
    """Claim and run one queued load; return whether there was one."""
    queued = DatasetLoad.objects.filter(status=LoadStatus.QUEUED)
    here = (each for each in queued if not each.upload or _is_claimable(each))
    load = min(here, key=lambda each: Dataset.values.index(each.dataset), default=None)
    if load is None or not queued.filter(pk=load.pk).update(status=LoadStatus.RUNNING, updated_at=clock.now()):
        return False
    dataset, progress = Dataset(load.dataset), _ProgressRecorder(load.dataset)
    try:
        with archive.temporary_folder(Path(settings.DATA)) as folder:
            paths = [get_upload_folder() / load.upload] if load.upload else _download_all(dataset, folder, progress)
            progress.save(LoadStatus.DONE, loaders.load(dataset=dataset, paths=paths, on_progress=progress))
    except NotAllowedError as error:
        progress.save(LoadStatus.FAILED, str(error))
    except OSError as error:
        progress.save(LoadStatus.FAILED, archive.format_filesystem_error(error))
    except Exception as error:
        logger.warning("dataset failed", exc_info=True)
        progress.save(LoadStatus.FAILED, _("Unexpected error: %(error)s.") % {"error": type(error).__name__})
    _delete_upload(load.upload)
    return True


def _is_claimable(load: DatasetLoad) -> bool:
    """Return whether this server should import an uploaded file, on a site that runs on several servers.

    The file is on the disk of the server that received it, so that server normally imports it. After UPLOAD_WAIT any
    server may try. The import then fails with an error message, rather than staying queued for ever.
    """
    return (get_upload_folder() / load.upload).exists() or clock.now() - load.updated_at > UPLOAD_WAIT


def _download_all(dataset: Dataset, folder: Path, progress: _ProgressRecorder) -> list[Path]:
    urls = publishers.list_urls(dataset, list(queries.select_communes()), loader.get_served_area())
    if not urls:
        raise NotAllowedError(_("This territory is too large for a download: upload a file."))
    paths = [folder / f"{number}{'.osm' if dataset == Dataset.STREETS else ''}" for number in range(len(urls))]
    for number, (url, path) in enumerate(zip(urls, paths, strict=True), 1):
        with path.open("wb") as file:
            _download(url, file, f"{number}/{len(urls)}", progress)
    return paths


def _download(url: str, file: IO[bytes], position: str, progress: _ProgressRecorder) -> None:
    def write(chunk: bytes) -> None:
        file.write(chunk)
        progress(_("Downloading file %(number)s: %(size)d MB…") % {"number": position, "size": file.tell() // 10**6})

    options: dict[str, Any] = {"timeout": DOWNLOAD_SECONDS, "max_bytes": MAX_FILE_BYTES}
    try:
        status = http_client.fetch(url, user_agent=f"Boucle (+{settings.ORIGIN})", on_chunk=write, **options).status
    except http_client.FetchError as error:
        is_offline = error.reason == "name"
        reason = (
            _("This server may have no Internet access.") if is_offline else error_messages.format_error(error.reason)
        )
    else:
        if status == HTTPStatus.OK:
            return
        reason = _("The service returned HTTP error %(status)d.") % {"status": status}
    message = _("The download from %(host)s failed. %(reason)s Try again, or upload a file.")
    raise NotAllowedError(message % {"host": urlsplit(url).hostname, "reason": reason})
