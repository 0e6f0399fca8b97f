"""Build the list of phone calls that staff must make, with the text to read out."""

from collections.abc import Iterable
from dataclasses import dataclass

from boucle.during.exchange.enums import Event
from boucle.during.exchange.matching import disclosure
from boucle.during.exchange.models import Notification
from boucle.foundation.accounts.models import User
from boucle.foundation.lifecycle import actions as lifecycle_actions

# These events name the volunteer, because another volunteer may have been found by the time staff phone.
EVENTS_WITH_DETAILS = (Event.AGREED, Event.CHANGED, Event.UPCOMING, Event.PAUSED, Event.ENDED)


@dataclass(frozen=True)
class Callback:
    notification: Notification
    match_details: disclosure.VisibleMatch | None  # what the recipient's private page would show


def list_callbacks_and_log_access(notifications: Iterable[Notification], reader: User) -> list[Callback]:
    """Build callbacks for a page that shows phone numbers, and log the access."""
    callbacks = [
        Callback(
            item,
            disclosure.build_visible_match(item.match, is_helper=item.is_for_helper)
            if item.match and item.event in EVENTS_WITH_DETAILS
            else None,
        )
        for item in notifications
    ]
    lifecycle_actions.log_contact_access(contacts={item.notification.contact for item in callbacks}, reader=reader)
    return callbacks
