"""The result of one check of `boucle doctor`."""

import re
from dataclasses import dataclass

from django.conf import settings
from django.utils.translation import gettext as _

from boucle.foundation.server.backups import archive

SETUP_PATHS = {
    r"BOUCLE_(SMTP|MAIL_FROM)": "settings/email/",
    r"BOUCLE_SMS": "settings/sms/",
    r"BOUCLE_(ORIGIN|BEHIND_PROXY)": "settings/origin/",
    r"boucle (addresses|basemap) load": "map-data/",
}


@dataclass(frozen=True)
class Finding:
    """The result of a check. `level` is "ok", "advice" or "problem", and `what` is the sentence that reports it."""

    level: str
    what: str
    remedy: str = ""

    @property
    def setup_path(self) -> str:
        """Return the path of the set-up page that fixes the problem. Return "" if it must be fixed from a shell."""
        return next((path for pattern, path in SETUP_PATHS.items() if re.search(pattern, self.remedy)), "")


def format_settings_hint(remedy: str) -> str:
    if "BOUCLE_" not in remedy and "DATABASE_URL" not in remedy:
        return ""
    file = {"file": settings.DATA / archive.SETTINGS_FILE}
    return _("Settings go in %(file)s, one per line: NAME=value. Restart the site after any change.") % file
