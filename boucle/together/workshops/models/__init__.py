"""Models of the workshops app."""

from boucle.together.workshops.models.lab import Lab, LabActivity, LabMember, LabSubject
from boucle.together.workshops.models.workshop import (
    AXES,
    AXIS_MAX,
    Availability,
    Card,
    CardCounter,
    LateObjection,
    Mark,
    NeedCount,
    Participant,
    Photo,
    ProposedDate,
    Seat,
    Step,
    Table,
    Wording,
    Workshop,
)

__all__ = [
    "AXES",
    "AXIS_MAX",
    "Availability",
    "Card",
    "CardCounter",
    "Lab",
    "LabActivity",
    "LabMember",
    "LabSubject",
    "LateObjection",
    "Mark",
    "NeedCount",
    "Participant",
    "Photo",
    "ProposedDate",
    "Seat",
    "Step",
    "Table",
    "Wording",
    "Workshop",
]
