"""Models of mutual aid: needs, offers, matches, neighbours' circles, welfare calls and calls for interest."""

from boucle.during.mutual_aid.models.calls import (
    CallAttempt,
    Callee,
    Campaign,
    RegisterAccess,
    RegisteredPerson,
    RegisterPhoneKey,
)
from boucle.during.mutual_aid.models.circles import Circle, CircleNote, Member
from boucle.during.mutual_aid.models.interest import Application, InterestCall
from boucle.during.mutual_aid.models.needs import HelpRules, Match, Need, Note, Offer, SuspendedContact
from boucle.during.mutual_aid.models.notifications import Notification, SmsReply

__all__ = [
    "Application",
    "CallAttempt",
    "Callee",
    "Campaign",
    "Circle",
    "CircleNote",
    "HelpRules",
    "InterestCall",
    "Match",
    "Member",
    "Need",
    "Note",
    "Notification",
    "Offer",
    "RegisterAccess",
    "RegisterPhoneKey",
    "RegisteredPerson",
    "SmsReply",
    "SuspendedContact",
]
