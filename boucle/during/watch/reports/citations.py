"""Quote log entries without their private words, and mark those that can no longer be relied on."""

from dataclasses import replace

from django.db.models import Exists, OuterRef, Q
from django.utils.translation import gettext as _

from boucle.during.watch.enums import VerificationLevel
from boucle.during.watch.models import Check, LogEntry, Room, SituationReport
from boucle.during.watch.reports import privacy, sections
from boucle.during.watch.verification.queries import DECIDED_LEVELS


def get_quotable_text(entry: LogEntry) -> str:
    """Return what a report, which is read outside the room, may say of a log entry; "" if it must be reworded.

    An entry about a signal holds its reporter's words or a checker's note, so it is replaced by a description of
    the signal as it stood then.
    """
    if privacy.is_publication(entry):
        return entry.text
    if entry.signal is None:
        return "" if privacy.find_private_details(f"{entry.sender}\n{entry.text}") else entry.text
    signal = entry.signal
    is_shareable = privacy.can_share_title(signal, (*privacy.PUBLIC_ORIGINS, *privacy.STAFF_ORIGINS))
    topic = signal.get_topic_display()
    topic = topic if signal.is_sorted else _("%(subject)s (automatic estimate)") % {"subject": topic}
    subject = signal.title if is_shareable else topic
    levels = list(signal.checks.filter(at__lte=entry.written_at).order_by("pk").values_list("target", flat=True))
    level = VerificationLevel(levels[-1] if levels else VerificationLevel.REPORTED)
    is_reopened = level not in DECIDED_LEVELS and VerificationLevel.DENIED in levels
    return _("Signal %(number)d, %(status)s: %(subject)s") % {
        "number": signal.pk,
        "status": _("to check again after a denial") if is_reopened else level.label,
        "subject": ", ".join(filter(None, [subject, "" if is_shareable else privacy.get_shareable_street(signal)])),
    }


def load_checked_texts(report: SituationReport) -> dict[str, sections.SectionText]:
    """Return a report's texts with the citations that are outdated now, even if that happened after its signature."""
    texts = sections.load_texts(report)
    return {name: replace(each, text=mark_outdated(report.room, each.text)) for name, each in texts.items()}


def mark_outdated(room: Room, text: str) -> str:
    """Add a warning after each citation of a struck entry, or of one about a signal whose verdict was later undone.

    A citation that already has the warning is left unchanged.
    """
    cited = {int(found["number"]) for found in sections.CITATION.finditer(text)}
    if not cited:
        return text
    undone = Check.objects.filter(signal=OuterRef("signal"), source__in=DECIDED_LEVELS, at__gt=OuterRef("written_at"))
    rows = room.entries.filter(Q(strike__isnull=False) | Exists(undone), number__in=cited)
    outdated = set(rows.values_list("number", flat=True))
    warning = _("called into question since, do not rely on it")
    return sections.CITATION.sub(
        lambda found: f"{found[0]} [{warning}]" if int(found["number"]) in outdated and not found["note"] else found[0],
        text,
    )
