"""Attach an incoming SMS to the open requests of its sender, and bring them back to a dispatcher."""

import re
from collections.abc import Iterator
from functools import partial
from typing import Any

from boucle.during.exchange import queries
from boucle.during.exchange.actions import flag_need_as_urgent, lock_need, save_need_fields
from boucle.during.exchange.models import Match, Need, SmsReply
from boucle.foundation.core import clock, phones
from boucle.foundation.danger import detector
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.sms.models import IncomingSms


def attach_reply(*, message: IncomingSms, **kwargs: Any) -> bool:
    """Return whether the sender has an open request or match. A "yes" is not applied: a dispatcher records it."""
    involved = list(_iter_involvements(message.number))
    for need, contact, is_helper in involved:
        SmsReply.objects.create(
            need=need, sender=contact, is_of_helper=is_helper, text=message.text, at=message.received_at
        )
        save_need_fields(lock_need(need), attention_at=clock.now())
    if involved and detector.may_be_in_danger(message.text):
        flag_need_as_urgent(need=involved[0][0], text=message.text)
    return bool(involved)


def _iter_involvements(number: str) -> Iterator[tuple[Need, Contact, bool]]:
    """Yield each need that the number's owner asks or helps with, their contact, and whether they are its volunteer."""
    needs, matches = queries.select_open_needs().order_by(), Match.objects.active()
    contacts = Contact.objects.authors().exclude(phone="").select_related("contribution__territory").order_by("-pk")
    requesters = contacts.filter(contribution__need__in=needs)
    volunteers = contacts.filter(contribution__offer__matches__in=matches).distinct()
    for contact in filter(partial(_has_number, number), requesters):
        yield from ((need, contact, False) for need in Need.objects.filter(contribution__contacts=contact))
    for contact in filter(partial(_has_number, number), volunteers):
        own = matches.filter(offer__contribution__contacts=contact).select_related("need")
        yield from ((match.need, contact, True) for match in own)


def _has_number(number: str, contact: Contact) -> bool:
    country = contact.contribution.territory.country if contact.contribution else "FR"
    # Parsing is slow, so compare the last digits first.
    return number[-6:] in re.sub(r"\D", "", contact.phone) and number in phones.list_numbers(contact.phone, country)
