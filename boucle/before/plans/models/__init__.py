"""Models of the plans app."""

from boucle.before.plans.models.attachment import Attachment
from boucle.before.plans.models.change import EntryChange
from boucle.before.plans.models.entries import Card, Message, Return
from boucle.before.plans.models.exercise import Exercise
from boucle.before.plans.models.interview import Interview
from boucle.before.plans.models.leaflet import Leaflet
from boucle.before.plans.models.note import Note
from boucle.before.plans.models.placement import Placement
from boucle.before.plans.models.plan import AdoptedCopy, MayorApproval, Milestone, Plan, Regime, Reminder
from boucle.before.plans.models.recipient import Recipient
from boucle.before.plans.models.scenario import Activation, Debrief, Inject, Played, Scenario
from boucle.before.plans.models.section import Measure, Point, Section, StaffText
from boucle.before.plans.models.trigger import Trigger

__all__ = [
    "Activation",
    "AdoptedCopy",
    "Attachment",
    "Card",
    "Debrief",
    "EntryChange",
    "Exercise",
    "Inject",
    "Interview",
    "Leaflet",
    "MayorApproval",
    "Measure",
    "Message",
    "Milestone",
    "Note",
    "Placement",
    "Plan",
    "Played",
    "Point",
    "Recipient",
    "Regime",
    "Reminder",
    "Return",
    "Scenario",
    "Section",
    "StaffText",
    "Trigger",
]
