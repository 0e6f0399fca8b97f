"""Check that the worker keeps the static copy up to date. Each machine has its own, so its state is in files."""

from contextlib import suppress
from datetime import UTC, datetime, timedelta
from pathlib import Path

from django.conf import settings
from django.utils.translation import gettext as _

from boucle.foundation.core import clock, formatting
from boucle.foundation.server.findings import Finding
from boucle.foundation.server.models import StoredSetting
from boucle.foundation.server.queries import stored_settings

MAX_AGE = timedelta(hours=2)


def get_outcome_file() -> Path:
    """Return the file written after each whole refresh. It holds the cause of a failure, or nothing."""
    return Path(settings.DATA) / "static-copy-outcome"


def is_kept() -> bool:
    """After a restore, the copy may hold orders that the database has lost."""
    return StoredSetting.objects.filter(name=stored_settings.RESTORED_TO).exists()


def diagnose_static_copy() -> Finding:
    if is_kept():
        return Finding("advice", _("The static copy is kept as it is until the restore is confirmed"))
    remedy = _("Run: boucle export refresh. If that works, check the worker and the unit’s ReadWritePaths.")
    file = get_outcome_file()
    with suppress(FileNotFoundError):
        if cause := file.read_text(encoding="utf-8"):
            return Finding("problem", _("The static copy cannot be refreshed: %(cause)s") % {"cause": cause}, remedy)
        made_at = datetime.fromtimestamp(file.stat().st_mtime, UTC)
        dated = _("Latest static copy: %(moment)s") % {"moment": formatting.format_compact_datetime(made_at)}
        if clock.now() - made_at > MAX_AGE:
            return Finding("problem", dated, remedy)
        return Finding("ok", dated)
    return Finding("advice", _("There is no static copy yet"), remedy)
