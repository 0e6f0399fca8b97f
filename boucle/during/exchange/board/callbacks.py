"""Callbacks: whom staff must phone, and what to read out."""

from collections.abc import Iterable
from dataclasses import dataclass

from boucle.during.exchange.enums import Event
from boucle.during.exchange.matching import pages
from boucle.during.exchange.models import Notification
from boucle.foundation.accounts.models import User
from boucle.foundation.lifecycle import actions as lifecycle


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
            if each.match and each.event in (Event.AGREED, Event.CHANGED, Event.UPCOMING)
            else None,
        )
        for each in notifications
    ]
    lifecycle.note_reading(contacts={each.notification.contact for each in callbacks}, reader=reader)
    return callbacks
