"""Built-in debrief formats and validity questions."""

from boucle.after.lessons.catalogue.formats import FORMATS, MeetingFormat, Role, Step, find_format
from boucle.after.lessons.catalogue.validity import VALIDITY_QUESTIONS

__all__ = [
    "FORMATS",
    "VALIDITY_QUESTIONS",
    "MeetingFormat",
    "Role",
    "Step",
    "find_format",
]
