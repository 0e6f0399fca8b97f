"""Writes of actors, ties and meetings."""

from boucle.foundation.actors.actions.consent import renew_consent
from boucle.foundation.actors.actions.meetings import accept_meeting, decline_meeting
from boucle.foundation.actors.actions.retention import expire_and_purge_requests
from boucle.foundation.actors.actions.ties import accept_tie, decline_tie, end_tie

__all__ = [
    "accept_meeting",
    "accept_tie",
    "decline_meeting",
    "decline_tie",
    "end_tie",
    "expire_and_purge_requests",
    "renew_consent",
]
