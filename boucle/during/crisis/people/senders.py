"""Which households an SMS comes from. Only a person can say that it is also about them."""

from boucle.during.cases import queries
from boucle.during.cases.models import Case
from boucle.during.crisis.enums import Origin
from boucle.during.crisis.models import Message
from boucle.during.crisis.orders.actions import residents
from boucle.foundation.situations.models import Situation


def list_households(situation: Situation, number: str) -> list[Case]:
    """Return the listed households that have this number, or else the unsaved row of the one that is on file."""
    listed = queries.list_with_phone(situation, [number])
    return listed or list(filter(None, [residents.find_on_file(situation, number)]))


def list_senders(message: Message) -> list[Case]:
    """Return the identified households that may have sent an SMS."""
    if message.origin != Origin.SMS or message.contact is None:
        return []
    found = list_households(message.room.situation, message.contact.phone)
    return [each for each in found if each.name or each.address]
