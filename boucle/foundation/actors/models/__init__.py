"""Actor models."""

from boucle.foundation.actors.models.actor import Actor, Subject
from boucle.foundation.actors.models.requests import Meeting, Tie

__all__ = [
    "Actor",
    "Meeting",
    "Subject",
    "Tie",
]
