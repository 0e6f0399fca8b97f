"""Remember why a backup job failed, until it next succeeds."""

import logging
from collections.abc import Callable

from django.conf import settings
from django.db import DatabaseError
from django.utils import translation

from boucle.foundation.core.languages import get_language_code, site_language, use_language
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
        _store(job, error)
        return False
    clear(job)
    return True


def clear(job: str) -> None:
    _store(job, None)


def load() -> dict[str, str]:
    """Return the causes, by job, in the reader's language. The database may be the one that is failing."""
    jobs = {_build_name(job): job for job in (BACKUP, JOURNAL, REHEARSAL)}
    try:
        return {jobs[each.name]: each.value for each in StoredSetting.objects.filter(name__in=jobs)}
    except DatabaseError:
        logger.info("backup failures not read", exc_info=True)
        return {}


def _build_name(job: str) -> str:
    language = translation.get_supported_language_variant(get_language_code())
    return f"{job}_{language}"


def _store(job: str, error: Exception | None) -> None:
    for language, _name in settings.LANGUAGES:
        with use_language(language):
            _store_cause(job, _describe(error) if error else "")


def _store_cause(job: str, cause: str) -> None:
    if load().get(job, "") == cause:
        return
    try:
        if cause:
            StoredSetting.objects.update_or_create(name=_build_name(job), defaults={"value": cause})
        else:
            StoredSetting.objects.filter(name=_build_name(job)).delete()
    except DatabaseError:  # its own disk may be full, which is reported too
        logger.warning("backup failure not stored", exc_info=True)


def _describe(error: Exception) -> str:
    if isinstance(error, OSError):
        return format_filesystem_error(error)
    return str(error) if isinstance(error, BackupError) else type(error).__name__
