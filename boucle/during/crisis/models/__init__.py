"""Models of the watch app, one module per subject."""

from boucle.during.crisis.models.decrees import Decree
from boucle.during.crisis.models.escalation import Escalation
from boucle.during.crisis.models.log import LogEntry, LogFile, Strike, Tick
from boucle.during.crisis.models.neighbour_sites import NeighbourSite, RequestStep, ResourceRequest
from boucle.during.crisis.models.people import CaseAccess, Declaration
from boucle.during.crisis.models.publications import PublicAlert, Reader, SituationReport
from boucle.during.crisis.models.resources import Commitment, Resource
from boucle.during.crisis.models.room import Room, Seat
from boucle.during.crisis.models.shelters import RegisterAccess, Shelter, Stay
from boucle.during.crisis.models.signals import Check, Message, Notice, Observation, Reply, Signal, SimilarityKey
from boucle.during.crisis.models.sources import ExternalAlert, GaugeReading, Proposal, ServiceQuota, Source, Worsening
from boucle.during.crisis.models.subscribers import (
    AlertCall,
    AlertDispatch,
    AlertPush,
    AlertSubscriber,
    LastInstruction,
    ReplacedSubscriber,
)
from boucle.during.crisis.models.teams import Team, TeamMember
from boucle.during.crisis.models.transfers import Transfer
from boucle.during.crisis.models.zones import Zone

__all__ = [
    "AlertCall",
    "AlertDispatch",
    "AlertPush",
    "AlertSubscriber",
    "CaseAccess",
    "Check",
    "Commitment",
    "Declaration",
    "Decree",
    "Escalation",
    "ExternalAlert",
    "GaugeReading",
    "LastInstruction",
    "LogEntry",
    "LogFile",
    "Message",
    "NeighbourSite",
    "Notice",
    "Observation",
    "Proposal",
    "PublicAlert",
    "Reader",
    "RegisterAccess",
    "ReplacedSubscriber",
    "Reply",
    "RequestStep",
    "Resource",
    "ResourceRequest",
    "Room",
    "Seat",
    "ServiceQuota",
    "Shelter",
    "Signal",
    "SimilarityKey",
    "SituationReport",
    "Source",
    "Stay",
    "Strike",
    "Team",
    "TeamMember",
    "Tick",
    "Transfer",
    "Worsening",
    "Zone",
]
