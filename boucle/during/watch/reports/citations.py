"""Mark the quoted log entries that can no longer be relied on."""

from dataclasses import replace

from django.db.models import Exists, OuterRef, Q
from django.utils.translation import gettext as _

from boucle.during.watch.enums import Channel, Direction
from boucle.during.watch.models import Check, Room, SituationReport
from boucle.during.watch.reports import sections
from boucle.during.watch.verification.queries import DECIDED_LEVELS


def load_checked_texts(report: SituationReport) -> dict[str, sections.SectionText]:
    """Return a report's texts with the citations that are outdated now, even if that happened after its signature."""
    texts = sections.load_texts(report)
    return {name: replace(each, text=mark_outdated(report.room, each.text)) for name, each in texts.items()}


def mark_outdated(room: Room, text: str) -> str:
    """Add a warning after each citation of a struck entry, or of a notice whose verdict was later undone.

    A citation that already has the warning is left unchanged.
    """
    cited = {int(found["number"]) for found in sections.CITATION.finditer(text)}
    if not cited:
        return text
    undone = Check.objects.filter(signal=OuterRef("signal"), source__in=DECIDED_LEVELS, at__gt=OuterRef("written_at"))
    # Only publications: the calls that reported the signal are as true as before.
    is_publication = Q(channel=Channel.WEB) & ~Q(direction=Direction.IN)
    rows = room.entries.filter(Q(strike__isnull=False) | (is_publication & Exists(undone)), number__in=cited)
    outdated = set(rows.values_list("number", flat=True))
    warning = _("called into question since, do not rely on it")
    return sections.CITATION.sub(
        lambda found: f"{found[0]} [{warning}]" if int(found["number"]) in outdated and not found["note"] else found[0],
        text,
    )
