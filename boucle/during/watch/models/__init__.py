"""Tables, by subject: see the package's introduction."""

from boucle.during.watch.models.escalation import Escalation
from boucle.during.watch.models.log import LogEntry, LogFile, Strike, Tick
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
from boucle.during.watch.models.telling import OutsideAlert, PublicAlert, Reader, SituationReport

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
