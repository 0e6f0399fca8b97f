"""Remember why a backup job failed, until it next succeeds."""

import logging
from collections.abc import Callable

from django.db import DatabaseError

from boucle.foundation.core.languages import site_language
from boucle.foundation.server.backups.archive import BackupError, format_filesystem_error
from boucle.foundation.server.models import StoredSetting

logger = logging.getLogger("boucle.copies")
BACKUP = "backup_failure"
JOURNAL = "journal_failure"
REHEARSAL = "rehearsal_failure"


@site_language()
def attempt(job: str, work: Callable[[], object]) -> bool:
    try:
        work()
    except Exception as error:
        logger.warning("backup job failed", exc_info=True)
        _store(job, _describe(error))
        return False
    clear(job)
    return True


def clear(job: str) -> None:
    _store(job, "")


def load() -> dict[str, str]:
    """Return the causes, by job. The database may be the one that is failing."""
    try:
        return dict(StoredSetting.objects.filter(name__in=(BACKUP, JOURNAL, REHEARSAL)).values_list("name", "value"))
    except DatabaseError:
        logger.info("backup failures not read", exc_info=True)
        return {}


def _store(job: str, cause: str) -> None:
    if load().get(job, "") == cause:
        return
    try:
        if cause:
            StoredSetting.objects.update_or_create(name=job, defaults={"value": cause})
        else:
            StoredSetting.objects.filter(name=job).delete()
    except DatabaseError:  # its own disk may be full, which is reported too
        logger.warning("backup failure not stored", exc_info=True)


def _describe(error: Exception) -> str:
    if isinstance(error, OSError):
        return format_filesystem_error(error)
    return str(error) if isinstance(error, BackupError) else type(error).__name__
