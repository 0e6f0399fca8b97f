"""Callbacks: whom staff must phone, and what to read out."""

from collections.abc import Iterable
from dataclasses import dataclass

from boucle.during.exchange.enums import Event
from boucle.during.exchange.matching import pages
from boucle.during.exchange.models import Notification
from boucle.foundation.accounts.models import User
from boucle.foundation.lifecycle import actions as lifecycle

# A warning or a cancellation may be read out after another volunteer was found, so it names whom it is about.
EVENTS_WITH_DETAILS = (Event.AGREED, Event.CHANGED, Event.UPCOMING, Event.PAUSED, Event.ENDED)


@dataclass(frozen=True)
class Callback:
    notification: Notification
    shown: pages.ShownMatch | None  # what they would read on their private page


def prepare_callbacks(notifications: Iterable[Notification], reader: User) -> list[Callback]:
    """For a page that shows their numbers: the reading is logged."""
    callbacks = [
        Callback(
            each,
            pages.show_match(each.match, is_helper=each.is_for_helper)
            if each.match and each.event in EVENTS_WITH_DETAILS
            else None,
        )
        for each in notifications
    ]
    lifecycle.note_reading(contacts={each.notification.contact for each in callbacks}, reader=reader)
    return callbacks
