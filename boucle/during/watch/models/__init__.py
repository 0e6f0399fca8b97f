"""Models of the watch app, one module per subject."""

from boucle.during.watch.models.escalation import Escalation
from boucle.during.watch.models.log import LogEntry, LogFile, Strike, Tick
from boucle.during.watch.models.publications import OutsideAlert, PublicAlert, Reader, SituationReport
from boucle.during.watch.models.room import Room, Seat
from boucle.during.watch.models.signals import (
    Check,
    LikenessKey,
    Message,
    Notice,
    Observation,
    Signal,
    Source,
)

__all__ = [
    "Check",
    "Escalation",
    "LikenessKey",
    "LogEntry",
    "LogFile",
    "Message",
    "Notice",
    "Observation",
    "OutsideAlert",
    "PublicAlert",
    "Reader",
    "Room",
    "Seat",
    "Signal",
    "SituationReport",
    "Source",
    "Strike",
    "Tick",
]
