"""Merge a person's stored remarks with newly imported ones. No remark is ever dropped."""

import re
from datetime import date

from django.utils.translation import gettext as _

from boucle.foundation.core import text

DENIAL = re.compile(r"\b(?:plus|pas|sans|arret|fin|no longer)\b([^,;.\n]*)")
EARLIER_MARK = re.compile(r" \[[^\[\]]+ \d\d/\d\d/\d{4}\]$")


def merge(stored: str, new: str, stored_on: date) -> str:
    """Return the new remarks followed by the stored ones, one per line.

    A stored line is marked as outdated, with the date `stored_on`, if a new line supersedes it. “Étage : 2” supersedes
    “Étage : 1”, because the label is the same. “Plus de fauteuil” (no more wheelchair) supersedes any line with
    “fauteuil”.
    """
    lines = new.splitlines()
    labels = set(map(_get_label, lines)) - {""}
    denied = {word for phrase in DENIAL.findall(text.fold(new)) for word in text.tokenize(phrase) if len(word) > 4}
    for line in stored.splitlines():
        if EARLIER_MARK.sub("", line) not in lines:
            is_superseded = _get_label(line) in labels or denied.intersection(text.tokenize(line))
            lines.append(mark_earlier(line, stored_on) if is_superseded and not EARLIER_MARK.search(line) else line)
    return "\n".join(dict.fromkeys(lines))


def mark_earlier(line: str, stored_on: date) -> str:
    mark = _("earlier value, %(date)s") % {"date": f"{stored_on:%d/%m/%Y}"}
    return f"{line} [{mark}]"


def list_current_values(remarks: str) -> list[tuple[str, str]]:
    """Return (label, value), both normalized, for each “label: value” remark that is not marked as outdated."""
    lines = (line.split(":", 1) for line in remarks.splitlines() if ":" in line and not EARLIER_MARK.search(line))
    return [(" ".join(text.tokenize(label)), " ".join(text.tokenize(value))) for label, value in lines]


def _get_label(line: str) -> str:
    return line.partition(":")[0].strip().casefold() if ":" in line else ""
