"""Quote log entries in a report without personal data, and mark the quotations that are out of date."""

from dataclasses import replace

from django.db.models import Exists, OuterRef, Q
from django.utils.translation import gettext as _

from boucle.during.crisis.enums import VerificationLevel
from boucle.during.crisis.models import Check, LogEntry, Room, SituationReport
from boucle.during.crisis.reports import sections
from boucle.during.crisis.signals import privacy as signals_privacy
from boucle.during.crisis.signals.queries import DECIDED_LEVELS
from boucle.foundation.core.languages import site_gettext, site_language


@site_language()
def get_quotable_text(entry: LogEntry) -> str:
    """Return the text of a log entry that a report may quote, or "" if the entry contains personal data.

    An entry about a signal (a reported event) may contain a resident's words or a verifier's note. For such an entry,
    return a neutral summary instead: the signal's number, subject, and verification level at the time.
    """
    if entry.is_publication:
        return entry.text
    if entry.signal is None:
        return "" if signals_privacy.find_private_details(f"{entry.sender}\n{entry.text}") else entry.text
    signal = entry.signal
    is_shareable = signals_privacy.can_share_title(
        signal, (*signals_privacy.PUBLIC_ORIGINS, *signals_privacy.STAFF_ORIGINS)
    )
    topic = signal.get_topic_display()
    topic = topic if signal.is_sorted else _("%(subject)s (automatic estimate)") % {"subject": topic}
    subject = signal.title if is_shareable else topic
    levels = list(signal.checks.filter(at__lte=entry.written_at).order_by("pk").values_list("target", flat=True))
    level = VerificationLevel(levels[-1] if levels else VerificationLevel.REPORTED)
    is_reopened = level not in DECIDED_LEVELS and VerificationLevel.DENIED in levels
    return _("Signal %(number)d, %(status)s: %(subject)s") % {
        "number": signal.pk,
        "status": _("to check again after a denial") if is_reopened else level.label,
        "subject": ", ".join(
            filter(None, [subject, "" if is_shareable else signals_privacy.get_shareable_street(signal)])
        ),
    }


def load_marked_texts(report: SituationReport) -> dict[str, sections.SectionText]:
    """Return a report's texts with their outdated citations marked, even if the report is already signed."""
    texts = sections.load_texts(report)
    return {name: replace(each, text=mark_outdated(report.room, each.text)) for name, each in texts.items()}


def mark_outdated(room: Room, text: str) -> str:
    """Add a warning after each outdated log citation, such as "(line 12)", unless it already has one.

    A citation is outdated if its entry was struck out, or if staff later reversed their verdict on the event that the
    entry is about.
    """
    cited = {int(found["number"]) for found in sections.CITATION.finditer(text)}
    if not cited:
        return text
    undone = Check.objects.filter(signal=OuterRef("signal"), source__in=DECIDED_LEVELS, at__gt=OuterRef("written_at"))
    rows = room.entries.filter(Q(strike__isnull=False) | Exists(undone), number__in=cited)
    outdated = set(rows.values_list("number", flat=True))
    warning = site_gettext("called into question since, do not rely on it")
    return sections.CITATION.sub(
        lambda found: f"{found[0]} [{warning}]" if int(found["number"]) in outdated and not found["note"] else found[0],
        text,
    )
