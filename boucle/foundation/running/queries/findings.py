"""The result of one check of `boucle doctor`."""

from dataclasses import dataclass

from django.conf import settings
from django.utils.translation import gettext as _

from boucle.foundation.running.backups import archive


@dataclass(frozen=True)
class Finding:
    """The result of a check. `level` is "ok", "advice" or "problem", and `mend` is the remedy, if any."""

    level: str
    what: str
    mend: str = ""


def format_settings_hint(remedy: str) -> str:
    if "BOUCLE_" not in remedy and "DATABASE_URL" not in remedy:
        return ""
    file = {"file": settings.DATA / archive.SETTINGS_FILE}
    return _("Settings are lines NAME=value of %(file)s. Start the site again after a change.") % file
