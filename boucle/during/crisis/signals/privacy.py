"""Decide what may be said of a signal outside the crisis room."""

from collections.abc import Iterable

from boucle.during.crisis.enums import MessageCategory, Origin, Urgency
from boucle.during.crisis.models import Signal
from boucle.foundation.privacy import addresses as privacy_addresses
from boucle.foundation.privacy import detector, notes

PUBLIC_ORIGINS = (Origin.WATCHED, Origin.INJECT)
STAFF_ORIGINS = (Origin.FIELD, Origin.LOG)


def find_private_details(text: str) -> list[str]:
    """Return the names, addresses, contact details, door codes and illnesses that the text seems to hold."""
    return [*detector.list_texts(text), *notes.list_mentions(text)]


def can_share_title(signal: Signal, origins: Iterable[str] = PUBLIC_ORIGINS) -> bool:
    """Return whether the title of a signal (a group of messages about one event) may be shown outside the room.

    All of these must be true:
    - The signal is not a request for help.
    - The title holds no personal data.
    - Every message of the signal comes from one of `origins`.
    """
    is_personal = signal.reading == MessageCategory.REQUEST or find_private_details(signal.title)
    return not is_personal and not signal.messages.exclude(origin__in=origins).exists()


def get_shareable_street(signal: Signal) -> str:
    """Return the signal's street without its number, or "" if it could lead to a person in danger."""
    street = privacy_addresses.strip_house_number(signal.place)
    return "" if signal.urgency == Urgency.HIGH or find_private_details(street) else street
