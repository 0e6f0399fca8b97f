"""The site's accessibility status: not compliant, partially compliant or fully compliant.

A French public body must show this status on every page (decree 2019-768; article 47 of the law of 11 February 2005).
Without an audit, the status must be "not compliant".
"""

import re
from typing import Any, NamedTuple

from django.conf import settings
from django.utils.functional import lazy
from django.utils.translation import gettext as _

AUDIT_PATTERN = re.compile(r"(\d{1,3})\s*%\s*(.*)")  # percent of criteria met, then auditor and date
PARTIAL_PERCENT, FULL_PERCENT = 50, 100


class Conformity(NamedTuple):
    state: str  # none, partial or full
    rate: int | None  # percent of criteria met; None without an audit
    audit: str  # auditor and date


def get_conformity() -> Conformity:
    """Parse the BOUCLE_AUDIT setting. If it is unreadable, assume that there was no audit."""
    match = AUDIT_PATTERN.fullmatch(str(settings.BOUCLE["AUDIT"]).strip())
    rate = int(match[1]) if match and match[2] else None
    if match is None or rate is None or rate > FULL_PERCENT:
        return Conformity("none", None, "")
    if rate == FULL_PERCENT:
        level = "full"
    elif rate >= PARTIAL_PERCENT:
        level = "partial"
    else:
        level = "none"
    return Conformity(level, rate, match[2])


def _format_mention() -> str:
    """Return the statement required in every page's footer."""
    return {
        "none": _("Accessibility: not compliant"),
        "partial": _("Accessibility: partially compliant"),
        "full": _("Accessibility: fully compliant"),
    }[get_conformity().state]


MENTION: Any = lazy(_format_mention, str)()
