"""Actor models."""

from boucle.foundation.actors.models.actor import Actor, Keyword, Subject
from boucle.foundation.actors.models.mapping import Relation, Stakeholder
from boucle.foundation.actors.models.requests import Meeting, Tie

__all__ = [
    "Actor",
    "Keyword",
    "Meeting",
    "Relation",
    "Stakeholder",
    "Subject",
    "Tie",
]
