"""Tell which log entries may report somebody in danger."""

import re

from boucle.during.crisis.enums import Direction, EntryKind, Priority
from boucle.during.crisis.models import LogEntry
from boucle.foundation.danger import detector

# Matches a text that holds only a river's name and height, such as "Ellé à 3,60 m".
GAUGE_READING = re.compile(r"(?:l[ae] |l['’])?[^\W\d][\w-]* ?(?:à|at|:) ?\d{1,2}[.,]\d{1,2} ?m\.?", re.IGNORECASE)
WATER = re.compile(r"\b(?:eaux?|water)\b", re.IGNORECASE)  # "eau à 1,20 m" may describe a flooded home


def is_news(entry: LogEntry) -> bool:
    """Only notes can become signals: other kinds are already open items. Replies and outgoing notes are skipped."""
    is_note = entry.kind == EntryKind.NOTE and entry.direction != Direction.OUT and entry.settles_id is None
    return is_note and (not GAUGE_READING.fullmatch(entry.text) or bool(WATER.search(entry.text)))


def looks_urgent(entry: LogEntry) -> bool:
    """Return whether to ask about a member's note that they did not mark as urgent."""
    is_unmarked = entry.written_by_id is not None and entry.priority != Priority.URGENT and entry.signal_id is None
    return is_unmarked and is_news(entry) and detector.may_be_in_danger(entry.text)
